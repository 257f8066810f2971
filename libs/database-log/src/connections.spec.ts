import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { eventually } from '../../../test/support/common/eventually';
import { Connections } from './connections';
import { defaultTiming } from './options';

describe('Connections to an unresponsive database', () => {
  it('retries indefinitely, with a limited number of concurrent attempts', async () => {
    const openSockets = new Set<Socket>();
    let attemptCount = 0;
    const server = createServer((socket) => {
      attemptCount += 1;
      openSockets.add(socket);
      socket.on('error', () => undefined).on('close', () => openSockets.delete(socket));
      socket.resume();
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const connections = new Connections({
      connection: { host: '127.0.0.1', port: (server.address() as AddressInfo).port, user: 'nobody', ssl: false },
      timing: { ...defaultTiming, reconnectMs: 1, hangMs: 5 },
      onOpen: () => undefined,
      onPrimaryChanged: () => undefined,
      onWarning: () => undefined,
    });
    connections.start();
    try {
      await eventually('many attempts were made', () => attemptCount >= 30);
      await eventually('abandoned attempts are closed', () => openSockets.size <= 8);
    } finally {
      connections.stop();
      server.close();
    }
    await eventually('all sockets are closed', () => openSockets.size === 0);
  });
});
