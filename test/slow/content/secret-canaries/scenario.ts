import type { Canary } from './canary';
import type { RecordingClient } from './recording-client';

export interface ProjectAccess {
  readonly id: string;
  readonly apiKey: string;
}

export interface Scenario {
  readonly admin: RecordingClient;
  readonly shop: ProjectAccess;
  /** Approves the first user's change requests. */
  readonly approver: RecordingClient;
  /** Appears in secret values, which only services may see. */
  readonly secretCanary: Canary;
  /** Appears next to them in data that everyone can see. */
  readonly publicCanary: Canary;
}

/** Contains the secret in the form of each filter. */
const template = {
  $template: ['', ' | url', ' | json', ' | xml', ' | base64'].map((filter) => `{{secret db${filter}}}`).join('\n'),
};

const loginSchema = {
  type: 'object',
  properties: { password: { type: 'string', maxLength: 500 }, list: { uniqueItems: true } },
};
/** Schemas that every canary value violates. */
const rejectingRules = [
  { pattern: '^$' },
  { enum: ['a'] },
  { const: 'a' },
  { format: 'date' },
  { maxLength: 3 },
  { type: 'integer' },
  { not: {} },
  { minLength: 400 },
  { anyOf: [{ const: 1 }, { pattern: '^x' }] },
  { $ref: '#/$defs/none' },
];

/**
 * Writes secrets in every supported way, and triggers every possible rejection. Returns the environment that it
 * creates.
 */
export async function writeEverywhere(scenario: Scenario): Promise<ProjectAccess> {
  const { admin, shop, secretCanary, publicCanary } = scenario;
  const path = `/v1/projects/${shop.id}`;
  const put = (value: unknown, status?: number, projectPath = path): Promise<unknown> =>
    admin.request('put', `${projectPath}/secrets/db`, { value, keepPrevious: true }, status);
  const reference = { $secret: 'db' };
  const content = (extraFields: object = {}) => ({
    note: publicCanary.value('note'),
    password: reference,
    template,
    ...extraFields,
  });

  await put(secretCanary.value('first'));
  await put([secretCanary.value('list')], 400);
  await put(secretCanary.value('long').repeat(3_000), 400);
  await admin.request('put', `${path}/secrets/db`, { value: secretCanary.value('late'), expectedVersion: 7 }, 409);
  await admin.request(
    'put',
    `${path}/secrets/db`,
    { value: secretCanary.value('x'), more: secretCanary.value('more') },
    400,
  );
  await admin.request('put', `${path}/secrets/db`, `{"value": "${secretCanary.word}`, 400);

  const schema = await admin.request<{ readonly id: string }>('post', '/v1/schemas', {
    name: 'login of the shop',
    content: loginSchema,
  });
  const config = { key: 'login', schemaId: schema.id, content: content() };
  await admin.request('post', `${path}/configs`, config);
  // Validation reveals that the two values are equal, as docs/guides/secrets.md documents.
  await admin.request(
    'put',
    `${path}/configs/login`,
    { content: content({ list: [reference, reference] }), expectedVersion: 1 },
    422,
  );
  await admin.request('put', `${path}/configs/login`, {
    content: content({ deep: [{ in: reference }] }),
    expectedVersion: 1,
  });
  await put(secretCanary.value('second'));
  await put(secretCanary.value('too long for the schema').repeat(10), 422);
  await admin.request('post', `${path}/configs/login/rollback`, { targetVersion: 1, expectedVersion: 3 });

  for (const rule of rejectingRules) {
    const strictSchema = { properties: { password: rule, template: rule }, $defs: { none: false } };
    await admin.request('post', `/v1/schemas/${schema.id}/impact`, { content: strictSchema }, 200);
    await admin.request('put', `/v1/schemas/${schema.id}`, { content: strictSchema, expectedVersion: 1 }, 409);
    await admin.request('post', `${path}/configs/login/validate`, { content: content() }, 200);
  }

  // Error messages truncate long field names.
  const enumSchema = { name: 'few words', content: { additionalProperties: { enum: ['a'] } } };
  const { id: schemaId } = await admin.request('post', '/v1/schemas', enumSchema);
  const long = { key: 'long', schemaId, content: { ['n'.repeat(300)]: reference } };
  await admin.request('post', `${path}/configs`, long, 422);

  const item = { projectId: shop.id, key: 'mail', operation: 'create', schemaId: schema.id, content: content() };
  await admin.request('post', '/v1/changesets', { title: 'Mail', items: [item], dryRun: true });
  const { id: changeset } = await admin.request('post', '/v1/changesets', { title: 'Mail', items: [item] });
  await admin.request('post', `/v1/changesets/${String(changeset)}/revert`, { dryRun: true });
  const file = await admin.request<{ readonly configs: object; readonly schemas: object }>('get', `${path}/export`);
  await admin.request('get', `${path}/export?format=yaml`);
  const strictFile = { format: 1, schemas: { strict: { properties: { password: { pattern: '^x' } } } } };
  const importFile = { ...strictFile, configs: { brought: { schema: 'strict', content: content() } } };
  await admin.request('post', `${path}/import?dryRun=true`, importFile);
  await admin.request('post', `${path}/import`, importFile, 422);
  await admin.request('post', `${path}/import?onConflict=replace`, file);

  const live = await admin.request<ProjectAccess & Readonly<Record<string, unknown>>>('post', `${path}/environments`, {
    name: 'live',
  });
  const environment = `/v1/projects/${live.id}`;
  await admin.request('post', `${environment}/promotions`, {}, 422);
  await put(secretCanary.value('live'), undefined, environment);
  await admin.request('post', `${environment}/promotions`, { dryRun: true });
  await admin.request('post', `${environment}/promotions`, {});
  await changeProtectedProject(scenario, live);
  await requestRotations(scenario, live);
  // Search does not look at secret values either.
  expect(await admin.request('get', `/v1/configs?q=${secretCanary.word}`)).toMatchObject({ items: [] });
  for (const readPath of [
    `${path}/configs?include=content`,
    `${path}/configs/login/diff?from=1&to=2`,
    `${path}/secrets`,
  ])
    await admin.request('get', readPath);
  await admin.request('post', `${path}/secrets/db/undo`, {});
  return live;
}

