import { once } from 'node:events';
import { createServer, get, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { readEvents } from './event-stream';

it('treats only a line feed as a line ending, wherever the response is split into chunks', async () => {
  const data = JSON.stringify({ text: 'one\u2028two\u2029three\u0085four\v\f' });
  const sent = Buffer.from(`: hi\n\nid: 7\nevent: change\ndata: ${data}\n\nage: 3\nid: 8\n\n`);
  const server = createServer((_request, response) => {
    for (const byte of sent) response.write(Buffer.of(byte));
    response.end();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const [incoming] = (await once(
    get({ port: (server.address() as AddressInfo).port, host: '127.0.0.1' }),
    'response',
  )) as [IncomingMessage];
  const events: unknown[] = [];
  for await (const { id, event, data: line } of readEvents(incoming)) events.push([id, event, line]);
  expect(events).toEqual(
    [[], ['7', 'change', data], ['8']].map((expected) => Object.assign(Array(3).fill(undefined), expected)),
  );
  server.close();
});
