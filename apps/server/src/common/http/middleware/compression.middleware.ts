import compression from 'compression';
import type { Request, RequestHandler, Response } from 'express';
import { etagWithCoding } from '../etag';

/** Compressing smaller bodies saves no packets. */
const minCompressedBytes = 1024;

/** These routes either compress once for many requests, or are streams that must not be buffered. */
const exemptPaths = /^\/v1\/(?:read|watch)(?:\/|$)|^\/spring\/|^\/v1\/(?:cluster\/backup|projects\/[^/]+\/watch)\/?$/i;

/**
 * The length of a compressed response can leak a secret if an attacker controls another part of it (BREACH), so
 * responses with tokens, API keys or webhook secrets stay uncompressed. They are identified by a Cache-Control of
 * exactly `no-store`; other private responses also have `private`.
 */
const containsSecret = (response: { getHeader(name: string): unknown }): boolean =>
  response.getHeader('Cache-Control') === 'no-store';
const isAuthRoute = ({ path }: Request): boolean => /^\/(?:v1\/auth|console\/session)(?:\/|$)/i.test(path);

/**
 * Appends the negotiated content coding to the ETag of a GET response. The response to a write carries the resource's
 * plain ETag in any coding.
 */
function addCodingToEtag(response: Response): void {
  const { writeHead } = response;
  response.writeHead = (...head: unknown[]): Response => {
    const [etag, coding] = [response.getHeader('ETag'), response.getHeader('Content-Encoding')];
    if (typeof etag === 'string' && typeof coding === 'string')
      response.setHeader('ETag', etagWithCoding(etag, coding));
    // A 304 needs the same Vary as the cached response (RFC 9110, section 15.4.5), but `compression` adds none without
    // a body.
    if (response.statusCode === 304) response.vary('Accept-Encoding');
    return Reflect.apply(writeHead, response, head) as Response;
  };
}

/** Compresses the responses of the admin API. */
export function compressionMiddleware(): RequestHandler {
  const compress = compression({
    threshold: minCompressedBytes,
    // Each response is compressed for a single caller, so a higher level would cost more time than it saves.
    level: 4,
    // Parameter 1 is BROTLI_PARAM_QUALITY.
    brotli: { params: { 1: 4 } },
    filter: (request, response) => !containsSecret(response) && compression.filter(request, response),
  });
  return (request, response, next) => {
    if (exemptPaths.test(request.path) || isAuthRoute(request)) return next();
    // Wrappers of `writeHead` run in reverse order, so this one runs after `compression` has chosen a coding.
    if (request.method === 'GET') addCodingToEtag(response);
    compress(request, response, next);
  };
}
