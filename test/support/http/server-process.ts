import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { eventually } from '../common/eventually';

/** Starts a program and waits until it listens on loopback. Returns a function that stops it. */
export async function startServerProcess(
  [program, ...args]: readonly [string, ...string[]],
  port: number,
  variables: Readonly<Record<string, string>> = {},
): Promise<() => Promise<void>> {
  const env = { PATH: `${process.env['PATH']}:/usr/sbin`, ...variables };
  const child = spawn(program, args, { env, stdio: ['ignore', 'ignore', 'pipe'] });
  const closed = once(child, 'close');
  let errors = '';
  child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()));
  await eventually(`${program} listens`, () => {
    if (child.exitCode !== null) throw new Error(`${program} exited: ${errors}`);
    const socket = connect(port, '127.0.0.1');
    return once(socket, 'connect')
      .then(
        () => true,
        () => false,
      )
      .finally(() => socket.destroy());
  });
  return async () => {
    child.kill();
    await closed;
  };
}
