import type { RequestListener } from 'node:http';

const heartbeatMs = 10_000;

/** Serves configs, given as pairs of key and JSON text, and then sends heartbeats like a node. */
export function fakeNode(configs: readonly (readonly [string, string])[]): RequestListener {
  const items = configs.map(([key, content]) => `{"key":"${key}","version":1,"content":${content}}`);
  const head = { 'X-Config-Index': 10, 'X-Config-Age': 0 };
  return (request, response) => {
    request.resume();
    if (request.method === 'POST') return void response.writeHead(204).end();
    if (request.url?.startsWith('/v1/watch') !== true)
      return void response.writeHead(200, head).end(`{"index":10,"items":[${items.join()}]}`);
    const sendHeartbeat = (): void => void response.write(': still here\nage: 0\nid: 10\n\n');
    response.writeHead(200, { 'Content-Type': 'text/event-stream' });
    sendHeartbeat();
    const heartbeatTimer = setInterval(sendHeartbeat, heartbeatMs);
    response.once('close', () => clearInterval(heartbeatTimer));
  };
}
