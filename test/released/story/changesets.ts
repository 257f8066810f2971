import type { ToldFirst } from './first-routes';
import type { MadeChangeset, Storyteller } from './storyteller';

export interface ToldChangesets {
  readonly projects: readonly string[];
  readonly changesets: readonly string[];
}

/** Seeds changesets across two projects, and change notes. Olga can see only one of the projects. */
export async function tellChangesets(teller: Storyteller, { olga, anything }: ToldFirst): Promise<ToldChangesets> {
  const bakery = (await teller.project('bakery')).id;
  const mill = (await teller.project('mill')).id;
  await teller.grant(bakery, olga, 'editor');
  const create = (projectId: string, key: string, content: unknown) => ({
    ...{ projectId, key, content, operation: 'create', schemaId: anything },
  });
  const update = (projectId: string, key: string, expectedVersion: number, content: unknown) => ({
    ...{ projectId, key, expectedVersion, content, operation: 'update' },
  });

  const opened = await teller.changeset('Open both', [
    create(bakery, 'oven', { celsius: 220, 'bread "rye"': ['a', 'b'] }),
    create(bakery, 'door', 'open'),
    create(mill, 'wheel', { turns: 1 }),
    create(mill, 'sieve', null),
  ]);
  const note = 'Because of the "wheat";\u2028 пшеница 🌾';
  const moved = await teller.changeset(
    'New flour',
    [update(bakery, 'oven', 1, { celsius: 230, 'bread "rye"': ['b'] }), update(mill, 'wheel', 1, { turns: 2 })],
    { note },
  );
  const reverted = await teller.revert(moved, { note: 'The bread was too dark.' });
  const mixed = await teller.changeset('All kinds of changes', [
    { projectId: bakery, key: 'oven', operation: 'rollback', targetVersion: 2, expectedVersion: 3 },
    { projectId: bakery, key: 'door', operation: 'delete', expectedVersion: 1 },
    create(bakery, 'window', false),
    update(mill, 'wheel', 3, { turns: 3 }),
  ]);
  const reborn = await teller.changeset('Open again', [
    { ...create(bakery, 'door', 'open again'), expectedVersion: 2 },
    { projectId: mill, key: 'sieve', operation: 'delete' },
  ]);

  const refused = await teller.admin.send('POST', '/v1/changesets', {
    title: 'Too late',
    items: [update(bakery, 'oven', 1, {}), update(mill, 'wheel', 1, {})],
  });
  if (refused.status !== 409) throw new Error(`a stale changeset returned ${refused.status}`);
  const won = await raceForBoth(teller, bakery, mill);

  await explainChanges(teller, bakery, anything);
  return { projects: [bakery, mill], changesets: [opened, moved, reverted, mixed, reborn, ...won] };
}

const mostRaces = 100;

/**
 * A rejected changeset gets an audit record only if it passed validation and then failed in `apply`. To provoke that,
 * several are sent concurrently until one loses the race. Returns the IDs of the winners.
 */
async function raceForBoth(teller: Storyteller, bakery: string, mill: string): Promise<readonly string[]> {
  const won: string[] = [];
  for (let race = 1; race <= mostRaces; race++) {
    const items = Object.entries({ oven: bakery, wheel: mill }).map(([key, projectId]) => ({
      ...{ projectId, key, operation: 'update', content: { race } },
      expectedVersion: teller.versionsIn(projectId)[key],
    }));
    const answers = await Promise.all(
      ['first', 'second', 'third'].map((runner) =>
        teller.admin.send<MadeChangeset>('POST', '/v1/changesets', { title: `The ${runner} of race ${race}`, items }),
      ),
    );
    for (const { status, body } of answers) {
      if (status >= 300) continue;
      teller.note(body.items);
      won.push(body.id);
    }
    const trail = `/v1/audit?projectId=${mill}&command=changeset.apply`;
    const { items: records } = await teller.admin.ask<{ items: readonly { outcome: string }[] }>('GET', trail);
    if (records.some(({ outcome }) => outcome === 'rejected')) return won;
  }
  throw new Error(`no changeset was rejected in apply after ${mostRaces} races`);
}

/** Single changes can have notes too. */
async function explainChanges(teller: Storyteller, projectId: string, schemaId: string): Promise<void> {
  const note = (text: string) => ({ note: `${text}, "as agreed"` });
  await teller.create(projectId, 'explained', schemaId, 1, note('Made'));
  await teller.update(projectId, 'explained', { content: 2, expectedVersion: 1, ...note('Changed') });
  await teller.rollBack(projectId, 'explained', 1, note('Taken back'));
  await teller.delete(projectId, 'explained', `?note=${encodeURIComponent('Not needed 🙂')}`);
}
