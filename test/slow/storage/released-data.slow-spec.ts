import { dirname, join } from 'node:path';
import { Webhook } from 'standardwebhooks';
import { logInAs } from '../../released/recorded-users';
import { Release, variablesAt } from '../../released/release';
import { newestRelease, releaseNames } from '../../released/release-names';
import { restoreOwnBackup } from '../../released/scenario';
import { expectStoredDataServed } from '../../released/stored-data';
import type { ApiClient } from '../../support/http/api-client';
import { sampleUnlessNightly } from '../../support/runner/cases';
import { eventually } from '../../support/common/eventually';
import { providerClient } from '../../support/access/identity-provider';
import { NodeProcess } from '../../support/node/node-process';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { SharedReplicas } from '../../support/node/shared-replicas';
import { SigningProvider } from '../../support/access/signing-provider';
import { WebhookReceiver } from '../../support/delivery/webhook-receiver';

// Replaying thousands of requests takes minutes on a busy machine.
jest.setTimeout(600_000);

/** CI only opens the data directories of the other releases, and replays a sample of their requests. */
const fullyTestedReleases = sampleUnlessNightly(releaseNames, (name, index) => index === 0 || name === newestRelease);

// Starting a node is expensive, so the tests of each block share one, and run in order.
describe.each(releaseNames)('release %s', (name) => {
  const release = new Release(name);
  const isFullyTested = fullyTestedReleases.includes(name);
  const { pendingChanges, pendingRotation, sso, webhooks } = release;
  const directory = temporaryDirectory();
  afterAll(() => directory.remove());
  const dueAt = pendingChanges
    .map((change) => change.dueAt)
    .sort()
    .at(-1);

  let node: NodeProcess;
  let admin: ApiClient;
  async function start(created: Promise<NodeProcess>): Promise<void> {
    node = await created;
    await node.start();
    admin = await logInAs(node.url, 'admin');
  }
  function openDataDirectory(copy: string, variables: Readonly<Record<string, string>>): Promise<void> {
    const dataDir = join(directory.path, copy);
    release.unpackTo(dataDir);
    // The stored webhook addresses stay blocked, so that nothing is sent to whatever now uses their ports.
    return start(NodeProcess.on(dataDir, { ...variables, WEBHOOK_ALLOWED_HOSTS: 'localhost' }));
  }
  function itKeepsWorking(): void {
    if (webhooks.length > 0)
      it('signs webhooks with the secrets that the receiver already has', () => expectWebhookSigned(release, admin));
    if (pendingRotation)
      it('publishes an approved rotation with its stored value', async () => {
        const { requestId, hash, readPath, value } = pendingRotation;
        await admin.call('POST', `/v1/requests/${requestId}/publish`, { hash });
        expect(await admin.call('GET', readPath)).toMatchObject({ content: value });
      });
    it('can be pruned', () => expectPrunable(admin));
  }

  function itEnforcesItsRules(): void {
    if (protectionsOf(release).length > 0)
      it('requires approval for configs, and for secrets only where it did', () => expectProtected(release, admin));
    if (safeguardedProjectsOf(release).length > 0)
      it('requires the stages of its safeguards', () => expectStagesRequired(release, admin));
  }

  describe('its data directory', () => {
    beforeAll(() => openDataDirectory('data', release.variables));
    afterAll(() => node.kill());

    it("loads completely, and clients' ETags and indexes stay valid", () => {
      const exchanges = release.answers.filter((_exchange, index) => isFullyTested || index % 7 === 0);
      return expectStoredDataServed(release, node.url, exchanges);
    });
    itEnforcesItsRules();
    if (dueAt === undefined) itKeepsWorking();
  });

  if (!isFullyTested) return;

  describe('its backup', () => {
    beforeAll(() => start(NodeProcess.onTestServer(join(directory.path, 'restored'), release.variables)));
    afterAll(() => node.kill());

    it('restores completely into a node whose log index is already far higher', async () => {
      await restoreOwnBackup(admin);
      await release.restoreInto(node.url);
      admin = await logInAs(node.url, 'admin');
      // The restore compares the state hash, and the tests of the data directory replay every request.
      const exchanges = sampleUnlessNightly(release.exchangesAfterRestore, (_exchange, index) => index % 7 === 0);
      expect(await release.changedResponses(node.url, exchanges)).toEqual({});
      for (const { requestId } of release.activeRollouts)
        expect(await admin.call('GET', `/v1/rollouts/${requestId}`)).toMatchObject({ state: 'halted' });
    });
    itEnforcesItsRules();
    it('can be pruned', () => expectPrunable(admin));
  });

  if (dueAt === undefined || !sso) return;
  const laterVariables = variablesAt(dueAt, release.secretsKeys);

  describe('its data directory, once its pending changes are due', () => {
    const presented: string[] = [];
    let provider: SigningProvider;
    beforeAll(async () => {
      provider = await SigningProvider.start();
      provider.userinfo = { sub: 'developer', groups: ['developers'] };
      provider.tokens = (form) => {
        const token = form.get('refresh_token') ?? '';
        presented.push(token);
        return sso.refreshTokens.includes(token)
          ? { body: { access_token: 'access', token_type: 'Bearer' } }
          : { status: 400, body: { error: 'invalid_grant' } };
      };
      await openDataDirectory('later', {
        ...laterVariables,
        OIDC_ISSUER: provider.issuer,
        OIDC_CLIENT_ID: providerClient.id,
        OIDC_CLIENT_SECRET: providerClient.secret,
        PUBLIC_URL: 'https://config.example.com',
      });
    });
    afterAll(() => Promise.all([node.kill(), provider.close()]));

    it('publishes and expires them', () => expectChangesMade(release, admin));
    itKeepsWorking();

    it('checks SSO users with their stored refresh tokens, and only the removed user has no access', async () => {
      const { developer, leaver } = sso.apiTokens;
      const me = (token: string) => admin.send('GET', '/v1/auth/me', undefined, { authorization: `Bearer ${token}` });
      // The linked user never signed in after linking, and has no refresh token.
      await eventually('the developer and the operator are checked', (seen) => seen(presented.length) >= 2);
      await eventually('the leaver is suspended', async (seen) => seen((await me(leaver)).status) === 401);
      expect(sso.refreshTokens).toEqual(expect.arrayContaining(presented));
      expect((await me(leaver)).body['detail']).toContain('suspended');
      expect((await me(developer)).status).toBe(200);
    });
  });

  it('publishes and expires its pending changes after a restore into a shared database', async () => {
    const replicas = await SharedReplicas.start(1, laterVariables);
    try {
      const url = replicas.nodes[0]?.url ?? '';
      await release.restoreInto(url);
      await expectChangesMade(release, await logInAs(url, 'admin'));
    } finally {
      await replicas.close();
    }
  });
});

