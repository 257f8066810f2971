import { randomInt } from 'node:crypto';
import { createServer, type Server } from 'node:net';

// A node that restarts must find its port still free. The ports therefore lie below the ephemeral range, and each comes
// from a block that no other test process uses. A process claims a block by listening on its first port until it exits.
const firstPort = 20_000;
const portsPerBlock = 20;
const blockCount = 600;

const unusedPorts: number[] = [];

/** Returns a port that nothing listens on, and that no other test will get while this process runs. */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = unusedPorts.shift();
    if (port === undefined) unusedPorts.push(...(await claimBlock()));
    else if (await isFree(port)) return port;
  }
}

async function claimBlock(): Promise<number[]> {
  const firstBlock = randomInt(blockCount);
  for (let tried = 0; tried < blockCount; tried++) {
    const blockStart = firstPort + ((firstBlock + tried) % blockCount) * portsPerBlock;
    const claim = await tryToListen(blockStart);
    if (claim === undefined) continue;
    claim.unref();
    return Array.from({ length: portsPerBlock - 1 }, (_, n) => blockStart + 1 + n);
  }
  throw new Error(`Other tests use all ports from ${firstPort} to ${firstPort + blockCount * portsPerBlock - 1}.`);
}

async function isFree(port: number): Promise<boolean> {
  const server = await tryToListen(port);
  if (server === undefined) return false;
  await new Promise((resolve) => server.close(resolve));
  return true;
}

async function tryToListen(port: number): Promise<Server | undefined> {
  const server = createServer().listen(port, '127.0.0.1');
  const isListening = await new Promise<boolean>((resolve) => {
    server.once('error', () => resolve(false));
    server.once('listening', () => resolve(true));
  });
  // The listeners of a claim would keep the memory of a finished suite alive.
  server.removeAllListeners();
  return isListening ? server : undefined;
}
