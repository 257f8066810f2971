import { logInAs } from '../recorded-users';
import type { SeededBasics } from './basics';
import { act, type ChangeRequest, open, type PendingChange, untilState } from './change-requests';
import type { Created, CreatedProject, Seeder } from './seeder';

export const patch = (projectId: string, key: string, path: string, value: unknown): object => ({
  projectId,
  key,
  operation: 'patch',
  patch: [{ op: 'replace', path, value }],
});

const nginx = (port: number, root: string): string =>
  `\uFEFFserver {\r\n  listen ${port};\r\n\r\n  # \${name} ☕\r\n\r\n  root ${root};\r\n}`;
const template = (host: string) => ({
  url: { $template: `postgres://shop:{{secret db | url}}@${host}/{{"{{secret"}}` },
});

/** Seeds patches, temporary values, templates, text configs and comments, in a project with a protected environment. */
export async function seedValueChanges(seeder: Seeder, { olga: olgaId, anything }: SeededBasics, dueAt: string) {
  const { admin } = seeder;
  const olga = await logInAs(admin.url, 'olga');
  const { id: bakery, apiKey } = await seeder.project('corner bakery');
  await seeder.grant(bakery, olgaId, 'admin');
  const owned = { name: 'objects', content: { type: 'object' }, projectId: bakery };
  const { id: objects } = await admin.call<Created>('POST', '/v1/schemas', owned);
  const environments = `/v1/projects/${bakery}/environments`;
  const { id: live, apiKey: liveKey } = await seeder.change<CreatedProject>('POST', environments, { name: 'live' });
  const setSecret = (id: string, value: string) => seeder.change('PUT', `/v1/projects/${id}/secrets/db`, { value });
  for (const id of [bakery, live]) await setSecret(id, 'p@ss/wörd');
  const prices = { bread: 1, cake: 1, 'a/b~c': [1, 2] };
  for (const key of ['application', 'prices', 'held', 'taken']) await seeder.create(bakery, key, anything, prices);
  await seeder.create(bakery, 'nginx.conf', anything, nginx(80, '/srv'));
  await seeder.create(bakery, 'orders', anything, template('db'));
  await seeder.create(bakery, 'plain', anything, { $template: 'plain data' });
  await seeder.change('POST', `/v1/projects/${live}/promotions`, {});

  const temporary = async (fields: object): Promise<Created> => {
    const request = await open(admin, 'For a while', { until: dueAt, timeZone: 'Asia/Tokyo', ...fields });
    await untilState(admin, request.id, 'published');
    return request;
  };
  // Both promotions replace the schema. A later write takes over the values of one of them.
  for (const key of ['held', 'taken']) {
    await seeder.update(bakery, key, { schemaId: objects, content: { ...prices, bread: 2 } });
    await temporary({ promotion: { projectId: live, keys: [key] } });
  }
  await seeder.update(live, 'taken', { schemaId: anything, content: { ...prices, bread: 3 } });
  const sale = await temporary({ items: [patch(bakery, 'prices', '/bread', 0.5)] });
  const operations = [
    { op: 'test', path: '/cake', value: 1 },
    { op: 'add', path: '/tart', value: null },
    { op: 'remove', path: '/a~1b~0c/0' },
  ];
  await seeder.changeset('A patch', [{ projectId: bakery, key: 'prices', operation: 'patch', patch: operations }]);
  const ended = await temporary({ items: [patch(bakery, 'application', '/cake', 0)] });
  await admin.call('POST', `/v1/requests/${ended.id}/expire`, { note: 'Sold out.' });
  const port = await temporary({ items: [patch(bakery, 'nginx.conf', '', nginx(8080, '/srv'))] });
  await seeder.update(bakery, 'nginx.conf', { content: nginx(8080, '/var/www') });

  await seeder.change('PUT', `/v1/projects/${live}/protection`, {
    approvals: 1,
    emergency: 'editor',
    undoHours: 4,
    secrets: false,
  });
  const propose = (item: object, fields: object = {}): Promise<ChangeRequest> =>
    open(olga, 'Edit a value', { items: [item], confirm: true, publishOnApproval: true, ...fields });
  const publish = async (request: ChangeRequest) =>
    untilState(admin, (await act(admin, 'approve', request)).id, 'published');
  await publish(await propose(patch(live, 'orders', '', template('db.live'))));
  await setSecret(live, 'rotated & escaped');
  const scheduled = await propose(patch(live, 'prices', '/cake', 4), { publishAt: dueAt });
  await act(admin, 'approve', scheduled);
  await seeder.changeset('Urgent', [patch(live, 'prices', '/bread', 9)], { emergency: 'The price is wrong.' });
  const undoLatest = async (fields: object): Promise<ChangeRequest> => {
    const { items } = await admin.call<{ items: { index: number }[] }>('GET', `/v1/activity?projectId=${bakery}`);
    const undo = await admin.call('POST', `/v1/activity/${items[0]?.index}/undo`, {});
    return open(olga, 'Undo', { items: undo['items'], reverts: undo['reverts'], ...fields });
  };
  await seeder.update(bakery, 'application', { content: { name: 'a mistake' } });
  await untilState(admin, (await undoLatest({})).id, 'published');
  await seeder.update(bakery, 'application', { content: { name: 'bakery', server: { ports: [80, 443] } } });
  await undoLatest({ publishAt: dueAt });

  const { token } = await olga.call<{ token: string }>('POST', `/v1/users/${olgaId}/tokens`, { name: 'proposals' });
  const rollback = { projectId: live, key: 'taken', operation: 'rollback', expectedVersion: 3, targetVersion: 1 };
  await seeder.change(
    'POST',
    '/v1/requests',
    { title: 'Roll back', items: [rollback] },
    { authorization: `Bearer ${token}` },
  );

  const discussed = await propose(patch(live, 'nginx.conf', '', nginx(443, '/srv')));
  const comments = `/v1/requests/${discussed.id}/comments`;
  await admin.call('POST', comments, { text: 'Why "443"?\nПочему? 🤔' });
  await olga.call('DELETE', `${comments}/${(await olga.call<Created>('POST', comments, { text: 'A typo' })).id}`);
  await olga.call('POST', comments, { text: 'For TLS.' });

  const pending = (request: Created, projectId: string, key: string, content: unknown): PendingChange => {
    const state = request === scheduled ? 'published' : 'ended';
    return { requestId: request.id, projectId, key, dueAt, state, content };
  };
  return {
    projects: [bakery, live],
    schema: objects,
    apiKeys: [apiKey, liveKey].map((key) => ({ apiKey: key, configs: ['prices', 'nginx.conf', 'orders', 'plain'] })),
    pending: [
      pending(sale, bakery, 'prices', { bread: 1, cake: 1, 'a/b~c': [2], tart: null }),
      pending(port, bakery, 'nginx.conf', nginx(80, '/var/www')),
      pending(scheduled, live, 'prices', { ...prices, bread: 9, cake: 4 }),
    ],
  };
}
