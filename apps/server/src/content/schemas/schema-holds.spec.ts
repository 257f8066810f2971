import { setImmediate } from 'node:timers/promises';
import {
  addSchema,
  aConfigMachine,
  consensusOf,
  noPrecondition,
  root,
} from '../../../../../test/support/content/config-machine';
import { newestClusterVersion } from '../../common/release';
import { updateSchema } from '../configs/commands/update-schema.command';
import { SchemaHolds } from './schema-holds';

/** Creates two nodes that share one log. Schema `top` references `base`. */
function twoNodes() {
  const machine = aConfigMachine();
  machine.state.clusterVersion = newestClusterVersion;
  addSchema(machine, 'base');
  addSchema(machine, 'top', { references: ['base'] });
  addSchema(machine, 'alone');
  const aNode = () => new SchemaHolds(consensusOf(machine), machine.events);
  return { machine, requester: aNode(), other: aNode() };
}

const isPaused = async (holds: SchemaHolds, schemaId: string): Promise<boolean> => {
  const released = holds.waitForRelease(schemaId).then(() => false);
  return Promise.race([released, setImmediate(true)]);
};

describe('SchemaHolds', () => {
  it('pauses writes to affected configs on every node until the schema is updated', async () => {
    const { machine, requester, other } = twoNodes();
    await requester.hold('base');
    for (const node of [requester, other])
      expect(await Promise.all(['base', 'top', 'alone'].map((id) => isPaused(node, id)))).toEqual([true, true, false]);
    const waiting = other.waitForRelease('top');
    const change = { schemaId: 'base', content: 'true', draft: '2020-12', schemaUri: 'https://example.com/base' };
    const validation = { references: [], closure: [], checkedIndex: machine.index };
    machine.run(updateSchema, { ...change, ...validation, ...noPrecondition }, root);
    await waiting;
    expect(await isPaused(requester, 'base')).toBe(false);
  });

  it('resumes writes when the hold is released without an update', async () => {
    const { requester, other } = twoNodes();
    await requester.hold('base');
    await requester.hold('base');
    const waiting = other.waitForRelease('top');
    await requester.release('base');
    await waiting;
    expect(await isPaused(other, 'base')).toBe(false);
  });

  it('lets a hold expire if the node that requested it stops responding', async () => {
    jest.useFakeTimers({ doNotFake: ['setImmediate', 'nextTick', 'performance'] });
    try {
      const { requester, other } = twoNodes();
      await requester.hold('base');
      jest.advanceTimersByTime(4_000);
      await requester.hold('base');
      jest.advanceTimersByTime(4_000);
      expect(await isPaused(other, 'top')).toBe(true);
      jest.advanceTimersByTime(1_000);
      expect(await isPaused(other, 'top')).toBe(false);
    } finally {
      jest.useRealTimers();
    }
  });
});
