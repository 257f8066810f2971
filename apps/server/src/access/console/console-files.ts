import { readFile } from 'node:fs/promises';
import { basename, extname, join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import type { NextFunction, Request, RequestHandler, Response } from 'express';
import { sendProblem } from '../../common/http/problem-details.filter';
import { Rejected } from '../../common/problems/rejected';

/** Allows only the console's own scripts, and requests only to this node. The UI components need inline styles. */
const contentSecurityPolicy = [
  "default-src 'none'",
  "script-src 'self'",
  "connect-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data:",
  "font-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ');

const contentTypes: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.svg': 'image/svg+xml',
};

/**
 * Makes asset URLs relative to the requested path, because a proxy may serve the node under a prefix that the node does
 * not know. For example, `/console/projects/shop` needs `../assets/`.
 */
function withRelativeAssetUrls(page: string, path: string): string {
  const depth = path.split('/').length - 1;
  const prefix = depth === 0 ? './console/' : depth === 1 ? './' : '../'.repeat(depth - 1);
  return page.replaceAll('"./assets/', `"${prefix}assets/`);
}

/** `npm run build` puts the console next to the compiled server in `dist`. Tests run the server from source. */
const rootDir = join(__dirname, '../../../../..');
export const consoleDir = join(rootDir, ...(basename(rootDir) === 'dist' ? [] : ['dist']), 'console');

type Coding = 'br' | 'gzip';
const compressors: Readonly<Record<Coding, (text: Buffer) => Promise<Buffer>>> = {
  br: (text) => promisify(brotliCompress)(text, { params: { [constants.BROTLI_PARAM_QUALITY]: 7 } }),
  gzip: promisify(gzip),
};

/**
 * Serves the console's static files. They require no state, session or client certificate; only the API requests that
 * the console makes do. All other requests, including session routes, go to the next handler.
 */
export function serveConsoleFiles(directory = consoleDir): RequestHandler {
  // Each asset is compressed once, because the content of a given file name never changes.
  const assets = new Map<string, Promise<Buffer>>();
  const loadAsset = (name: string, coding: Coding | undefined): Promise<Buffer> => {
    const cached = assets.get(`${coding} ${name}`);
    if (cached) return cached;
    const loading = readFile(join(directory, 'assets', name)).then((text) =>
      coding ? compressors[coding](text) : text,
    );
    assets.set(`${coding} ${name}`, loading);
    // Do not cache a failure: the console may be built while the node is running.
    loading.catch(() => assets.delete(`${coding} ${name}`));
    return loading;
  };

  async function send(path: string, request: Request, response: Response): Promise<void> {
    const [, name] = /^\/assets\/([\w-][\w.-]*)$/.exec(path) ?? [];
    response.setHeader('Content-Security-Policy', contentSecurityPolicy);
    if (name !== undefined) {
      const type = contentTypes[extname(name)];
      const coding = type && (request.acceptsEncodings('br', 'gzip') as Coding | false);
      const body = await loadAsset(name, coding || undefined);
      response.setHeader('Cache-Control', 'public, max-age=31536000, immutable');
      response.vary('Accept-Encoding');
      if (coding) response.setHeader('Content-Encoding', coding);
      response.type(type ?? extname(name)).send(body);
      return;
    }
    // All other paths are client-side routes and get the page. A missing asset must fail instead, so that a page from
    // an older build notices that it is outdated.
    if (path.startsWith('/assets')) throw new Error('no such file');
    const page = withRelativeAssetUrls(await readFile(join(directory, 'index.html'), 'utf8'), path);
    response.setHeader('Cache-Control', 'no-cache');
    response.type('html').send(page);
  }

  return (request: Request, response: Response, next: NextFunction) => {
    const [, path] = /^\/console(\/.*)?$/i.exec(request.path) ?? [undefined, undefined];
    const isConsolePath = /^\/console(?:\/|$)/i.test(request.path) && !/^\/session(?:\/|$)/i.test(path ?? '');
    if (!isConsolePath || (request.method !== 'GET' && request.method !== 'HEAD')) return next();
    send(path ?? '', request, response).catch(() => {
      const detail = path?.startsWith('/assets/')
        ? 'This console file no longer exists. Reload the page.'
        : 'The console has not been built. Run `npm run build`.';
      sendProblem(request, response, new Rejected('route-not-found', { detail }));
    });
  };
}
