import * as fc from 'fast-check';
import { cases } from '../../../../../test/support/runner/cases';
import { addConfig, addSchema, aConfigMachine, root } from '../../../../../test/support/content/config-machine';
import { aReadApp, type ReadApp } from '../../../../../test/support/delivery/read-app';
import { PermittedConfigs } from '../../access/projects/api-key-grant';
import { createProject } from '../../access/projects/commands/create-project.command';
import { RowStore } from '../../storage/consensus/state/row-store';
import { ReadService } from './read.service';

const endings = ['', '-', '.', 'B', 'a', 'b'];
const extend = (start: string): readonly string[] => endings.map((ending) => start + ending);
const keys = [...new Set(['a', 'b'].flatMap(extend).flatMap(extend))].sort();
let app: ReadApp['app'];

beforeAll(async () => {
  const machine = aConfigMachine();
  addSchema(machine, 's1');
  for (const projectId of ['shop', 'shop2']) {
    const project = { projectId, name: projectId, description: null, apiKeyHash: projectId, apiKeyHint: 'hint' };
    machine.run(createProject, project, root);
    for (const key of keys) addConfig(machine, projectId, key, 's1', '1');
  }
  ({ app } = await aReadApp(machine));
});
afterAll(() => app.close());
afterEach(() => jest.restoreAllMocks());

function readKeys(permitted: PermittedConfigs): readonly string[] {
  const chunks = app.get(ReadService).projectChunks('shop', permitted, 'services');
  const { items } = JSON.parse([...chunks].join('')) as { items: { key: string }[] };
  return items.map(({ key }) => key);
}

describe('a read with a limited API key', () => {
  it('returns each matching config once and in order, however the patterns overlap', async () => {
    const pattern = fc.stringMatching(/^[abc][-.Bab]{0,2}\*?$/);
    const property = fc.property(fc.array(pattern, { minLength: 1 }), (patterns) => {
      const expected = keys.filter((key) =>
        patterns.some((each) => (each.endsWith('*') ? key.startsWith(each.slice(0, -1)) : key === each)),
      );
      const permitted = new PermittedConfigs(patterns);
      expect(readKeys(permitted)).toEqual(expected);
      expect(keys.filter((key) => permitted.has(key))).toEqual(expected);
    });
    await fc.assert(property, { numRuns: cases(200) });
  });

  it('does not visit the other configs', () => {
    const permitted = new PermittedConfigs(['a-*', 'b']);
    // The first read of a project scans it for its revision.
    const { length } = readKeys(permitted);
    const readRow = jest.spyOn(RowStore.prototype, 'at');
    readKeys(permitted);
    expect(readRow.mock.calls.length).toBeGreaterThanOrEqual(length);
    expect(readRow.mock.calls.length).toBeLessThan(2 * length);
  });
});
