import type { Locator, Page } from 'playwright-core';
import type { Session, TestProject, World } from '../node/world';
import { longStages } from '../safety/rollouts';
import { unique } from '../node/remote-world';
import { type ConsoleUser, field } from './console-page';

/** A project with the config `app`, whose version 2 is `{ port: 2, host }`, and a colleague who works on it. */
export class Scene {
  readonly page: Page;
  readonly dialog: Locator;
  readonly host = `${unique('db')}.internal`;
  readonly projectPath: string;
  readonly configPath: string;
  readonly secretPath: string;

  constructor(
    readonly world: World,
    readonly user: ConsoleUser,
    readonly colleague: Session,
    readonly project: TestProject,
    /** Waits until the page has no running request. */
    private readonly settle: () => Promise<unknown>,
  ) {
    this.page = user.page;
    this.dialog = this.page.getByRole('dialog').last();
    this.projectPath = `/projects/${project.id}`;
    this.configPath = `${this.projectPath}/configs/app`;
    this.secretPath = `${this.projectPath}/secrets/db`;
  }

  /** Calls the API as the colleague. */
  async call(method: 'get' | 'put' | 'post' | 'patch' | 'delete', path: string, body?: object) {
    const response = await this.world.as(this.colleague, method, `/v1${path}`).send(body);
    if (!response.ok) throw new Error(`${method} ${path}: ${response.text}`);
    return response.body;
  }

  async setPort(port: number, path = this.configPath): Promise<void> {
    const { version } = await this.call('get', path);
    await this.call('put', path, { content: { port, host: this.host }, expectedVersion: version });
  }

  button = (name: string | RegExp, scope: Page | Locator = this.page): Locator =>
    scope.getByRole('button', { name, exact: true });

  /** Opens a screen, and presses the buttons one after another. */
  async open(path: string, ...buttons: readonly (string | RegExp)[]): Promise<void> {
    await this.user.navigate(path);
    for (const name of buttons) {
      await this.button(name).waitFor();
      // A response can move the button between the press and the release, which loses the click.
      await this.settle();
      await this.button(name).click();
    }
  }

  async type(label: string, text = 'mine'): Promise<TypedInput> {
    const input = this.page.getByLabel(label).and(this.page.locator('input, textarea')).first();
    await input.fill(text);
    return { input, text };
  }
}

interface TypedInput {
  readonly input: Locator;
  readonly text: string;
}

/** A form that the user has filled in, but not submitted. */
export interface OpenForm {
  readonly submit: Locator;
  readonly typed?: TypedInput;
  /** The API path of the record that the colleague changes. */
  readonly record: string;
  readonly changeElsewhere: () => Promise<unknown>;
  /** The expected notice, if it is not that of `ChangedElsewhere`. */
  readonly notice?: RegExp;
}

export interface StaleForm {
  readonly name: string;
  /** The ID of the operation that the server must reject. A record without a version has none. */
  readonly operation?: string;
  readonly open: (scene: Scene) => Promise<OpenForm>;
}

const previewNotice = /changed after you opened this preview/;

const onConfig = (scene: Scene, submit: string | RegExp, path = scene.configPath) => ({
  submit: scene.button(submit, scene.dialog),
  record: path,
  changeElsewhere: () => scene.setPort(99, path),
});

async function reviewDraft(scene: Scene): Promise<TypedInput> {
  await scene.open(scene.configPath);
  await field(scene.page, 'port').fill('3');
  await scene.button('Review').click();
  return scene.type('Reason');
}

async function aPromotion(scene: Scene, choice: string | RegExp): Promise<OpenForm> {
  const { id } = await scene.call('post', `${scene.projectPath}/environments`, { name: 'staging' });
  await scene.call('post', `/projects/${id}/promotions`, {});
  await scene.setPort(3);
  await scene.open(scene.configPath, /^Promote/);
  await scene.dialog.getByRole('checkbox', { name: choice }).check();
  const form = onConfig(scene, 'Promote to staging', `/projects/${id}/configs/app`);
  return { ...form, typed: await scene.type('Reason'), notice: previewNotice };
}

