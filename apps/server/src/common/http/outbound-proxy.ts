import { Agent as HttpAgent, type IncomingMessage } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { type Agents, beginRequest } from '../../../../../libs/client/src/http/outgoing-request';
import { findProxy } from '../../../../../libs/client/src/options/proxies';
import { release } from '../release';
import type { ProxySettings } from '../settings/proxy-settings';

/** These keep no idle connections, so they need no cleanup. */
export const proxyAgents: Agents = { 'http:': new HttpAgent(), 'https:': new HttpsAgent() };

/** Returns OUTBOUND_PROXY, unless the target is on loopback or matches NO_PROXY. */
export function findOutboundProxy(target: URL, { outboundProxy, noProxy }: ProxySettings): URL | undefined {
  if (!outboundProxy) return undefined;
  return findProxy(target, { HTTP_PROXY: outboundProxy, HTTPS_PROXY: outboundProxy, NO_PROXY: noProxy ?? '' });
}

/** `fetch` through OUTBOUND_PROXY, for URLs that the operator chose. It follows no redirects. */
export async function fetchOutbound(url: string, init: RequestInit, settings: ProxySettings): Promise<Response> {
  const proxy = findOutboundProxy(new URL(url), settings);
  if (!proxy) return fetch(url, { ...init, redirect: 'manual' });
  try {
    return await toResponse(url, await sendThrough(proxy, url, init));
  } catch (error) {
    // Callers recognize an outage by the errors of `fetch`: the signal's reason, or a TypeError.
    init.signal?.throwIfAborted();
    throw new TypeError(`cannot reach ${new URL(url).origin} through the proxy ${proxy.origin}`, { cause: error });
  }
}

async function sendThrough(proxy: URL, url: string, init: RequestInit): Promise<IncomingMessage> {
  const request = new Request(url, init);
  const body = Buffer.from(await request.arrayBuffer());
  const headers = {
    'user-agent': `Config-Guardian/${release}`,
    'accept-encoding': 'identity',
    ...Object.fromEntries(request.headers),
  };
  const signal = init.signal ?? request.signal;
  const options = {
    method: request.method,
    headers,
    signal,
    proxy,
    agents: proxyAgents,
    tls: {},
    keepsProcessAlive: true,
  };
  return new Promise((resolve, reject) => {
    beginRequest(new URL(url), options).once('response', resolve).on('error', reject).end(body);
  });
}

async function toResponse(url: string, incoming: IncomingMessage): Promise<Response> {
  const body = await buffer(incoming);
  const headers = new Headers();
  for (const [name, value] of Object.entries(incoming.headers)) headers.set(name, String(value));
  const response = new Response(body.length === 0 ? null : body, { status: incoming.statusCode, headers });
  // Error messages name the URL, which the constructor cannot set.
  return Object.defineProperty(response, 'url', { value: url });
}