/** Returns the path of each project with the release's response for this setting. */
function recordedSettings<Setting>({ answers }: Release, name: string): readonly (Setting & { project: string })[] {
  return answers
    .filter(({ as, path, status }) => as === 'admin' && status === 200 && path.endsWith(`/${name}`))
    .map(({ path, text }) => ({ ...(JSON.parse(text) as Setting), project: dirname(path) }));
}

function protectionsOf(release: Release) {
  const protections = recordedSettings<{ approvals: number; secrets?: boolean }>(release, 'protection');
  return protections.filter(({ approvals }) => approvals > 0);
}

function safeguardedProjectsOf(release: Release): readonly string[] {
  const safeguards = recordedSettings<{ stages: unknown }>(release, 'safeguards');
  return safeguards.flatMap(({ project, stages }) => (stages ? project : []));
}

/** A new protection covers secrets by default, but a stored one must keep its meaning. */
async function expectProtected(release: Release, admin: ApiClient): Promise<void> {
  const { id: schemaId } = await admin.call('POST', '/v1/schemas', { name: 'unreviewed', content: {} });
  const outcomeOf = async (method: string, path: string, fields: object): Promise<unknown> => {
    const { status, body } = await admin.send(method, path, fields);
    return status < 300 ? 'written' : body['code'];
  };
  for (const { project, secrets = false } of protectionsOf(release)) {
    const config = await outcomeOf('POST', `${project}/configs`, { key: 'unreviewed', schemaId, content: 1 });
    await admin.call('PUT', `${project}/secrets/unreviewed`, { value: 'first' });
    const secret = await outcomeOf('PUT', `${project}/secrets/unreviewed`, { value: 'rotated' });
    expect({ project, config, secret }).toEqual({
      project,
      config: 'approval-required',
      secret: secrets ? 'approval-required' : 'written',
    });
  }
}

