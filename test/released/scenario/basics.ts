import { ApiClient } from '../../support/http/api-client';
import { recordedUsers } from '../recorded-users';
import { largeContent, edgeCaseContents } from './edge-case-contents';
import type { Created, Seeder } from './seeder';

export interface SeededBasics {
  readonly admin: string;
  readonly olga: string;
  readonly users: readonly string[];
  readonly projects: readonly string[];
  readonly schemas: readonly SeededSchema[];
  /** A schema that accepts any content. */
  readonly anything: string;
  readonly apiKeys: readonly ScenarioApiKey[];
}

export interface SeededSchema {
  readonly id: string;
  readonly versions: number;
}

export interface ScenarioApiKey {
  readonly apiKey: string;
  /** The config keys to read with it. For an invalid API key, a few requests are enough. */
  readonly configs: readonly string[];
}

const graceSeconds = 604_800;

const address = {
  $schema: 'https://json-schema.org/draft/2020-12/schema',
  $id: 'https://schemas.example.com/address',
  type: 'object',
  properties: { host: { type: 'string', format: 'hostname' }, port: { $ref: '#/$defs/port' } },
  required: ['host'],
  $defs: { port: { type: 'integer', minimum: 1, maximum: 65535 } },
};
const service = {
  $schema: 'https://json-schema.org/draft/2020-12/schema',
  type: 'object',
  properties: {
    address: { $ref: 'https://schemas.example.com/address' },
    name: { type: 'string', pattern: '^\\p{L}+$' },
  },
  unevaluatedProperties: false,
};
const draft7 = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  type: 'object',
  additionalProperties: { type: 'number' },
};
const draft4 = {
  $schema: 'http://json-schema.org/draft-04/schema#',
  type: 'number',
  maximum: 10,
  exclusiveMaximum: true,
};

