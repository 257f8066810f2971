import { type ChildProcess, fork } from 'node:child_process';
import type { Socket } from 'node:net';
import { join } from 'node:path';

/**
 * File descriptor of the message channel in the worker. Descriptor 3 is Node's IPC channel, which carries the
 * connections.
 */
export const channelFd = 4;

/** Throws if the machine is out of memory, processes or file descriptors. */
export function forkWorker(): { readonly worker: ChildProcess; readonly channel: Socket } {
  const worker = fork(join(__dirname, 'read-worker.js'), [], {
    serialization: 'advanced',
    stdio: ['ignore', 'inherit', 'inherit', 'ipc', 'pipe'],
  });
  // Sending to a worker that has exited emits an error, which must not crash the node.
  worker.on('error', () => undefined);
  // Node.js reports some spawn failures only through the `error` event, and never emits `exit` for them.
  if (worker.pid === undefined) {
    for (const stream of (worker.stdio as typeof worker.stdio | undefined) ?? []) stream?.destroy();
    throw new Error('it could not be started');
  }
  return { worker, channel: worker.stdio[channelFd] as Socket };
}
