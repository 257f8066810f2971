import { setImmediate } from 'node:timers/promises';
import { addConfig, addSchema, aConfigMachine } from '../../../../test/support/config-machine';
import { aConsensus, aContext } from '../../../../test/support/consensus';
import type { Environment } from '../common/settings/env';
import type { CheckedChanges, ConfigName, SerializedContent } from '../configs/checked-changes';
import type { ConfigHistory } from '../configs/config-history';
import { ChangesetWriter } from './changeset-writer';
import type { WantedChange } from './wanted-change';

describe('ChangesetWriter', () => {
  afterEach(() => jest.restoreAllMocks());

  it('yields to the event loop after serializing and after validating each slow item', async () => {
    const keys = Array.from({ length: 20 }, (_, n) => `k${n}`);
    const machine = aConfigMachine();
    machine.state.clusterVersion = 2;
    addSchema(machine, 's1');
    for (const key of keys) addConfig(machine, 'p1', key, 's1');

    let now = performance.now();
    jest.spyOn(performance, 'now').mockImplementation(() => now);
    const late = <Value>(value: Value): Value => {
      now += 10;
      return value;
    };
    const changes = {
      serialize: (value: unknown) => late({ value, text: JSON.stringify(value) }),
      update: async ({ projectId, key }: ConfigName, { text: content }: SerializedContent) => {
        const closure = [{ schemaId: 's1', version: 1 }];
        return late({ projectId, key, content, schemaId: 's1', closure, namesSchema: false });
      },
    } as unknown as CheckedChanges;
    const writer = new ChangesetWriter(aConsensus(machine).consensus, changes, {} as ConfigHistory, {} as Environment);

    let [turns, isWritten] = [0, false];
    const others = (async () => {
      for (; !isWritten; turns++) await setImmediate();
    })();
    const items = keys.map((key): WantedChange => {
      return { projectId: 'p1', key, operation: 'update', content: 2, expectedVersion: 1 };
    });
    const written = await writer.write(
      { title: 'All', note: null, reverts: null, items },
      aContext({ actorId: 'root' }),
    );
    isWritten = true;
    await others;
    expect(written.result.items).toHaveLength(keys.length);
    expect(turns).toBeGreaterThanOrEqual(2 * keys.length);
  });
});
