import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { sendRaw } from '../../../../../../test/support/http/raw-http';
import { callerHeader, readForwardedAddresses } from './caller-address';

it("ignores the caller header on a client's own connection, and closes it after one request", async () => {
  const seen: Pick<IncomingMessage['socket'], 'remoteAddress'>[] = [];
  const server = createServer(({ socket }, response) => {
    seen.push({ remoteAddress: socket.remoteAddress });
    response.end('answered');
  });
  readForwardedAddresses(server, true);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    const request = `GET / HTTP/1.1\r\nHost: x\r\n${callerHeader('10.0.0.1').join(': ')}\r\n\r\n`;
    const { port } = server.address() as AddressInfo;
    const response = await sendRaw(`http://127.0.0.1:${port}`, request);
    expect([response.status, response.body]).toEqual([200, 'answered']);
    expect(response.head).toMatch(/^Connection: close$/m);
    expect(seen).toEqual([{ remoteAddress: '127.0.0.1' }]);
  } finally {
    server.closeAllConnections();
    server.close();
  }
});
