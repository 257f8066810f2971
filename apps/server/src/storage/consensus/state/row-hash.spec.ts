import { addConfig, addSchema, aConfigMachine } from '../../../../../../test/support/config-machine';
import { configs } from '../../../content/configs/tables/configs.table';
import { RowHash } from './row-hash';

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
});
