import { addConfig, addSchema, aConfigMachine } from '../../../../../test/support/content/config-machine';
import { itemSizeBytes } from './changeset-size';

describe('itemSizeBytes', () => {
  it("equals the size of the item's JSON in the log", () => {
    const content = JSON.stringify({ path: 'C:\\temp\n', text: 'ü "😀"', bell: '\u0007', nested: [{ a: 1 }] });
    const item = { operation: 'create', projectId: 'p1', key: 'a', content, closure: [{ schemaId: 's', version: 1 }] };
    const { state } = aConfigMachine();
    expect(itemSizeBytes(state, item)).toBe(Buffer.byteLength(JSON.stringify(item)));
    const { content: _content, ...deletion } = item;
    expect(itemSizeBytes(state, deletion)).toBe(Buffer.byteLength(JSON.stringify(deletion)));
  });

  it('uses the size of the undo when that is larger', () => {
    const machine = aConfigMachine();
    addSchema(machine, 's1');
    addConfig(machine, 'p1', 'a', 's1');
    expect(itemSizeBytes(machine.state, { projectId: 'p1', key: 'a' })).toBeGreaterThan(1_500);
  });
});
