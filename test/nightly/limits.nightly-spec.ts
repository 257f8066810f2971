import * as fc from 'fast-check';
import { cases } from '../support/runner/cases';
import { contentShapes, repeated } from '../support/limits/large-contents';
import { type LargeInput, largeRequests, oversizedBodiesFor, pathOf } from '../support/limits/large-requests';
import { createLargeState, createProject, type LargeState, longSecret } from '../support/limits/large-state';
import { bodyOf, maxResponseBytes, mebibyte, SmallHeapNode } from '../support/limits/small-heap-node';
import { allOperations, type Operation } from '../support/http/operations';

/** A case takes about a minute. */
const casesPerShape = Math.ceil(cases(1) / 3);
// Each test handles megabytes, which takes long on a busy machine.
jest.setTimeout(1_200_000 * casesPerShape);

const node = new SmallHeapNode();
const { get, post } = node;
beforeEach(() => node.ensureReady());
afterAll(() => node.close());

it.each(['/v1/changesets', '/v1/requests'])('rejects 2.7 million items for %s before validating them', async (path) => {
  const { errors } = bodyOf(await post(path, `{"title":"t","items":[${repeated(2_700_000, () => '{}')}]}`), 413);
  expect(errors).toEqual([{ pointer: '/items', message: expect.stringContaining('has 2700000 items') }]);
});

it('serves and rotates a secret that expands small configs to more than the heap', async () => {
  const { projectId, schemaName, apiKey } = await createProject(node.client);
  const config = `{"schema":"${schemaName}","content":[${repeated(15, () => '{"$secret":"long"}')}]}`;
  const file = `{"format":1,"configs":{${repeated(600, (index) => `"c${index}":${config}`)}}}`;
  bodyOf(await post(`/v1/projects/${projectId}/import`, file), 200);
  expect((await get(`/v1/read/${apiKey}`)).bytes).toBeGreaterThan(600 * 15 * longSecret.length);
  await node.client.ok('PUT', `/v1/projects/${projectId}/secrets/long`, { value: longSecret.toUpperCase() });
  expect((await get(`/v1/read/${apiKey}/c599`)).text.includes(longSecret.toUpperCase())).toBe(true);
});

describe('every operation, with inputs and stored state that are large in two dimensions', () => {
  const operations = new Map(allOperations().map((operation) => [operation.operationId, operation]));
  /** These responses are streamed and have no size limit. */
  const unlimited = /^(?:takeBackup|read(?:Snapshot|ConfigOrSnapshot)|watch\w+)$/;
  /** Two versions of a stored content and a schema, with the maximum indentation that an export adds. */
  const maxExportBytes = 16 * mebibyte;
  /** A Spring response has its own limit of 16 million characters, which escapes can double. */
  const maxSpringBytes = 32 * mebibyte;
  const maxProblemBytes = 256 * 1024;

  function maxSuccessBytesOf(operationId: string): number {
    if (unlimited.test(operationId)) return Infinity;
    if (operationId.startsWith('readSpring')) return maxSpringBytes;
    return operationId === 'exportConfigs' ? maxExportBytes : maxResponseBytes;
  }

  async function faultsOf(
    operation: Operation,
    state: LargeState,
    input: LargeInput,
    wrongStatuses = [500],
  ): Promise<readonly string[]> {
    const { operationId, method, path } = operation;
    const request = { ...input, method: method.toUpperCase(), path: pathOf(path, state, input) };
    // On a busy machine, a schema that would exceed its CPU limit gets `overloaded` on every attempt.
    const { status, bytes, text } = await node.client.sendUntilServed(request, 30_000).catch((cause: unknown) => {
      throw new Error(`${operationId} got no response. The node printed:\n${node.output.slice(-3_000)}`, { cause });
    });
    const maxBytes = status >= 400 ? maxProblemBytes : maxSuccessBytesOf(operationId);
    return [
      ...(wrongStatuses.includes(status)
        ? [`${operationId}: ${text.slice(0, 500)}\n${node.output.slice(-1_500)}`]
        : []),
      ...(bytes > maxBytes ? [`${operationId}: ${status} with ${bytes} bytes`] : []),
    ];
  }

  /** Builds an oversized body for an operation that takes one, or an oversized query for a read. */
  function floodOf({ method, members, query }: Operation, state: LargeState, choice: number): LargeInput {
    const floods = oversizedBodiesFor(members, state);
    if (method !== 'get')
      return method === 'delete' ? { query: 'unknown=1' } : { body: floods[choice % floods.length]?.() ?? '' };
    return { query: query.map((name) => `${name}=${'a,'.repeat(4_000 / query.length)}`).join('&') };
  }

  const shapes = Object.entries(contentShapes);
  const dimensions = fc.record({
    nameLength: fc.constantFrom(240, 3_000, 30_000, 300_000),
    fill: fc.constantFrom(0.02, 0.1, 0.3, 1),
  });

  it.each(shapes.map(([name, shape], shapeIndex) => ({ name, shape, shapeIndex })))(
    'does not crash, fail or exceed its response limit for $name',
    ({ shape, shapeIndex }) => {
      // Each shape draws its own sample from the same seed.
      const samples = fc.tuple(...shapes.map(() => fc.tuple(dimensions, fc.nat(1_000))));
      const property = fc.property(
        samples.map((all) => all[shapeIndex]!),
        async ([size, choice]) => {
          const state = await createLargeState(node.client, shape, size);
          const faults: string[] = [];
          // Oversized inputs barely depend on the stored state, so the operations are divided among the shapes.
          for (const [offset, operation] of [...operations.values()].entries())
            if (offset % shapes.length === shapeIndex)
              faults.push(...(await faultsOf(operation, state, floodOf(operation, state, choice + offset))));
          // 401 and 404 also count as failures here, because such a request would not exercise anything.
          for (const [operationId, generate] of Object.entries(largeRequests))
            for (const input of generate(state))
              faults.push(...(await faultsOf(operations.get(operationId)!, state, input, [401, 404, 500])));
          expect(faults).toEqual([]);
        },
      );
      return fc.assert(property, { numRuns: casesPerShape, endOnFailure: true, plugins: [fc.unbiased()] });
    },
  );
});