/**
 * Changes a protected project three ways: with an approval, as an emergency, and by rotating a secret, which needs
 * neither.
 */
async function changeProtectedProject(
  { admin, approver, secretCanary, publicCanary }: Scenario,
  { id }: ProjectAccess,
): Promise<void> {
  const path = `/v1/projects/${id}`;
  await admin.request('put', `${path}/protection`, { approvals: 1, secrets: false });
  const content = { note: publicCanary.value('asked'), password: { $secret: 'db' }, template };
  const item = { projectId: id, key: 'login', operation: 'update', content, expectedVersion: 1 };
  const { id: request } = await admin.request('post', '/v1/requests', { title: 'Log in', items: [item] });
  const { hash } = await admin.request('get', `/v1/requests/${String(request)}`);
  await approver.request('post', `/v1/requests/${String(request)}/approve`, { hash });
  await admin.request('post', `/v1/requests/${String(request)}/publish`, { hash });
  await admin.request('put', `${path}/secrets/db`, { value: secretCanary.value('unapproved') });
  const urgent = { content: { ...content, urgent: true }, expectedVersion: 2, emergency: 'Login is down.' };
  await admin.request('put', `${path}/configs/login`, urgent);
}

/** Publishes one rotation and undoes it, and leaves another one pending. */
async function requestRotations({ admin, approver, secretCanary }: Scenario, { id }: ProjectAccess): Promise<void> {
  const path = `/v1/projects/${id}`;
  const open = (value: string, status?: number) =>
    admin.request('post', `${path}/secrets/db/rotations`, { value, publishOnApproval: true }, status);
  await open(secretCanary.value('too long for the schema').repeat(10), 422);
  const { id: request, hash } = await open(secretCanary.value('approved'));
  await approver.request('post', `/v1/requests/${String(request)}/approve`, { hash });
  await admin.request('post', `${path}/secrets/db/undo`, {});
  const { id: pending } = await open(secretCanary.value('pending'));
  for (const readPath of [`/v1/requests/${String(pending)}`, `${path}/export`, `${path}/secrets`])
    await approver.request('get', readPath);
}
