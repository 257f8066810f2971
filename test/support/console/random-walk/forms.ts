import { type RemoteWorld, type Session, type TestProject, unique } from '../../node/remote-world';
import { cellField, type Field, integerField, overtypedField, selectField, textField } from './fields';
import type { Walker } from './walker';

/** The text of each field, by its name. */
export type Values = Readonly<Record<string, string>>;

/** Something on the server that forms write. */
export interface ServerRecord {
  readonly name: string;
  readonly read: () => Promise<Values>;
  /** Set if forms create it. The walk removes it after checking it, so that it can be created again. */
  readonly remove?: (values: Values) => Promise<unknown>;
  /** Set if the console never shows its values. */
  readonly isSecret?: boolean;
}

export interface Form {
  readonly name: string;
  readonly path: string;
  readonly record: ServerRecord;
  /** Set if only this user can open it. */
  readonly owner?: Session;
  readonly fields: readonly Field[];
  /** Reveals the fields on the form's screen, unless they are visible. */
  readonly reveal?: (walker: Walker) => Promise<unknown>;
  /** Presses its buttons for as long as they are enabled. */
  readonly submit: (walker: Walker) => Promise<unknown>;
  /** Matches the path of the request that saves it. */
  readonly writePath: RegExp;
}

interface Fixture {
  readonly world: RemoteWorld;
  readonly project: TestProject;
  readonly schemas: readonly { readonly id: string; readonly name: string }[];
  readonly users: readonly Session[];
}

const jsonSchema = {
  type: 'object',
  properties: { port: { type: 'integer' }, host: { type: 'string' } },
  required: ['port', 'host'],
};
const initialContent = { port: 1, host: 'a' };
const [port, host] = [integerField('port'), textField('host')];

const toValues = (values: Readonly<Record<string, string | number | null | undefined>>): Values =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, String(value ?? '')]));

const revealDialog = (button: string) => async (walker: Walker) =>
  (await walker.page.getByRole('dialog').isVisible()) || (await walker.press(button));

/** Creates a project, and returns the forms that these system administrators walk through. */
export async function createForms(world: RemoteWorld, users: readonly Session[]): Promise<readonly Form[]> {
  const schemas = [await world.aSchema(jsonSchema), await world.aSchema(jsonSchema, unique('other'))];
  const fixture = { world, project: await world.aProject(), schemas, users };
  const forms = [...(await createConfigForms(fixture)), newConfigForm(fixture), projectForm(fixture)];
  for (const user of users) forms.push(await createRequestForm(fixture, user));
  forms.push(await createWebhookForm(fixture), await createSecretForm(fixture), await createTeamForm(fixture));
  return forms;
}

async function get({ world }: Fixture, path: string) {
  return (await world.asAdmin('get', `/v1${path}`).expect(200)).body;
}

async function post({ world }: Fixture, path: string, body: object) {
  return (await world.asAdmin('post', `/v1${path}`).send(body).expect(201)).body;
}

const createConfig = (fixture: Fixture, key: string): Promise<unknown> =>
  post(fixture, `/projects/${fixture.project.id}/configs`, {
    key,
    schemaId: fixture.schemas[0]?.id,
    content: initialContent,
  });

/** The editor and the value table edit one config, and share its draft. */
async function createConfigForms(fixture: Fixture): Promise<readonly Form[]> {
  const tablePath = `/projects/${fixture.project.id}/configs`;
  const path = `${tablePath}/checkout`;
  await createConfig(fixture, 'checkout');
  const record = { name: 'config', read: async () => toValues((await get(fixture, path)).content) };
  return [
    {
      name: 'config editor',
      path,
      record,
      fields: [port, host],
      submit: async (walker) => (await walker.press('Review')) && walker.press('Publish'),
      writePath: /\/configs\/checkout$/,
    },
    {
      name: 'value table',
      path: tablePath,
      record,
      fields: [port, host].map((field) => cellField(field, `checkout › ${field.name} in base`)),
      submit: async (walker) => (await walker.press('Review drafts')) && walker.press(/^Publish/),
      writePath: /\/changesets$/,
    },
  ];
}