const configForms: readonly StaleForm[] = [
  {
    name: 'Publish a draft',
    operation: 'updateConfig',
    open: async (scene) => ({
      ...onConfig(scene, 'Publish'),
      typed: await reviewDraft(scene),
      notice: /newer version/,
    }),
  },
  {
    name: 'Request approval of a draft',
    operation: 'openRequest',
    async open(scene) {
      await scene.call('put', `${scene.projectPath}/protection`, { approvals: 1 });
      const content = { port: 99, host: scene.host };
      return {
        ...onConfig(scene, 'Request approval'),
        typed: await reviewDraft(scene),
        changeElsewhere: () => scene.call('put', scene.configPath, { content, expectedVersion: 2, emergency: 'Down' }),
        notice: /newer version/,
      };
    },
  },
  {
    name: 'Change schema',
    operation: 'updateConfig',
    async open(scene) {
      const { name } = await scene.world.aSchema({});
      await scene.open(scene.configPath, 'Change schema');
      await scene.dialog.getByRole('combobox').fill(name);
      await scene.page.getByRole('option', { name }).click();
      return { ...onConfig(scene, 'Publish'), typed: await scene.type('Reason') };
    },
  },
  {
    name: 'Roll back',
    operation: 'rollbackConfig',
    async open(scene) {
      await scene.open(`${scene.configPath}?tab=history`, 'Roll back to version 1');
      return { ...onConfig(scene, 'Roll back'), typed: await scene.type('Reason') };
    },
  },
  {
    name: 'Delete a config',
    operation: 'deleteConfig',
    async open(scene) {
      await scene.open(scene.configPath, 'Delete');
      return onConfig(scene, 'Delete');
    },
  },
  {
    name: 'Undo a change',
    operation: 'createChangeset',
    async open(scene) {
      const { id, hash } = await aRequest(scene);
      await scene.call('post', `/requests/${id}/publish`, { hash });
      await scene.open(`/requests/${id}`, 'Undo');
      // The undo is planned again, and the changed value is no longer part of it.
      return { ...onConfig(scene, 'Undo'), notice: /was changed later/ };
    },
  },
  {
    name: 'Replace',
    operation: 'createChangeset',
    async open(scene) {
      await scene.open(`/search?q=${scene.host}`, /^Replace/);
      const typed = await scene.type('Replace with');
      await scene.button('Preview changes').click();
      await scene.dialog.getByRole('checkbox', { name: /app/ }).check();
      return { ...onConfig(scene, 'Replace in 1 config'), typed, notice: previewNotice };
    },
  },
  {
    name: 'Import',
    operation: 'importConfigs',
    async open(scene) {
      await scene.open(`${scene.projectPath}/configs`, 'More actions');
      await scene.page.getByRole('menuitem', { name: /^Import/ }).click();
      const file = { name: 'app.json', mimeType: 'application/json', buffer: Buffer.from('{"port": 3}') };
      await scene.dialog.locator('input[type=file]').setInputFiles(file);
      await scene.button('Preview').click();
      return { ...onConfig(scene, /^Import/), typed: await scene.type('Reason'), notice: previewNotice };
    },
  },
  { name: 'Promote a config', operation: 'promote', open: (scene) => aPromotion(scene, 'Whole config') },
  { name: 'Promote a field', operation: 'createChangeset', open: (scene) => aPromotion(scene, /^port/) },
];

async function openSchema(scene: Scene, ...buttons: readonly string[]) {
  const { id } = await scene.world.aSchema({ type: 'object' });
  const record = `/schemas/${id}`;
  await scene.open(`${record}?tab=json`, ...buttons);
  const changeElsewhere = () => scene.call('put', record, { content: { title: 'theirs' }, expectedVersion: 1 });
  return { record, changeElsewhere };
}

const schemaForms: readonly StaleForm[] = [
  {
    name: 'Edit a schema',
    operation: 'updateSchema',
    async open(scene) {
      const form = await openSchema(scene);
      await scene.page.getByRole('textbox', { name: /^Schema / }).fill('{"title": "mine"}');
      const typed = await scene.type('Reason');
      return { ...form, typed, submit: scene.button('Publish'), notice: /Version 2 was published/ };
    },
  },
  {
    name: 'Change the owner of a schema',
    operation: 'updateSchema',
    async open(scene) {
      const form = await openSchema(scene, 'Change owner');
      await scene.dialog.getByRole('combobox').fill(scene.project.name);
      await scene.page.getByRole('option', { name: scene.project.name }).click();
      return { ...form, submit: scene.button('Save') };
    },
  },
  {
    name: 'Delete a schema',
    operation: 'deleteSchema',
    open: async (scene) => ({ ...(await openSchema(scene, 'Delete')), submit: scene.button('Delete', scene.dialog) }),
  },
];

async function openSecret(scene: Scene, path: string, button: string, submit: string, fields = {}) {
  await scene.open(path, button);
  return {
    submit: scene.button(submit, scene.dialog),
    record: `${scene.projectPath}/secrets`,
    changeElsewhere: () => scene.call('put', scene.secretPath, { value: 'theirs', ...fields }),
    ...(button.startsWith('Rotate') && { typed: await scene.type('Value') }),
  };
}