/** Seeds the resources of release 0.1.0: users, projects, schemas, configs, API keys and sessions. */
export async function seedBasics(seeder: Seeder): Promise<SeededBasics> {
  const { admin } = seeder;
  const { id: adminId } = await admin.call<Created>('GET', '/v1/auth/me');
  const createUser = async (email: string, password: string, fields: object = {}) =>
    (await admin.call<Created>('POST', '/v1/users', { email, password, ...fields })).id;
  const olga = await createUser(recordedUsers.olga.email, 'the first of two passwords', { name: 'Ольга 🦉' });
  const deletedUser = await createUser('gone@example.com', 'somebody who has left', { name: 'Somebody\u2028who left' });
  const secondAdmin = await createUser('UMIT@Example.com', 'the second administrator', { isAdmin: true });
  await seeder.change('PATCH', `/v1/users/${olga}`, { password: recordedUsers.olga.password });
  await seeder.change('PATCH', `/v1/users/${secondAdmin}`, { name: 'Ümit', isAdmin: false });

  const shop = await seeder.project('shop', 'What the shop needs.\n\tIn two lines.');
  const odd = await seeder.project('магазин 🛒 "quoted" \\ \u2028', '𝒳'.repeat(100));
  const big = await seeder.project('big');
  const empty = await seeder.project('empty');
  const deleted = await seeder.project('deleted');
  await seeder.grant(shop.id, olga, 'viewer');
  await seeder.change('PATCH', `/v1/projects/${shop.id}/roles/${olga}`, { role: 'admin' });
  await seeder.grant(odd.id, olga, 'viewer');
  await seeder.grant(empty.id, olga, 'editor');
  await seeder.change('DELETE', `/v1/projects/${empty.id}/roles/${olga}`);
  await seeder.grant(shop.id, deletedUser, 'editor');

  const anything = await seeder.schema('anything', true);
  const addresses = await seeder.schema('address', address, 'Where something listens.');
  const services = await seeder.schema('Dienst für 設定', service);
  const draft7Schema = await seeder.schema('draft 7', draft7);
  const draft4Schema = await seeder.schema('draft 4', draft4);
  const unused = await seeder.schema('unused', { type: 'null' });

  await seeder.create(shop.id, 'web', services.id, { address: { host: 'a.example', port: 80 }, name: 'web' });
  await seeder.update(shop.id, 'web', {
    content: { address: { host: 'b.example' }, name: 'сеть' },
    expectedVersion: 1,
  });
  await seeder.update(shop.id, 'web', { content: { address: { host: 'c.example', port: 443 } } });
  await seeder.rollBack(shop.id, 'web', 1);
  await seeder.create(shop.id, 'limits', draft7Schema.id, { cpu: 0.5 });
  await seeder.update(shop.id, 'limits', { schemaId: anything.id, content: ['no longer', { an: 'object' }] });
  await seeder.create(shop.id, 'ratio', draft4Schema.id, 9.999);
  await seeder.create(shop.id, 'reborn', anything.id, 'the first life');
  await seeder.delete(shop.id, 'reborn');
  await seeder.create(shop.id, 'reborn', draft7Schema.id, { life: 2 });
  await seeder.create(shop.id, 'deleted', anything.id, { was: 'here' });
  await seeder.update(shop.id, 'deleted', { content: { was: 'changed' } });
  await seeder.delete(shop.id, 'deleted');
  for (const [key, content] of Object.entries(edgeCaseContents)) await seeder.create(odd.id, key, anything.id, content);
  await seeder.update(odd.id, 'scripts', { content: { 日本語: '設定', 'é as one and as two': ['e\u0301', '\u00e9'] } });
  await seeder.create(big.id, 'large', anything.id, largeContent('line'));
  await seeder.update(big.id, 'large', { content: largeContent('row') });
  await seeder.create(deleted.id, 'with-its-project', anything.id, 1);

  const web = `/v1/projects/${shop.id}/configs/web`;
  const stale = await admin.send('PUT', web, { content: {}, expectedVersion: 1 });
  if (stale.status !== 409) throw new Error(`a stale write returned ${stale.status}`);

  const changed = { content: { ...address, required: [] }, description: 'Узел' };
  await seeder.change('PUT', `/v1/schemas/${addresses.id}`, changed);
  const renamed = { name: 'draft 7, renamed', content: { ...draft7, minProperties: 1 } };
  await seeder.change('PUT', `/v1/schemas/${draft7Schema.id}`, renamed);
  await seeder.change('DELETE', `/v1/schemas/${unused.id}`);

  const regenerate = async (projectId: string, gracePeriodSeconds?: number): Promise<string> => {
    const path = `/v1/projects/${projectId}/api-key/regenerate?accept=key-in-use`;
    return (await admin.call<{ apiKey: string }>('POST', path, { gracePeriodSeconds })).apiKey;
  };
  const shopKey = await regenerate(shop.id, graceSeconds);
  const oddKey = await regenerate(odd.id);

  await endSessions(admin.url);
  await seeder.change('POST', `/v1/projects/${deleted.id}/environments`, { name: 'deleted-with-it' });
  await seeder.change('DELETE', `/v1/projects/${deleted.id}?include=environments`);
  await seeder.change('DELETE', `/v1/users/${deletedUser}`);
  await seeder.change('PATCH', `/v1/projects/${big.id}`, { name: 'BIG', description: 'renamed' });

  const keysOf = ({ id }: Created): readonly string[] => Object.keys(seeder.versionsIn(id));
  return {
    admin: adminId,
    olga,
    anything: anything.id,
    users: [adminId, olga, secondAdmin, deletedUser],
    projects: [shop, odd, big, empty, deleted].map(({ id }) => id),
    schemas: [
      ...[anything, services, draft4Schema, unused].map(({ id }) => ({ id, versions: 1 })),
      ...[addresses, draft7Schema].map(({ id }) => ({ id, versions: 2 })),
    ],
    apiKeys: [
      ...[shopKey, shop.apiKey].map((apiKey) => ({ apiKey, configs: keysOf(shop) })),

      { apiKey: oddKey, configs: keysOf(odd) },
      { apiKey: big.apiKey, configs: keysOf(big) },
      ...[odd, empty, deleted].map(({ apiKey }) => ({ apiKey, configs: ['web'] })),
    ],
  };
}

/** Creates one session that logs out, one that is ended remotely, and one that stays active. */
async function endSessions(url: string): Promise<void> {
  const olga = new ApiClient(url);
  const logIn = () => olga.call<{ refreshToken: string }>('POST', '/v1/auth/login', recordedUsers.olga);
  const { refreshToken } = await logIn();
  await olga.call('POST', '/v1/auth/logout', { refreshToken });
  await olga.logIn(recordedUsers.olga.email, recordedUsers.olga.password);
  await olga.call('POST', '/v1/auth/sessions/end', { currentPassword: recordedUsers.olga.password });
  await logIn();
}
