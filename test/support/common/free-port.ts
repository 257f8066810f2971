import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

/**
 * The ports lie below the ephemeral range, so that a restarting node finds its port still free. Each Jest worker has
 * its own range, so that no two workers pick the same port.
 */
const [firstPort, portsPerWorker, rangeCount] = [20_000, 1_500, 8];
const range = Number(process.env.JEST_WORKER_ID ?? 0) % rangeCount;
// Random rather than derived from the PID: runs that start together have similar PIDs, and would pick the same ports.
let offset = randomInt(portsPerWorker);

export async function freePort(): Promise<number> {
  for (let tried = 0; tried < portsPerWorker; tried++) {
    offset = (offset + 1) % portsPerWorker;
    const port = firstPort + range * portsPerWorker + offset;
    if (await isFree(port)) return port;
  }
  throw new Error(
    `no port is free from ${firstPort + range * portsPerWorker} to ${firstPort + (range + 1) * portsPerWorker - 1}`,
  );
}

function isFree(port: number): Promise<boolean> {
  const server = createServer().listen(port, '127.0.0.1');
  return new Promise((resolve) => {
    server.once('error', () => resolve(false));
    server.once('listening', () => server.close(() => resolve(true)));
  });
}