const secretForms: readonly StaleForm[] = [
  {
    name: 'Rotate a secret',
    operation: 'putSecret',
    open: (scene) => openSecret(scene, `${scene.projectPath}/secrets`, 'Rotate: db', 'Rotate secret'),
  },
  {
    name: 'Rotate a secret in the form of a config',
    operation: 'putSecret',
    async open(scene) {
      await scene.world.aConfig(scene.project, await scene.world.aSchema({}), 'login', { password: { $secret: 'db' } });
      return openSecret(scene, `${scene.projectPath}/configs/login`, 'Rotate: db', 'Rotate secret');
    },
  },
  {
    name: 'Request a rotation',
    operation: 'createRotation',
    async open(scene) {
      await scene.call('put', `${scene.projectPath}/protection`, { approvals: 1 });
      return openSecret(scene, `${scene.projectPath}/secrets`, 'Rotate: db', 'Request approval', { emergency: 'Leak' });
    },
  },
  {
    name: 'Undo a rotation',
    operation: 'undoSecret',
    async open(scene) {
      await scene.call('put', scene.secretPath, { value: 'second' });
      return openSecret(scene, `${scene.projectPath}/secrets`, 'Undo the rotation of db', 'Undo');
    },
  },
  {
    name: 'Delete a secret',
    operation: 'deleteSecret',
    open: (scene) => openSecret(scene, `${scene.projectPath}/secrets`, 'Delete db', 'Delete'),
  },
];

function requestBody(scene: Scene, expectedVersion = 2) {
  const item = { projectId: scene.project.id, key: 'app', operation: 'update', expectedVersion };
  return { title: 'Change the port', items: [{ ...item, content: { port: 3, host: scene.host } }] };
}

const aRequest = (scene: Scene, fields = {}) => scene.call('post', '/requests', { ...requestBody(scene), ...fields });

/** Opens the page of a change request, which the colleague then edits. */
async function openRequest(scene: Scene, id: string, submit: string, button?: string): Promise<OpenForm> {
  const record = `/requests/${id}`;
  await scene.open(record, ...(button === undefined ? [] : [button]));
  const changeElsewhere = async (): Promise<void> => {
    const { hash, stages } = await scene.call('get', record);
    const { version } = await scene.call('get', scene.configPath);
    await scene.call('put', record, { ...requestBody(scene, version), title: 'Theirs', stages, hash });
  };
  return { record, changeElsewhere, submit: scene.button(submit, submit === button ? scene.dialog : scene.page) };
}

async function aRequestToReview(scene: Scene): Promise<string> {
  await scene.call('put', `${scene.projectPath}/protection`, { approvals: 1 });
  return (await aRequest(scene)).id;
}

const aJointRequest = async (scene: Scene): Promise<string> =>
  (await aRequest(scene, { authors: [scene.world.admin.email] })).id;

const requestForms: readonly StaleForm[] = [
  {
    name: 'Edit a change request',
    operation: 'editRequest',
    open: async (scene) => ({
      ...(await openRequest(scene, await aJointRequest(scene), 'Save', 'Edit')),
      typed: await scene.type('Title'),
    }),
  },
  {
    name: 'Approve',
    operation: 'approveRequest',
    open: async (scene) => openRequest(scene, await aRequestToReview(scene), 'Approve'),
  },
  {
    name: 'Reject',
    operation: 'rejectRequest',
    open: async (scene) => ({
      ...(await openRequest(scene, await aRequestToReview(scene), 'Reject', 'Reject')),
      typed: await scene.type('Reason'),
    }),
  },
  {
    name: 'Withdraw',
    operation: 'withdrawRequest',
    open: async (scene) => openRequest(scene, await aJointRequest(scene), 'Withdraw', 'Withdraw'),
  },
  {
    name: 'Publish a change request',
    operation: 'publishRequest',
    open: async (scene) => openRequest(scene, await aJointRequest(scene), 'Publish'),
  },
  {
    name: 'Start a rollout',
    operation: 'startRollout',
    open: async (scene) => openRequest(scene, (await aRequest(scene, { stages: longStages })).id, 'Start rollout'),
  },
  {
    name: 'Update to latest',
    operation: 'updateRequest',
    async open(scene) {
      const id = await aJointRequest(scene);
      await scene.call('put', scene.configPath, { content: { port: 2, host: 'other' }, expectedVersion: 2 });
      return openRequest(scene, id, 'Update to latest');
    },
  },
  {
    name: 'Reopen',
    operation: 'reopenRequest',
    async open(scene) {
      const author = await scene.world.aMember(scene.project, 'editor');
      const body = { ...requestBody(scene), authors: [scene.colleague.email] };
      const opened = await scene.world.as(author, 'post', '/v1/requests').send(body).expect(201);
      await scene.call('delete', `${scene.projectPath}/roles/${author.userId}`);
      return openRequest(scene, opened.body.id, 'Reopen as mine');
    },
  },
  {
    name: 'Extend a temporary change',
    operation: 'openRequest',
    async open(scene) {
      const patch = ['/port', '/host'].map((path) => ({ op: 'replace', path, value: path === '/port' ? 3 : 'new' }));
      const items = [{ projectId: scene.project.id, key: 'app', operation: 'patch', patch }];
      const { id } = await aRequest(scene, { items, until: new Date(Date.now() + 86_400_000) });
      await scene.open(`/requests/${id}`, 'Extend');
      await scene.dialog.getByRole('group', { name: 'End presets' }).getByRole('button').first().click();
      const changeElsewhere = () =>
        scene.call('put', scene.configPath, { content: { port: 99, host: 'new' }, expectedVersion: 3 });
      return {
        ...onConfig(scene, 'Extend'),
        changeElsewhere,
        typed: await scene.type('Reason'),
        notice: previewNotice,
      };
    },
  },
];

