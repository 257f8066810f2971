import { EventEmitter, once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { StreamSockets } from './stream-sockets';

/** A socket whose client has disconnected. It ends as soon as it is polled while not paused. */
class DisconnectedSocket extends EventEmitter {
  isFlowing = true;
  hasEnded = false;

  pause(): void {
    this.isFlowing = false;
  }

  resume(): void {
    this.isFlowing = true;
  }

  poll(): boolean {
    if (!this.isFlowing || this.hasEnded) return false;
    this.hasEnded = true;
    return this.emit('end');
  }
}

function openSockets(count: number): readonly DisconnectedSocket[] {
  const streams = new StreamSockets();
  return Array.from({ length: count }, () => {
    const socket = new DisconnectedSocket();
    streams.add(socket as unknown as Socket);
    return socket;
  });
}

describe('a mass disconnect of streams', () => {
  it('ends a limited number of streams per event loop turn until all have ended', async () => {
    const sockets = openSockets(1_000);
    const endsPerTurn: number[] = [];
    for (let turns = 0; turns < 100 && sockets.some(({ hasEnded }) => !hasEnded); turns++) {
      endsPerTurn.push(sockets.filter((socket) => socket.poll()).length);
      await turn();
    }
    expect(endsPerTurn.reduce((sum, ends) => sum + ends, 0)).toBe(1_000);
    expect(Math.max(...endsPerTurn)).toBeLessThanOrEqual(100);
  });

  it('keeps the limit if a second wave follows the first', async () => {
    const sockets = openSockets(1_000);
    const endsPerTurn: number[] = [];
    for (let turns = 0; turns < 100 && sockets.some(({ hasEnded }) => !hasEnded); turns++) {
      const disconnected = turns < 10 ? sockets.slice(0, 60) : sockets;
      endsPerTurn.push(disconnected.filter((socket) => socket.poll()).length);
      await turn();
    }
    expect(endsPerTurn.reduce((sum, ends) => sum + ends, 0)).toBe(1_000);
    expect(Math.max(...endsPerTurn)).toBeLessThanOrEqual(100);
  });

  it('resumes the remaining sockets afterwards', async () => {
    const sockets = openSockets(400);
    for (const socket of sockets.slice(0, 60)) socket.poll();
    for (let turns = 0; turns < 20; turns++) await turn();
    expect(sockets.filter(({ isFlowing, hasEnded }) => !isFlowing && !hasEnded)).toEqual([]);
  });

  it('does not affect the remaining streams on a real server', async () => {
    const streams = new StreamSockets();
    const open = new Set<ServerResponse>();
    const server = createServer((_request, response) => {
      open.add(response.once('close', () => open.delete(response)));
      if (response.socket) streams.add(response.socket);
      response.write('first');
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const clients: Socket[] = [];
    for (let n = 0; n < 400; n++) {
      const client = connect(port, '127.0.0.1');
      client.write('GET / HTTP/1.1\r\nHost: node\r\n\r\n');
      await once(client, 'data');
      clients.push(client);
    }
    const remaining = clients.splice(0, 100);
    for (const client of clients) client.destroy();
    while (open.size > remaining.length) await turn();
    const received = remaining.map((client) => once(client, 'data'));
    for (const response of open) response.write('second');
    expect(String((await Promise.all(received)).flat()[99])).toContain('second');
    for (const client of remaining) client.destroy();
    while (open.size > 0) await turn();
    server.close();
  });
});
