import { setImmediate } from 'node:timers/promises';
import type { ConfigName } from '../../common/config-name';
import { addConfig, addSchema, aConfigMachine } from '../../../../../test/support/content/config-machine';
import { aConsensus, aContext } from '../../../../../test/support/storage/consensus';
import type { Settings } from '../../common/settings/settings';
import type { ChangeValidator, SerializedContent } from '../../content/configs/change-validator';
import type { ChangeInput } from './change-input';
import { ChangesetWriter } from './changeset-writer';
import type { ExpiryWarnings } from './warnings/expiry-warnings';
import { ItemValidator } from './item-validator';
import type { PatchQueue } from './patches/patch-queue';
import type { PendingChanges } from './warnings/pending-changes';
import { WriteWarnings } from '../../content/write-gate/write-warnings';
import type { PinoLogger } from 'nestjs-pino';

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
    const advanceClockAndReturn = <Value>(value: Value): Value => {
      now += 10;
      return value;
    };
    const validator = {
      serialize: (value: unknown) => advanceClockAndReturn({ value, text: JSON.stringify(value) }),
      prepareUpdate: async ({ projectId, key }: ConfigName, { text: content }: SerializedContent) => {
        const closure = [{ schemaId: 's1', version: 1 }];
        return advanceClockAndReturn({ projectId, key, content, schemaId: 's1', closure, namesSchema: false });
      },
    } as unknown as ChangeValidator;
    const { consensus } = aConsensus(machine);
    const itemValidator = new ItemValidator(consensus, validator, {} as Settings);
    const writer = new ChangesetWriter(
      consensus,
      itemValidator,
      {} as PatchQueue,
      {} as PendingChanges,
      {} as Settings,
      {} as ExpiryWarnings,
      new WriteWarnings({} as PinoLogger),
    );

    let [turns, isWritten] = [0, false];
    const ticker = (async () => {
      for (; !isWritten; turns++) await setImmediate();
    })();
    const items = keys.map((key): ChangeInput => {
      return { projectId: 'p1', key, operation: 'update', content: 2, expectedVersion: 1 };
    });
    const written = await writer.write({ title: 'All', note: null, items }, aContext({ actorId: 'root' }));
    isWritten = true;
    await ticker;
    expect(written.result.items).toHaveLength(keys.length);
    expect(turns).toBeGreaterThanOrEqual(2 * keys.length);
  });
});
