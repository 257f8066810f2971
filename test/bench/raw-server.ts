import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { RawResponse } from './raw-baseline';

/**
 * The baseline: a separate process in which plain node:http returns the same response to every request. The parent
 * process sends it the response.
 */
process.once('message', ({ headers, body }: RawResponse) => {
  const server = createServer((_request, response) => {
    response.writeHead(200, headers);
    response.end(body);
  });
  server.listen(0, '127.0.0.1', () => process.send?.(`http://127.0.0.1:${(server.address() as AddressInfo).port}`));
});
process.once('disconnect', () => process.exit(0));
