import { hash } from 'node:crypto';
import { addConfig, addSchema, aConfigMachine } from '../../../../../../test/support/content/config-machine';
import { configs } from '../../../content/configs/tables/configs.table';
import { RowHash } from './row-hash';
import { shapeOf } from './row-shape';

describe('RowHash', () => {
  it('depends only on the current rows, even after large rows have been replaced', () => {
    const machine = aConfigMachine();
    addSchema(machine, 's');
    addConfig(machine, 'p1', 'key', 's');
    const row = machine.state.of(configs).get('p1', 'key')!;
    const [long, longer] = [5_000, 6_000].map((length) => ({ ...row, content: `"${'x'.repeat(length)}"` }));
    const [changed, fresh] = [new RowHash(), new RowHash()];
    const empty = fresh.value;
    changed.change(configs, undefined, row);
    changed.change(configs, row, long);
    changed.change(configs, long, longer);
    fresh.change(configs, undefined, { ...longer });
    expect(changed.value).toBe(fresh.value);
    changed.change(configs, longer, undefined);
    expect(changed.value).toBe(empty);
  });

  it('hashes the JSON of the whole row, also when a long content stays the same', () => {
    const before = { content: `"${'é'.repeat(5_000)}"`, key: 'a', version: 1 };
    const after: Record<string, unknown> = { ...before, version: 2 };
    const rows = new RowHash();
    rows.change(configs, undefined, before);
    rows.change(configs, before, after);
    const values = [...shapeOf(configs).originalColumns].sort().map((column) => after[column]);
    expect(rows.value).toBe(hash('sha256', JSON.stringify(['configs', ...values])).slice(0, 32));
  });
});
