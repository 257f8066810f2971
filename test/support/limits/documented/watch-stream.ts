import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { LimitScene, Project } from './limit-scene';

type Headers = Readonly<Record<string, string>>;

export function headOf(path: string, headers: Headers = {}): string {
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}`);
  return [`GET ${path} HTTP/1.1`, 'Host: localhost', ...lines, '', ''].join('\r\n');
}

/** Opens a watch stream. It reads nothing after the head of the response. */
export async function openStream({ node }: LimitScene, { apiKey }: Project, headers?: Headers): Promise<Socket> {
  const socket = connect(Number(new URL(node.client.url).port), '127.0.0.1');
  socket.write(headOf(`/v1/watch/${apiKey}`, headers));
  const [head] = (await once(socket, 'data')) as [Buffer];
  expect(head.toString()).toMatch(/^HTTP\/1\.1 200/);
  return socket.pause();
}
