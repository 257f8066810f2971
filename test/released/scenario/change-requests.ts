import type { ApiClient } from '../../support/http/api-client';
import { eventually } from '../../support/common/eventually';
import { logInAs } from '../recorded-users';
import type { SeededBasics } from './basics';
import type { Created, CreatedProject, Seeder } from './seeder';

const hourMs = 3_600_000;

export interface ChangeRequest extends Created {
  readonly hash: string;
  readonly state: string;
  readonly emergency: string | null;
}

/** A scheduled change or expiry that is still pending in the recorded data. */
export interface PendingChange {
  readonly requestId: string;
  readonly projectId: string;
  readonly key: string;
  readonly dueAt: string;
  /** The state of the change request and the content of the config after `dueAt`. */
  readonly state: 'published' | 'ended';
  readonly content: unknown;
}

export interface SeededChangeRequests {
  readonly projects: readonly string[];
  readonly pending: readonly PendingChange[];
}

export interface EarlierChangeRequests {
  readonly projectId: string;
  readonly missed: string;
  readonly expired: string;
}

const update = (projectId: string, key: string, content: unknown): object => ({
  projectId,
  key,
  operation: 'update',
  expectedVersion: 1,
  content,
});

export const open = (author: ApiClient, title: string, fields: object): Promise<ChangeRequest> =>
  author.call('POST', '/v1/requests', { title, ...fields });

export const act = (
  actor: ApiClient,
  action: string,
  { id, hash }: ChangeRequest,
  note?: string,
): Promise<ChangeRequest> => actor.call('POST', `/v1/requests/${id}/${action}`, { hash, note });

export const untilState = (client: ApiClient, id: string, state: string): Promise<true> =>
  eventually(
    `change request ${id} is ${state}`,
    async () => (await client.call<ChangeRequest>('GET', `/v1/requests/${id}`)).state === state,
  );

/**
 * Opens two change requests on a node whose clock is at `nowMs`, two days behind. Both become due while no node is
 * running.
 */
export async function seedEarlierChangeRequests(seeder: Seeder, nowMs: number): Promise<EarlierChangeRequests> {
  const { id: projectId } = await seeder.project('kiosk');
  const { id: schemaId } = await seeder.schema('kiosk settings', { type: 'object' });
  await seeder.create(projectId, 'hours', schemaId, { opens: 9 });
  await seeder.create(projectId, 'sale', schemaId, { percent: 0, sign: 'none' });
  const inAnHour = new Date(nowMs + hourMs).toISOString();
  const missed = await open(seeder.admin, 'Open earlier', {
    items: [update(projectId, 'hours', { opens: 8 })],
    publishAt: inAnHour,
  });
  const expired = await open(seeder.admin, 'A sale of one hour', {
    items: [update(projectId, 'sale', { percent: 30, sign: 'none' })],
    until: inAnHour,
  });
  await untilState(seeder.admin, expired.id, 'published');
  await seeder.update(projectId, 'sale', { content: { percent: 30, sign: 'changed during the sale' } });
  return { projectId, missed: missed.id, expired: expired.id };
}

