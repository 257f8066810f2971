/** Prints how many bytes of each finished transaction survive minor garbage collections. Needs `--expose-gc`. */
import { configs } from '../../../apps/server/src/content/configs/tables/configs.table';
import { Transaction } from '../../../apps/server/src/storage/consensus/state/transaction';
import { addConfig, addSchema, aConfigMachine } from '../content/config-machine';

const transactionCount = 2000;
const machine = aConfigMachine();
addSchema(machine, 's');
addConfig(machine, 'p1', 'key', 's');

function measureRetainedBytes(): number {
  const { gc } = globalThis;
  if (!gc) throw new Error('needs --expose-gc');
  const row = machine.state.of(configs).get('p1', 'key');
  if (!row) throw new Error('the config is missing');
  gc();
  const bytesBefore = process.memoryUsage().heapUsed;
  for (let n = 1; n <= transactionCount; n++) {
    const transaction = new Transaction(machine.machine.state);
    transaction.of(configs).put({ ...row, content: `"${n}"` });
    transaction.discard();
    if (n % 100 === 0) gc({ type: 'minor' });
  }
  return (process.memoryUsage().heapUsed - bytesBefore) / transactionCount;
}

// The first run is a warm-up, so that compiled code is not counted.
measureRetainedBytes();
process.stdout.write(String(measureRetainedBytes()));