function newConfigForm(fixture: Fixture): Form {
  const { world, project, schemas } = fixture;
  const configsPath = `/projects/${project.id}/configs`;
  const schemaNames = schemas.map(({ name }) => name);
  const schema = selectField('schema', 'Schema', schemaNames);
  const record: ServerRecord = {
    name: 'new config',
    async read() {
      const { items } = (await get(fixture, configsPath)) as { items: readonly { key: string }[] };
      const key = items.find((config) => /^\d+$/.test(config.key))?.key;
      if (key === undefined) return {};
      const { content, schemaId } = await get(fixture, `${configsPath}/${key}`);
      const schemaName = schemas.find(({ id }) => id === schemaId)?.name;
      return toValues({ key, schema: schemaName, port: content.port, host: content.host });
    },
    remove: ({ key }) => world.asAdmin('delete', `/v1${configsPath}/${key}?expectedVersion=1`).expect(204),
  };
  return {
    name: 'Create config',
    path: `/projects/${project.id}/new-config`,
    record,
    fields: [textField('key', 'Key'), schema, port, host],
    reveal: async (walker) => (await schema.read(walker.page)) || schema.type(walker, schemaNames[0] ?? ''),
    submit: (walker) => walker.press('Create config'),
    writePath: /\/configs$/,
  };
}

function projectForm(fixture: Fixture): Form {
  const path = `/projects/${fixture.project.id}`;
  const read = async (): Promise<Values> => {
    const { name, description } = await get(fixture, path);
    return toValues({ name, description });
  };
  return {
    name: 'project settings',
    path: `${path}/settings`,
    record: { name: 'project', read },
    fields: [textField('name', 'Name'), textField('description', 'Description')],
    submit: (walker) => walker.press('Save'),
    writePath: /\/projects\/[^/]+$/,
  };
}

async function createRequestForm(fixture: Fixture, owner: Session): Promise<Form> {
  const key = unique('scheduled');
  await createConfig(fixture, key);
  const content = { ...initialContent, port: 2 };
  const items = [{ projectId: fixture.project.id, key, operation: 'update', expectedVersion: 1, content }];
  const request = { title: 'Later', items, publishAt: '2999-01-31T09:00:00Z' };
  const { id } = (await fixture.world.as(owner, 'post', '/v1/requests').send(request).expect(201)).body;
  const read = async (): Promise<Values> => {
    const current = await get(fixture, `/requests/${id}`);
    return toValues({ title: current.title, ...current.items[0].content });
  };
  return {
    name: 'change request',
    path: `/requests/${id}`,
    record: { name: `change request for ${key}`, read },
    owner,
    fields: [textField('title', 'Title'), port, host],
    reveal: (walker) => walker.press('Edit'),
    submit: (walker) => walker.press('Save'),
    writePath: /\/requests\/[^/]+$/,
  };
}

async function createWebhookForm(fixture: Fixture): Promise<Form> {
  const webhooksPath = `/projects/${fixture.project.id}/webhooks`;
  // The walk starts no rollout, so nothing is delivered.
  const { id } = await post(fixture, webhooksPath, { url: `${fixture.world.url}/hook`, events: ['rollout.halted'] });
  const path = `${webhooksPath}/${id}`;
  const read = async (): Promise<Values> => toValues({ description: (await get(fixture, path)).description });
  return {
    name: 'webhook',
    path,
    record: { name: 'webhook', read },
    fields: [textField('description', 'Description')],
    reveal: revealDialog('Edit'),
    submit: (walker) => walker.press('Save'),
    writePath: /\/webhooks\/[^/]+$/,
  };
}

async function createSecretForm(fixture: Fixture): Promise<Form> {
  const { world, project } = fixture;
  const path = `/projects/${project.id}/secrets`;
  await world.asAdmin('put', `/v1${path}/db`).send({ value: 'first' }).expect(200);
  await world.aConfig(project, await world.aSchema({}), 'login', { value: { $secret: 'db' } });
  const readAsService = async (): Promise<Values> =>
    (await world.http('get', `/v1/read/${project.apiKey}/login`).expect(200)).body.content;
  return {
    name: 'secret rotation',
    path,
    record: { name: 'secret', read: readAsService, isSecret: true },
    fields: [textField('value', 'Value')],
    reveal: revealDialog('Rotate: db'),
    submit: (walker) => walker.press('Rotate secret'),
    writePath: /\/secrets\/db$/,
  };
}

async function createTeamForm(fixture: Fixture): Promise<Form> {
  const { world, users } = fixture;
  const path = `/teams/${(await post(fixture, '/teams', { name: unique('team') })).id}`;
  const record: ServerRecord = {
    name: 'team member',
    async read() {
      const { members } = (await get(fixture, path)) as { members: readonly { email: string }[] };
      return members.length === 0 ? {} : toValues({ member: members.map(({ email }) => email).join() });
    },
    remove({ member }) {
      const userId = users.find(({ email }) => email === member)?.userId;
      return world.asAdmin('delete', `/v1${path}/members/${userId}`).expect(204);
    },
  };
  const emails = users.map(({ email }) => email);
  return {
    name: 'team',
    path,
    record,
    fields: [overtypedField('member', 'Add a member', emails)],
    submit: (walker) => walker.press('Add'),
    writePath: /\/members\/[^/]+$/,
  };
}
