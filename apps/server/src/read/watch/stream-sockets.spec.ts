import { EventEmitter, once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { createServer } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { connect } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { StreamSockets } from './stream-sockets';

/** A socket whose client has disconnected. It ends as soon as it is polled while not paused. */
class GoneSocket extends EventEmitter {
  isHeard = true;
  hasEnded = false;

  pause(): void {
    this.isHeard = false;
  }

  resume(): void {
    this.isHeard = true;
  }

  tell(): boolean {
    if (!this.isHeard || this.hasEnded) return false;
    this.hasEnded = true;
    return this.emit('end');
  }
}

function opened(count: number): readonly GoneSocket[] {
  const streams = new StreamSockets();
  return Array.from({ length: count }, () => {
    const socket = new GoneSocket();
    streams.add(socket as unknown as Socket);
    return socket;
  });
}

describe('a mass disconnect of streams', () => {
  it('ends a limited number of streams per event loop turn until all have ended', async () => {
    const sockets = opened(1_000);
    const endsOfTurns: number[] = [];
    for (let turns = 0; turns < 100 && sockets.some(({ hasEnded }) => !hasEnded); turns++) {
      endsOfTurns.push(sockets.filter((socket) => socket.tell()).length);
      await turn();
    }
    expect(endsOfTurns.reduce((sum, ends) => sum + ends, 0)).toBe(1_000);
    expect(Math.max(...endsOfTurns)).toBeLessThanOrEqual(100);
  });

  it('keeps the limit if a second wave follows the first', async () => {
    const sockets = opened(1_000);
    const endsOfTurns: number[] = [];
    for (let turns = 0; turns < 100 && sockets.some(({ hasEnded }) => !hasEnded); turns++) {
      const gone = turns < 10 ? sockets.slice(0, 60) : sockets;
      endsOfTurns.push(gone.filter((socket) => socket.tell()).length);
      await turn();
    }
    expect(endsOfTurns.reduce((sum, ends) => sum + ends, 0)).toBe(1_000);
    expect(Math.max(...endsOfTurns)).toBeLessThanOrEqual(100);
  });

  it('resumes the remaining sockets afterwards', async () => {
    const sockets = opened(400);
    for (const socket of sockets.slice(0, 60)) socket.tell();
    for (let turns = 0; turns < 20; turns++) await turn();
    expect(sockets.filter(({ isHeard, hasEnded }) => !isHeard && !hasEnded)).toEqual([]);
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
    const stay = clients.splice(0, 100);
    for (const client of clients) client.destroy();
    while (open.size > stay.length) await turn();
    const told = stay.map((client) => once(client, 'data'));
    for (const response of open) response.write('second');
    expect(String((await Promise.all(told)).flat()[99])).toContain('second');
    for (const client of stay) client.destroy();
    while (open.size > 0) await turn();
    server.close();
  });
});
