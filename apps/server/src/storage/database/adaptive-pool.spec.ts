import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { Pool } from 'pg';
import { AdaptivePool } from './adaptive-pool';

/** PostgreSQL's response to a startup message when it has no free connection. */
function tooManyClients(): Buffer {
  const message = Buffer.from('E\0\0\0\0SFATAL\0C53300\0Msorry, too many clients already\0\0');
  message.writeInt32BE(message.length - 1, 1);
  return message;
}

it('pauses between attempts while several queries wait and PostgreSQL refuses every connection', async () => {
  let attemptCount = 0;
  const server = createServer((socket) => {
    attemptCount += 1;
    socket.once('data', () => socket.end(tooManyClients()));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const pool = new Pool({ host: '127.0.0.1', port: (server.address() as AddressInfo).port, user: 'node' });
  const adaptive = new AdaptivePool(pool, 300, () => undefined);
  const results = await Promise.allSettled([pool.query('SELECT 1'), pool.query('SELECT 2')]);
  await pool.end();
  server.close();
  expect(results).toMatchObject([{ reason: { code: '53300' } }, { reason: { code: '53300' } }]);
  expect(adaptive.isConstrained).toBe(true);
  // Each query makes an attempt every 100 ms. A busy machine only makes fewer.
  expect(attemptCount).toBeLessThanOrEqual(10);
});
