import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

/**
 * Below the ephemeral port range, so that a restarting node finds its port still free. Each Jest worker has its own
 * range, so that no two pick the same port.
 */
const [first, perWorker, ranges] = [20_000, 1_500, 8];
const range = Number(process.env.JEST_WORKER_ID ?? 0) % ranges;
// Random rather than derived from the PID: runs that start together have similar PIDs, and would pick the same ports.
let next = randomInt(perWorker);

export async function freePort(): Promise<number> {
  for (let tried = 0; tried < perWorker; tried++) {
    next = (next + 1) % perWorker;
    const port = first + range * perWorker + next;
    if (await isFree(port)) return port;
  }
  throw new Error(`no port is free from ${first + range * perWorker} to ${first + (range + 1) * perWorker - 1}`);
}

function isFree(port: number): Promise<boolean> {
  const server = createServer().listen(port, '127.0.0.1');
  return new Promise((resolve) => {
    server.once('error', () => resolve(false));
    server.once('listening', () => server.close(() => resolve(true)));
  });
}
