import { createServer } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';

/** The baseline for delivery: writes the body of a PUT to every connection that has sent a GET, in one loop. */
const sockets: Socket[] = [];
const server = createServer((request, response) => {
  if (request.method === 'GET') {
    sockets.push(request.socket);
    return response.flushHeaders();
  }
  void buffer(request).then((frame) => {
    response.end();
    for (const socket of sockets) socket.write(frame);
  });
});
server.listen(0, '127.0.0.1', () => console.log(`http://127.0.0.1:${(server.address() as AddressInfo).port}`));
