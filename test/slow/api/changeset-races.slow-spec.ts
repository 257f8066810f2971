import { Changesets, update } from '../../support/changes/changesets';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import type { World } from '../../support/node/world';

let world: World;
let changesets: Changesets;
beforeAll(async () => {
  world = await sharedWorld();
  changesets = new Changesets(world, await world.aSchema());
});

describe('two clients whose changesets overlap on eight configs', () => {
  interface Counter {
    readonly version: number;
    readonly content: { readonly port: number };
  }

  it('lose no updates, do not deadlock, and are told the current version on a conflict', async () => {
    const project = await world.aProject();
    const keys = Array.from({ length: 16 }, (_, n) => `counter-${String(n).padStart(2, '0')}`);
    await changesets.post(keys.map((key) => changesets.create(project, key))).expect(201);
    const rounds = 10;
    let conflicts = 0;

    /** Increments all of the given counters `rounds` times, retrying on conflicts. */
    async function client(clientKeys: readonly string[]): Promise<void> {
      const counters = new Map<string, Counter>();
      const refresh = async (key: string) => counters.set(key, (await changesets.configOf(project, key)).body);
      await Promise.all(clientKeys.map(refresh));
      for (let done = 0; done < rounds;) {
        const items = clientKeys.map((key) => {
          const { version = 0, content } = counters.get(key) ?? {};
          return update(project, key, (content?.port ?? 0) + 1, version);
        });
        const response = await changesets.post(items);
        if (response.status === 201) done += 1;
        else {
          conflicts += 1;
          const { errors = [] } = expectProblem(response, 409, 'version-conflict');
          expect(errors.length).toBeGreaterThan(0);
          for (const { pointer, currentVersion = 0 } of errors)
            expect(currentVersion).toBeGreaterThan(Number(items[Number(pointer.split('/')[2])]?.['expectedVersion']));
        }
        await Promise.all(clientKeys.map(refresh));
      }
    }

    await Promise.all([client(keys.slice(0, 12)), client(keys.slice(4).reverse())]);
    const finalCounters = await Promise.all(
      keys.map(async (key) => (await changesets.configOf(project, key)).body as Counter),
    );
    const increments = (key: number): number => (key >= 4 && key < 12 ? 2 * rounds : rounds);
    expect(finalCounters.map(({ version, content }) => [version, content.port])).toEqual(
      keys.map((_, key) => [1 + increments(key), 1 + increments(key)]),
    );
    expect(conflicts).toBeGreaterThan(0);
  });
});
