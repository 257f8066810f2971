import { setImmediate as turn } from 'node:timers/promises';
import { getHeapSpaceStatistics } from 'node:v8';
import { addConfig, addSchema, aConfigMachine } from '../../../../../test/support/config-machine';
import { configs } from '../../configs/configs.table';
import { Transaction } from './transaction';

const mebibyte = 1024 ** 2;
/** The size of V8's old generation, which only a major garbage collection frees. */
const oldGenerationBytes = (): number =>
  getHeapSpaceStatistics().find((space) => space.space_name === 'old_space')?.space_used_size ?? Number.NaN;

it('a finished transaction does not get promoted to the old generation', async () => {
  const machine = aConfigMachine();
  addSchema(machine, 's');
  addConfig(machine, 'p1', 'key', 's');
  const row = machine.state.of(configs).get('p1', 'key');
  if (!row) throw new Error('the config is missing');
  const change = async (times: number): Promise<void> => {
    for (let n = 0; n < times; n++) {
      const transaction = new Transaction(machine.machine.state);
      transaction.of(configs).put({ ...row, content: `"${n} ${'x'.repeat(400)}"` });
      transaction.discard();
      if (n % 100 === 0) await turn();
    }
  };
  // Warm up first, so that V8's compiled code is not counted.
  await change(10_000);
  const bytesBefore = oldGenerationBytes();
  await change(40_000);
  // Up to 24 MiB survives by chance. If everything that transactions reference were retained, it would be at least 52
  // MiB.
  expect(oldGenerationBytes() - bytesBefore).toBeLessThan(38 * mebibyte);
});