const onRecord = (scene: Scene, method: 'put' | 'patch', record: string, body: object, submit: string) => ({
  record,
  changeElsewhere: () => scene.call(method, record, body),
  submit: scene.button(submit),
});

const formsWithoutVersion: readonly StaleForm[] = [
  {
    name: 'Describe a project',
    async open(scene) {
      await scene.open(`${scene.projectPath}/settings`);
      const typed = await scene.type('Description');
      return { ...onRecord(scene, 'patch', scene.projectPath, { description: 'theirs' }, 'Save'), typed };
    },
  },
  {
    name: 'Edit a webhook',
    async open(scene) {
      // No event of this type occurs, so nothing is sent.
      const webhook = { url: scene.world.url.replace('http:', 'https:'), events: ['rollout.halted'] };
      const { id } = await scene.call('post', `${scene.projectPath}/webhooks`, webhook);
      const record = `${scene.projectPath}/webhooks/${id}`;
      await scene.open(record, 'Edit');
      const typed = await scene.type('Description');
      return { ...onRecord(scene, 'patch', record, { description: 'theirs' }, 'Save'), typed };
    },
  },
  {
    name: 'Change protection',
    async open(scene) {
      const record = `${scene.projectPath}/protection`;
      await scene.call('put', record, { approvals: 1 });
      await scene.open(record);
      const typed = await scene.type('Undo window (hours)', '1');
      return { ...onRecord(scene, 'put', record, { approvals: 1, undoHours: 2 }, 'Save'), typed };
    },
  },
  {
    name: 'Change safeguards',
    async open(scene) {
      await scene.open(`${scene.projectPath}/protection`);
      await scene.page.getByRole('checkbox', { name: /^Require rollouts/ }).check();
      const stages = [{ percent: 100, seconds: 60 }];
      return onRecord(scene, 'put', `${scene.projectPath}/safeguards`, { stages }, 'Update safeguards');
    },
  },
  {
    name: 'Turn off retention',
    async open(scene) {
      const record = `${scene.projectPath}/retention`;
      await scene.call('put', record, { versions: 100, days: 30 });
      await scene.open(record);
      await scene.page.getByRole('checkbox', { name: /^Prune old versions/ }).uncheck();
      return onRecord(scene, 'put', record, { versions: 50, days: 30 }, 'Update retention');
    },
  },
  {
    name: 'Edit a user',
    async open(scene) {
      const { email, userId } = scene.colleague;
      await scene.open(`/users?q=${email}`, `Edit ${email}`);
      const typed = await scene.type('Name');
      return { ...onRecord(scene, 'patch', `/users/${userId}`, { name: unique('theirs') }, 'Save'), typed };
    },
  },
  {
    name: 'Grant a higher role',
    async open(scene) {
      const { email, userId } = scene.colleague;
      await scene.call('post', `${scene.projectPath}/roles`, { userId, role: 'viewer' });
      await scene.open(`${scene.projectPath}/members`, new RegExp(`^Role of ${email}`));
      await scene.page.getByRole('menuitemradio', { name: /^editor/ }).click();
      const form = onRecord(
        scene,
        'patch',
        `${scene.projectPath}/roles/${userId}`,
        { role: 'admin' },
        'Grant the editor role',
      );
      return { ...form, record: `${scene.projectPath}/roles`, notice: /changed to admin elsewhere/ };
    },
  },
];

export const staleForms = [...configForms, ...schemaForms, ...secretForms, ...requestForms, ...formsWithoutVersion];
