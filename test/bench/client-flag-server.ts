import type { RequestListener } from 'node:http';

export const clientConfigCount = 10_000;
export const flagOf = (n: number): string => `service-${n % 97}.config-${n}`;

/** About 400 bytes. */
export function contentOf(n: number): string {
  const endpoints = Array.from({ length: 5 }, (_, at) => ({ host: `node-${n}-${at}.example.com`, port: 8_000 + at }));
  return JSON.stringify({ name: flagOf(n), endpoints, isBeta: n % 2 === 0, note: `the value ${n}`.repeat(5) });
}

/** A rollout of one config that has picked every instance. */
const rollout = {
  id: 'r',
  attempt: 10,
  everyone: true,
  cuts: [],
  reportMs: 5_000,
  candidates: [{ key: flagOf(0), content: {} }],
};

/** Serves the same values in each library's format. */
export function flagServer({ hasRollout = false, count = clientConfigCount } = {}): RequestListener {
  const candidates = hasRollout
    ? `event: candidates\ndata: ${JSON.stringify({ index: 10, rollouts: [rollout] })}\n\n`
    : '';
  const all = Array.from({ length: count }, (_, n) => ({ key: flagOf(n), text: contentOf(n) }));
  const items = all.map(({ key, text }) => `{"key":"${key}","version":1,"content":${text}}`);
  const bodies: Readonly<Record<string, string>> = {
    '/v1/read': `{"index":10,"items":[${items.join()}]}`,
    '/api/client/features': JSON.stringify({
      version: 2,
      features: all.map(({ key, text }) => unleashFlag(key, text)),
    }),
    '/sdk/latest-all': JSON.stringify({
      flags: Object.fromEntries(all.map(({ key, text }) => [key, launchDarklyFlag(key, text)])),
      segments: {},
    }),
  };
  return ({ url = '' }, response) => {
    const body = bodies[url.replace(/\?.*/, '')];
    if (url === '/v1/watch/health') return void response.writeHead(204).end();
    if (url.startsWith('/v1/watch')) return void response.writeHead(200).write(`${candidates}age: 0\nid: 10\n\n`);
    response.writeHead(body === undefined ? 404 : 200, { 'Content-Type': 'application/json', 'X-Config-Index': 10 });
    response.end(body);
  };
}

const unleashFlag = (name: string, value: string) => ({
  name,
  type: 'release',
  enabled: true,
  project: 'default',
  stale: false,
  strategies: [{ name: 'default', parameters: {}, constraints: [] }],
  variants: [
    { name: 'value', weight: 1_000, weightType: 'variable', stickiness: 'default', payload: { type: 'json', value } },
  ],
});

const launchDarklyFlag = (key: string, text: string) => ({
  key,
  version: 1,
  on: true,
  salt: key,
  targets: [],
  rules: [],
  prerequisites: [],
  fallthrough: { variation: 0 },
  offVariation: 0,
  variations: [JSON.parse(text)],
});
