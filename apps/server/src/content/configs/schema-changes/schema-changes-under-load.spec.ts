import * as fc from 'fast-check';
import { setImmediate } from 'node:timers/promises';
import { cases } from '../../../../../../test/support/runner/cases';
import {
  aMachineWithSchema,
  closeValidator,
  codeOf,
  integerSchemaUpTo,
  createServices,
  validator,
} from '../../../../../../test/support/content/schema-services';
import { addConfig, aContext } from '../../../../../../test/support/content/config-machine';
import type { MachineWithLog } from '../../../../../../test/support/storage/state-machine';
import { parseStored } from '@config-guardian/values';
import { newestClusterVersion } from '../../../common/release';
import { schemas } from '../../schemas/schemas.table';
import { configUpdated } from '../config.events';
import { configs } from '../tables/configs.table';

afterAll(closeValidator);

const waitTurns = async (count: number): Promise<void> => {
  for (let turn = 0; turn < count; turn++) await setImmediate();
};

/** Simulates a node whose proposals take `latency` event loop turns to apply, so that other writes can interleave. */
const aNode = (machine: MachineWithLog, latency = 3) => createServices(machine, () => waitTurns(latency));
type Node = ReturnType<typeof aNode>;

const changeSchema = ({ changes }: Node, schemaId: string, limit: number) =>
  changes.update(schemaId, { content: integerSchemaUpTo(limit) }, {}, aContext('root', { ifMatch: '*' }));

const writeConfig = ({ configs: service }: Node, key: string, content: number) =>
  service.update('p1', key, { content }, {}, aContext('editor', { ifMatch: '*' }));

describe('a schema whose configs are written continuously', () => {
  const count = 1_000;

  it('is updated within a few rounds, without redundant validation', async () => {
    const { machine, schemaId } = await aMachineWithSchema();
    machine.state.clusterVersion = newestClusterVersion;
    for (let index = 0; index < count; index++) addConfig(machine, 'p1', `c${index}`, schemaId, '5');
    const [node, other] = [aNode(machine), aNode(machine)];
    const validateMany = jest.spyOn(validator, 'validateMany');
    let [isDone, written, writtenMeanwhile] = [false, 0, 0];
    const writers = Array.from({ length: 40 }, async (_, index) => {
      for (let round = 0; !isDone; round++) {
        await writeConfig(index % 2 ? node : other, `c${(round * 40 + index) % count}`, round % 10);
        written++;
      }
    });
    const changing = changeSchema(node, schemaId, 9).finally(() => {
      isDone = true;
      writtenMeanwhile = written;
    });
    const [changed] = await Promise.all([changing, ...writers]);
    const results = await Promise.all(
      validateMany.mock.results.map(({ value }) => value as Promise<readonly unknown[]>),
    );
    validateMany.mockRestore();
    expect(changed).toMatchObject({ version: 2 });
    expect(writtenMeanwhile).toBeGreaterThan(0);
    expect(results.flat().length).toBeLessThanOrEqual(count + written);
    const proposals = machine.log.filter(({ data }) => data && Buffer.from(data).includes('"schema.update"'));
    expect(proposals.length).toBeLessThanOrEqual(4);
  });

  it('reports the contention if writes continue in spite of the hold', async () => {
    const { machine, schemaId } = await aMachineWithSchema();
    addConfig(machine, 'p1', 'app', schemaId, '5');
    const node = createServices(machine, () => writeConfig(createServices(machine).direct as Node, 'app', 4));
    await expect(changeSchema(node, schemaId, 9)).rejects.toMatchObject({
      code: 'schema-changed',
      message: expect.stringContaining('kept changing concurrently') as string,
    });
  });
});

type Action = { readonly node: number; readonly after: number; readonly limit?: number; readonly content: number };

/**
 * Runs the actions concurrently. Asserts that every config is valid after each log entry and that no acknowledged write
 * is lost.
 */
async function race(actions: readonly Action[]): Promise<void> {
  const { machine, schemaId } = await aMachineWithSchema(integerSchemaUpTo(5));
  machine.state.clusterVersion = newestClusterVersion;
  for (const key of ['a', 'b', 'c']) addConfig(machine, 'p1', key, schemaId, '1');
  const violations: string[] = [];
  const written = { a: 0, b: 0, c: 0 };
  const recordViolations = (): void => {
    const { maximum: limit } = parseStored(machine.state.of(schemas).get(schemaId)?.content ?? '') as {
      maximum: number;
    };
    for (const { key, content } of machine.state.of(configs).all())
      if (Number(content) > limit)
        violations.push(`${key} is ${content} at index ${machine.index}, but the maximum is ${limit}`);
  };
  machine.events.on(configUpdated, recordViolations);
  const nodes = [aNode(machine, 1), aNode(machine, 2), aNode(machine, 5)];
  await Promise.all(
    actions.map(async ({ node: index, after, limit, content }, number) => {
      await waitTurns(after);
      const node = nodes[index] ?? aNode(machine);
      const key = (['a', 'b', 'c'] as const)[number % 3] ?? 'a';
      const code = await codeOf(
        limit === undefined ? writeConfig(node, key, content) : changeSchema(node, schemaId, limit),
      );
      if (limit === undefined && code === 'done') written[key]++;
      else expect(code).toMatch(/^(done|content-invalid|schema-breaks-configs)$/);
      recordViolations();
    }),
  );
  expect(violations).toEqual([]);
  for (const [key, count] of Object.entries(written))
    expect(machine.state.of(configs).get('p1', key)?.version).toBe(1 + count);
}

it('never leaves an invalid config or loses a write when schema changes race with config updates', async () => {
  const action = fc.record(
    {
      node: fc.nat({ max: 2 }),
      after: fc.nat({ max: 20 }),
      limit: fc.integer({ min: 1, max: 9 }),
      content: fc.integer({ min: 0, max: 9 }),
    },
    { requiredKeys: ['node', 'after', 'content'] },
  );
  await fc.assert(fc.property(fc.array(action, { minLength: 2, maxLength: 25 }), race), { numRuns: cases(15) });
});