/** Change requests in every state in protected projects, with schedules, temporary changes and emergencies. */
export async function seedChangeRequests(
  seeder: Seeder,
  { olga: olgaId, anything }: SeededBasics,
  earlier: EarlierChangeRequests,
  dueAt: string,
): Promise<SeededChangeRequests> {
  const { admin } = seeder;
  await untilState(admin, earlier.missed, 'failed');
  await untilState(admin, earlier.expired, 'ended');

  const { id: bistro } = await seeder.project('bistro');
  const { id: patisserie } = await seeder.project('patisserie');
  for (const projectId of [bistro, patisserie]) await seeder.grant(projectId, olgaId, 'admin');
  const { id: production } = await seeder.change<CreatedProject>('POST', `/v1/projects/${bistro}/environments`, {
    name: 'production',
  });
  const keys = ['open', 'approved', 'rejected', 'withdrawn', 'published', 'behind', 'emergency'];
  for (const key of [...keys, 'on-time', 'scheduled', 'temporary', 'happy-hour'])
    await seeder.create(bistro, key, anything, { price: 1, name: key });
  await seeder.create(patisserie, 'bread', anything, 'rye');
  await seeder.change('PUT', `/v1/projects/${bistro}/protection`, { approvals: 1, emergency: 'editor' });
  await seeder.change('PUT', `/v1/projects/${production}/protection`, { approvals: 2, undoHours: 4 });
  await seeder.change('PUT', `/v1/projects/${patisserie}/protection`, { approvals: 1 });
  await seeder.change('DELETE', `/v1/projects/${patisserie}/protection`);

  const olga = await logInAs(admin.url, 'olga');
  const raisePrice = (key: string, fields: object = {}): Promise<ChangeRequest> =>
    open(olga, `Raise the price of ${key}`, { items: [update(bistro, key, { price: 2, name: key })], ...fields });
  const approved = async (key: string, fields?: object): Promise<ChangeRequest> =>
    act(admin, 'approve', await raisePrice(key, fields), 'Looks right 👍');

  const edited = await raisePrice('open', { note: 'In two\nlines.' });
  await seeder.change(
    'PUT',
    `/v1/requests/${edited.id}`,
    {
      hash: edited.hash,
      title: 'Two projects, "quoted" 🥐',
      items: [
        update(bistro, 'open', { price: 3, name: 'open' }),
        { projectId: bistro, key: 'new', operation: 'create', schemaId: anything, content: [1, 2] },
        { projectId: patisserie, key: 'bread', operation: 'delete', expectedVersion: 1 },
      ],
    },
    { authorization: olga.authorization },
  );
  await open(olga, 'Promote to production', { promotion: { projectId: production, keys: ['open'] }, source: 'main' });
  await approved('approved');
  await act(admin, 'reject', await raisePrice('rejected'), 'Too expensive.');
  await act(olga, 'withdraw', await raisePrice('withdrawn'), 'Not needed.');
  await act(olga, 'publish', await approved('published'));

  // The first emergency change makes a change request outdated. Only the second one is acknowledged.
  await raisePrice('behind');
  await seeder.update(bistro, 'behind', { content: { price: 1, name: 'renamed' }, emergency: 'The till is down.' });
  await seeder.update(bistro, 'emergency', { content: { price: 0 }, emergency: 'The till is still down.' });
  const { items: waiting } = await olga.call<{ items: readonly ChangeRequest[] }>('GET', '/v1/requests?waitingFor=me');
  const emergency = waiting.find((request) => request.emergency === 'The till is still down.');
  await olga.call('POST', `/v1/requests/${emergency?.id}/seen`, { note: 'Acknowledged.' });

  const later = (ms: number): string => new Date(Date.now() + ms).toISOString();
  await untilState(admin, (await approved('on-time', { publishAt: later(10_000) })).id, 'published');
  const timeZone = 'Europe/Berlin';
  const scheduled = await approved('scheduled', { publishAt: dueAt, timeZone });
  const happyHour = await approved('happy-hour', { publishAt: dueAt, until: later(14 * hourMs), timeZone });
  const temporary = await act(olga, 'publish', await approved('temporary', { until: dueAt }));

  const projects = [earlier.projectId, bistro, production, patisserie];
  const pending = (request: Created, key: string, state: PendingChange['state'], price: number): PendingChange => ({
    requestId: request.id,
    projectId: bistro,
    key,
    dueAt,
    state,
    content: { price, name: key },
  });
  return {
    projects,
    pending: [
      pending(scheduled, 'scheduled', 'published', 2),
      pending(happyHour, 'happy-hour', 'published', 2),
      pending(temporary, 'temporary', 'ended', 1),
    ],
  };
}

export const changeRequestStates = ['open', 'approved', 'rejected', 'failed', 'published', 'ended', 'withdrawn'];

export async function requestsInEveryState(admin: ApiClient): Promise<readonly string[]> {
  const ids: string[] = [];
  for (const state of changeRequestStates) {
    const { items } = await admin.call<{ items: readonly Created[] }>('GET', `/v1/requests?state=${state}&limit=200`);
    if (items.length === 0) throw new Error(`the scenario has no change request that is ${state}`);
    ids.push(...items.map(({ id }) => id));
  }
  return ids;
}
