import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { PinoLogger } from 'nestjs-pino';
import { ApiKeyLog } from '../../../apps/server/src/delivery/read/api-key-log';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

function heapBytes(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed;
}

it('keeps under 3 MB for 100,000 addresses, even if each is the end of a long header', () => {
  const log = new ApiKeyLog({ info: () => undefined, warn: () => undefined } as unknown as PinoLogger);
  const key = { projectId: 'shop', apiKeyName: 'orders', apiKeyHint: 'hint' };
  const padding = 'x'.repeat(2_000);
  const nowMs = Date.now();
  const before = heapBytes();
  for (let n = 0; n < 100_000; n++) {
    const header = `${padding}2001:db8::${Math.floor(n / 1_000)}:${n % 1_000}`;
    log.record(key, header.slice(padding.length), nowMs, 1);
  }
  const growth = heapBytes() - before;
  log.onModuleDestroy();
  expect(growth).toBeLessThan(3_000_000);
});
