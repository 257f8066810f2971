import type { SeededBasics } from './basics';
import type { CreatedChangeset, Seeder } from './seeder';

export interface SeededChangesets {
  readonly projects: readonly string[];
  readonly changesets: readonly string[];
}

/** Seeds changesets across two projects, and change notes. Olga can see only one of the projects. */
export async function seedChangesets(seeder: Seeder, { olga, anything }: SeededBasics): Promise<SeededChangesets> {
  const bakery = (await seeder.project('bakery')).id;
  const mill = (await seeder.project('mill')).id;
  await seeder.grant(bakery, olga, 'editor');
  const create = (projectId: string, key: string, content: unknown) => ({
    projectId,
    key,
    content,
    operation: 'create',
    schemaId: anything,
  });
  const update = (projectId: string, key: string, expectedVersion: number, content: unknown) => ({
    projectId,
    key,
    expectedVersion,
    content,
    operation: 'update',
  });

  const opened = await seeder.changeset('Open both', [
    create(bakery, 'oven', { celsius: 220, 'bread "rye"': ['a', 'b'] }),
    create(bakery, 'door', 'open'),
    create(mill, 'wheel', { turns: 1 }),
    create(mill, 'sieve', null),
  ]);
  const note = 'Because of the "wheat";\u2028 пшеница 🌾';
  const moved = await seeder.changeset(
    'New flour',
    [update(bakery, 'oven', 1, { celsius: 230, 'bread "rye"': ['b'] }), update(mill, 'wheel', 1, { turns: 2 })],
    { note },
  );
  const reverted = await seeder.revert(moved, { note: 'The bread was too dark.' });
  const mixed = await seeder.changeset('All kinds of changes', [
    { projectId: bakery, key: 'oven', operation: 'rollback', targetVersion: 2, expectedVersion: 3 },
    { projectId: bakery, key: 'door', operation: 'delete', expectedVersion: 1 },
    create(bakery, 'window', false),
    update(mill, 'wheel', 3, { turns: 3 }),
  ]);
  const recreated = await seeder.changeset('Open again', [
    { ...create(bakery, 'door', 'open again'), expectedVersion: 2 },
    { projectId: mill, key: 'sieve', operation: 'delete' },
  ]);

  const stale = await seeder.admin.send('POST', '/v1/changesets', {
    title: 'Too late',
    items: [update(bakery, 'oven', 1, {}), update(mill, 'wheel', 1, {})],
  });
  if (stale.status !== 409) throw new Error(`a stale changeset returned ${stale.status}`);
  const winners = await raceChangesets(seeder, bakery, mill);

  await seedChangeNotes(seeder, bakery, anything);
  return { projects: [bakery, mill], changesets: [opened, moved, reverted, mixed, recreated, ...winners] };
}

const maxRaces = 100;

/**
 * A rejected changeset gets an audit record only if it passed validation and then failed in `apply`. To provoke that,
 * several are sent concurrently until one loses the race. Returns the IDs of the winners.
 */
async function raceChangesets(seeder: Seeder, bakery: string, mill: string): Promise<readonly string[]> {
  const winners: string[] = [];
  for (let race = 1; race <= maxRaces; race++) {
    const items = Object.entries({ oven: bakery, wheel: mill }).map(([key, projectId]) => ({
      projectId,
      key,
      operation: 'update',
      content: { race },
      expectedVersion: seeder.versionsIn(projectId)[key],
    }));
    const responses = await Promise.all(
      ['first', 'second', 'third'].map((runner) =>
        seeder.admin.send<CreatedChangeset>('POST', '/v1/changesets', {
          title: `The ${runner} of race ${race}`,
          items,
        }),
      ),
    );
    for (const { status, body } of responses) {
      if (status >= 300) continue;
      seeder.recordVersions(body.items);
      winners.push(body.id);
    }
    const auditPath = `/v1/audit?projectId=${mill}&command=changeset.apply`;
    const { items: records } = await seeder.admin.call<{ items: readonly { outcome: string }[] }>('GET', auditPath);
    if (records.some(({ outcome }) => outcome === 'rejected')) return winners;
  }
  throw new Error(`no changeset was rejected in apply after ${maxRaces} races`);
}

/** Single changes can have notes too. */
async function seedChangeNotes(seeder: Seeder, projectId: string, schemaId: string): Promise<void> {
  const note = (text: string) => ({ note: `${text}, "as agreed"` });
  await seeder.create(projectId, 'explained', schemaId, 1, note('Made'));
  await seeder.update(projectId, 'explained', { content: 2, expectedVersion: 1, ...note('Changed') });
  await seeder.rollBack(projectId, 'explained', 1, note('Taken back'));
  await seeder.delete(projectId, 'explained', `?note=${encodeURIComponent('Not needed 🙂')}`);
}
