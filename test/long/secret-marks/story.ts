import type { Mark } from './marks';
import type { People } from './people';

export interface Place {
  readonly id: string;
  readonly apiKey: string;
}

export interface Story {
  readonly people: People;
  readonly shop: Place;
  /** Approves the first user's change requests. */
  readonly approver: People;
  /** Appears in secret values, which only services may see. */
  readonly hidden: Mark;
  /** Appears next to them in data that everyone can see. */
  readonly shown: Mark;
}

const login = {
  type: 'object',
  properties: { password: { type: 'string', maxLength: 500 }, list: { uniqueItems: true } },
};
/** Schemas that every canary value violates. */
const strict = [
  ...[{ pattern: '^$' }, { enum: ['a'] }, { const: 'a' }, { format: 'date' }, { maxLength: 3 }, { type: 'integer' }],
  ...[{ not: {} }, { minLength: 400 }, { anyOf: [{ const: 1 }, { pattern: '^x' }] }, { $ref: '#/$defs/none' }],
];

/**
 * Writes secrets in every supported way, and triggers every possible rejection. Returns the environment that it
 * creates.
 */
export async function writeEverywhere(story: Story): Promise<Place> {
  const { people, shop, hidden, shown } = story;
  const path = `/v1/projects/${shop.id}`;
  const put = (value: unknown, status?: number, place = path): Promise<unknown> =>
    people.ask('put', `${place}/secrets/db`, { value }, status);
  const reference = { $secret: 'db' };
  const content = (more: object = {}) => ({ note: shown.value('note'), password: reference, ...more });

  await put(hidden.value('first'));
  await put([hidden.value('list')], 400);
  await put(hidden.value('long').repeat(3_000), 400);
  await people.ask('put', `${path}/secrets/db`, { value: hidden.value('late'), expectedVersion: 7 }, 409);
  await people.ask('put', `${path}/secrets/db`, { value: hidden.value('x'), more: hidden.value('more') }, 400);
  await people.ask('put', `${path}/secrets/db`, `{"value": "${hidden.word}`, 400);

  const schema = await people.ask<{ readonly id: string }>('post', '/v1/schemas', {
    name: 'login of the shop',
    content: login,
  });
  const config = { key: 'login', schemaId: schema.id, content: content() };
  await people.ask('post', `${path}/configs`, config);
  // Validation reveals that the two values are equal, as docs/guides/secrets.md documents.
  await people.ask(
    'put',
    `${path}/configs/login`,
    { content: content({ list: [reference, reference] }), expectedVersion: 1 },
    422,
  );
  await people.ask('put', `${path}/configs/login`, {
    content: content({ deep: [{ in: reference }] }),
    expectedVersion: 1,
  });
  await put(hidden.value('second'));
  await put(hidden.value('too long for the schema').repeat(10), 422);
  await people.ask('post', `${path}/configs/login/rollback`, { targetVersion: 1, expectedVersion: 3 });

  for (const rule of strict) {
    const judged = { properties: { password: rule }, $defs: { none: false } };
    await people.ask('post', `/v1/schemas/${schema.id}/impact`, { content: judged }, 200);
    await people.ask('put', `/v1/schemas/${schema.id}`, { content: judged, expectedVersion: 1 }, 409);
    await people.ask('post', `${path}/configs/login/validate`, { content: content() }, 200);
  }

  // Error messages truncate long field names.
  const few = { name: 'few words', content: { additionalProperties: { enum: ['a'] } } };
  const { id: schemaId } = await people.ask('post', '/v1/schemas', few);
  const long = { key: 'long', schemaId, content: { ['n'.repeat(300)]: reference } };
  await people.ask('post', `${path}/configs`, long, 422);

  const item = { projectId: shop.id, key: 'mail', operation: 'create', schemaId: schema.id, content: content() };
  await people.ask('post', '/v1/changesets', { title: 'Mail', items: [item], dryRun: true });
  const { id: changeset } = await people.ask('post', '/v1/changesets', { title: 'Mail', items: [item] });
  await people.ask('post', `/v1/changesets/${String(changeset)}/revert`, { dryRun: true });
  const file = await people.ask<{ readonly configs: object; readonly schemas: object }>('get', `${path}/export`);
  await people.ask('get', `${path}/export?format=yaml`);
  const strictFile = { format: 1, schemas: { strict: { properties: { password: { pattern: '^x' } } } } };
  const brought = { ...strictFile, configs: { brought: { schema: 'strict', content: content() } } };
  await people.ask('post', `${path}/import?dryRun=true`, brought);
  await people.ask('post', `${path}/import`, brought, 422);
  await people.ask('post', `${path}/import?onConflict=replace`, file);

  const live = await people.ask<Place & Readonly<Record<string, unknown>>>('post', `${path}/environments`, {
    name: 'live',
  });
  const environment = `/v1/projects/${live.id}`;
  await people.ask('post', `${environment}/promotions`, {}, 422);
  await put(hidden.value('live'), undefined, environment);
  await people.ask('post', `${environment}/promotions`, { dryRun: true });
  await people.ask('post', `${environment}/promotions`, {});
  await approveSome(story, live);
  // Search does not look at secret values either.
  expect(await people.ask('get', `/v1/configs?q=${hidden.word}`)).toMatchObject({ items: [] });
  for (const shownPath of [
    `${path}/configs?include=content`,
    `${path}/configs/login/diff?from=1&to=2`,
    `${path}/secrets`,
  ])
    await people.ask('get', shownPath);
  return live;
}

/**
 * Changes a protected project three ways: with an approval, as an emergency, and by rotating a secret, which needs
 * neither.
 */
async function approveSome({ people, approver, hidden, shown }: Story, { id }: Place): Promise<void> {
  const path = `/v1/projects/${id}`;
  await people.ask('put', `${path}/protection`, { approvals: 1 });
  const content = { note: shown.value('asked'), password: { $secret: 'db' } };
  const item = { projectId: id, key: 'login', operation: 'update', content, expectedVersion: 1 };
  const { id: request } = await people.ask('post', '/v1/requests', { title: 'Log in', items: [item] });
  const { hash } = await people.ask('get', `/v1/requests/${String(request)}`);
  await approver.ask('post', `/v1/requests/${String(request)}/approve`, { hash });
  await people.ask('post', `/v1/requests/${String(request)}/publish`, { hash });
  await people.ask('put', `${path}/secrets/db`, { value: hidden.value('unapproved') });
  const urgent = { content: { ...content, urgent: true }, expectedVersion: 2, emergency: 'Login is down.' };
  await people.ask('put', `${path}/configs/login`, urgent);
}