async function expectStagesRequired(release: Release, admin: ApiClient): Promise<void> {
  const { id: schemaId } = await admin.call('POST', '/v1/schemas', { name: 'unstaged', content: {} });
  for (const project of safeguardedProjectsOf(release)) {
    await admin.call('POST', `${project}/configs`, { key: 'stages-test', schemaId, content: 1, emergency: 'A test' });
    const { body } = await admin.send('PUT', `${project}/configs/stages-test`, { content: 2, expectedVersion: 1 });
    expect({ project, code: body['code'] }).toEqual({ project, code: 'stages-required' });
  }
}

async function expectChangesMade({ pendingChanges }: Release, admin: ApiClient): Promise<void> {
  for (const { requestId, projectId, key, state, content } of pendingChanges) {
    await eventually(
      `the change request for ${key} is ${state}`,
      async (seen) => seen(await admin.call('GET', `/v1/requests/${requestId}`))['state'] === state,
    );
    expect((await admin.call('GET', `/v1/projects/${projectId}/configs/${key}`))['content']).toEqual(content);
  }
}

async function expectWebhookSigned({ webhooks: [webhook] }: Release, admin: ApiClient): Promise<void> {
  const receiver = await WebhookReceiver.start();
  try {
    const path = `/v1/projects/${webhook?.projectId}/webhooks/${webhook?.id}`;
    await admin.call('PATCH', path, { url: receiver.url.replace('127.0.0.1', 'localhost') });
    await admin.call('POST', `${path}/test`);
    const { id, headers, body } = await receiver.waitFor('the test', ({ event }) => event.type === 'webhook.test');
    // The library cannot verify the message, because it rejects old timestamps and the node's clock is in the past.
    const signedAt = new Date(Number(headers['webhook-timestamp']) * 1000);
    const signatures = webhook?.secrets.map((secret) => new Webhook(secret).sign(id, signedAt, body)) ?? [];
    expect(signatures).toHaveLength(2);
    expect(String(headers['webhook-signature']).split(' ')).toEqual(expect.arrayContaining(signatures));
  } finally {
    await receiver.stop();
  }
}

async function expectPrunable(admin: ApiClient): Promise<void> {
  const list = async <Item>(path: string) => (await admin.call<{ items: readonly Item[] }>('GET', path)).items;
  const projects = (await list<{ id: string }>('/v1/projects?limit=200')).map(({ id }) => `/v1/projects/${id}`);
  const configs: string[] = [];
  for (const project of projects)
    for (const { key, version } of await list<{ key: string; version: number }>(`${project}/configs?limit=200`))
      if (version > 1) configs.push(`${project}/configs/${key}`);
  const web = configs.find((path) => path.endsWith('/web')) ?? '';
  const before = await admin.call('GET', web);
  await admin.call('GET', `${web}/revisions/1`);

  // The first attempts may come before the cluster version is raised.
  for (const project of projects)
    await eventually(
      async () => (await admin.send('PUT', `${project}/retention`, { versions: 1, days: 0 })).status === 200,
    );
  await eventually('version 1 is pruned', async () => (await admin.send('GET', `${web}/revisions/1`)).status === 410);

  expect(await admin.call('GET', web)).toEqual(before);
  for (const config of configs)
    expect((await list(`${config}/revisions?changes=true`))[0]).not.toHaveProperty('contentRemoved');
  for (const { id } of await list<{ id: string }>('/v1/requests')) await admin.call('GET', `/v1/requests/${id}`);
  await admin.call('GET', '/v1/activity');
  expect(await admin.call('GET', '/v1/audit/verify')).toMatchObject({ valid: true });
}
