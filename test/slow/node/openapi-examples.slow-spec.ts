import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { OpenAPIObject } from '@nestjs/swagger';
import { operationsOf } from '../../../apps/server/src/node/app/openapi-examples';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { secretsKeys } from '../../support/content/secret-services';
import { EventStream } from '../../support/delivery/event-stream';
import { longStages } from '../../support/safety/rollouts';
import { WebhookReceiver } from '../../support/delivery/webhook-receiver';
import { ExampleScene } from '../../support/docs/example-scene';
import { openApiDocument } from '../../support/http/openapi-document';
import { checkEvent } from '../../support/http/openapi-responses';
import { NodeProcess } from '../../support/node/node-process';
import { aWorld, unique, type World } from '../../support/node/world';

const operations = operationsOf(JSON.parse(openApiDocument()) as OpenAPIObject);
const examples = operations.flatMap(({ operationId = '', tags = [], requestBody }) =>
  Object.entries(requestBody && 'content' in requestBody ? requestBody.content : {}).flatMap(([type, media]) =>
    Object.entries(media.examples ?? {}).map(([name, example]) => {
      const { value } = example as { value: unknown };
      return { operationId, name, type, value, needsCluster: tags.includes('Cluster') };
    }),
  ),
);

const clusterSecret = 'the secret of the example cluster';
let world: World;
let receiver: WebhookReceiver;
let secondNode: NodeProcess | undefined;
let secondDataDir: string;
let scene: ExampleScene;

/** The ID of an operation to run with its first example, or any other action. */
type Step = string | (() => Promise<unknown>);

const addUser: Step = () => scene.addUser();
const addEditor: Step = () => scene.addEditor();
const actAsEditor: Step = () => scene.actAsEditor();
const actAsAdmin: Step = async () => (scene.caller = world.admin);
const connectInstance: Step = () => scene.connectInstance();
const startRollout: Step = () => scene.startRollout();
const openRequest: Step = () => scene.openRequest();
const openStagedRequest: Step = () => scene.openRequest({ stages: longStages });
const pendingRequest: readonly Step[] = ['setProtection', openRequest];
const changeInEmergency: Step = () =>
  scene.run('updateConfig', { content: { host: 'db2.internal', port: 5432 }, emergency: 'The host is down.' });

async function addTeam(): Promise<void> {
  scene.values.TEAM_ID = (await scene.run('createTeam', { name: unique('team') })).id;
}

async function deleteConfig(): Promise<void> {
  await world
    .asAdmin('delete', `/v1/projects/${scene.project.id}/configs/database.primary?accept=deletes-followed-config`)
    .expect(204);
}

async function addEnvironments(): Promise<void> {
  const stagingId = await scene.addEnvironment('staging');
  const productionId = await scene.addEnvironment('production');
  scene.path['projectId'] = stagingId;
  await scene.send('promote', {});
  await scene.run('updateConfig');
  scene.path['projectId'] = productionId;
}

async function shareFromAnotherProject(): Promise<void> {
  const owner = await world.aProject();
  const { key } = await world.aConfig(owner, await world.aSchema());
  await world.asAdmin('put', `/v1/projects/${owner.id}/shares/${key}/${scene.project.id}`).expect(200);
  scene.path['key'] = key;
  scene.values.OWNER_ID = owner.id;
}

async function startSecondNode(): Promise<void> {
  const raftAddress = `127.0.0.1:${await freePort()}`;
  secondNode = await NodeProcess.onTestServer(secondDataDir, {
    NODE_ID: 'node-2',
    RAFT_LISTEN: raftAddress,
    CLUSTER_SECRET: clusterSecret,
    SECRETS_KEYS: secretsKeys,
    // The receiver is not a node, so this one waits to be added.
    CLUSTER_JOIN: new URL(receiver.url).host,
  });
  secondNode.launch();
  const { url } = secondNode;
  await eventually('the node waits to be added', async (seen) => {
    const readiness = await fetch(`${url}/ready`).then((response) => response.text(), String);
    return /waiting to be added|not added to the cluster yet/.test(seen(readiness));
  });
  Object.assign(scene.values, { NODE_ID: 'node-2', RAFT_ADDRESS: raftAddress, API_ADDRESS: url });
}

async function findFollower(): Promise<void> {
  scene.values.NODE_ID = await eventually('the cluster has a second voter', async (seen) => {
    const cluster: { leaderId: string | null; members: { id: string; role: string }[] } = seen(
      await scene.run('getCluster'),
    );
    if (cluster.leaderId === null) return undefined;
    return cluster.members.find(({ id, role }) => role === 'voter' && id !== cluster.leaderId)?.id;
  });
}

/** The steps that an example needs beyond a project with one config, by `OPERATION: EXAMPLE` or by operation. */
const preparations: Readonly<Record<string, readonly Step[]>> = {
  refreshTokens: [actAsEditor],
  logout: [actAsEditor],
  endSessions: [actAsEditor, async () => (scene.values.SESSION_ID = (await scene.run('listSessions')).items[0].id)],
  takeLogin: ['grantLogin'],
  updateUser: [addUser],
  'updateUser: Change your password': [actAsEditor],
  restoreUser: [addUser, 'deleteUser'],
  grantRole: [addUser],
  changeRole: [addEditor],
  changeGroupRole: ['grantGroupRole', async () => (scene.query['group'] = 'shop-developers')],
  grantTeamRole: [addTeam],
  changeTeamRole: [addTeam, 'grantTeamRole', async () => (scene.query['teamId'] = String(scene.values.TEAM_ID))],
  'createEnvironment: Like another environment': [() => scene.addEnvironment('production')],
  restoreProject: ['deleteProject'],

  restoreSchema: [deleteConfig, 'deleteSchema'],
  'createConfig: Minimal': [deleteConfig],
  createConfig: ['putSecret'],
  'updateConfig: Bypass approval in an emergency': ['setProtection'],
  rollbackConfig: ['updateConfig'],
  'putSecret: Rotate, and allow an undo': ['putSecret'],
  createRotation: [
    'putSecret',
    () => scene.run('updateConfig', { content: { host: { $secret: 'db-password' }, port: 5432 } }),
  ],
  undoSecret: ['putSecret', () => scene.run('putSecret', { value: 'another', keepPrevious: true })],
  linkConfig: [shareFromAnotherProject],

  'createChangeset: Roll back': ['updateConfig'],
  'createChangeset: Undo, with the items from its preview': [
    async () => (scene.values.LOG_INDEX = (await scene.run('updateConfig')).modIndex),
  ],
  revertChangeset: [async () => (scene.path['changesetId'] = (await scene.run('createChangeset')).id)],
  proposeRestoration: ['updateConfig'],
  promote: [addEnvironments],
  eraseVersions: ['updateConfig'],

  'openRequest: A promotion': [addEnvironments],
  setProtection: [addEditor],
  editRequest: pendingRequest,
  withdrawRequest: pendingRequest,
  addComment: pendingRequest,
  approveRequest: [...pendingRequest, actAsEditor],
  rejectRequest: [...pendingRequest, actAsEditor],
  publishRequest: [...pendingRequest, actAsEditor, 'approveRequest'],
  updateRequest: [...pendingRequest, changeInEmergency],
  reopenRequest: ['setProtection', actAsEditor, openRequest, actAsAdmin, 'deleteUser'],
  expireRequest: [() => scene.openRequest({ until: '2099-01-01T00:00:00Z' })],
  confirmEmergency: [
    'setProtection',
    changeInEmergency,
    actAsEditor,
    async () => (scene.path['requestId'] = (await scene.run('listRequests')).items[0].id),
  ],

  previewRollout: [connectInstance],
  'startRollout: Minimal': [connectInstance, openStagedRequest],
  startRollout: [openStagedRequest],
  pauseRollout: [startRollout],
  resumeRollout: [startRollout, 'pauseRollout'],
  haltRollout: [startRollout],
  'finishRollout: Minimal': [startRollout],
  finishRollout: [() => scene.run('setSafeguards', { stages: longStages }), startRollout],
  reportApplied: [connectInstance],
  reportCounters: [connectInstance],
  askForTurn: [connectInstance],
  reportRestart: [connectInstance],
  reportHealth: [startRollout],
  updateWebhook: [async () => (scene.path['webhookId'] = (await scene.run('createWebhook')).id)],

  addMember: [startSecondNode],
  transferLeadership: [findFollower],
};

async function tryExample({ operationId, name, type, value }: (typeof examples)[number]): Promise<void> {
  for (const step of preparations[`${operationId}: ${name}`] ?? preparations[operationId] ?? [])
    await (typeof step === 'string' ? scene.run(step) : step());
  const body = await scene.send(operationId, value, type);
  // Validations and dry runs report a failure with status 200.
  expect(body).not.toMatchObject({ valid: false });
}

beforeAll(async () => {
  secondDataDir = mkdtempSync(join(tmpdir(), 'config-guardian-examples-'));
  receiver = await WebhookReceiver.start();
  world = await aWorld({
    WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
    CLUSTER_SECRET: clusterSecret,
    RAFT_LISTEN: `127.0.0.1:${await freePort()}`,
  });
});
beforeEach(async () => {
  scene = await ExampleScene.create(world);
  scene.values.WEBHOOK_URL = receiver.url;
});
afterEach(() => scene.rollouts.close());
afterAll(async () => {
  await world.close();
  await secondNode?.kill();
  await receiver.stop();
  rmSync(secondDataDir, { recursive: true, force: true });
});

describe('the OpenAPI document', () => {
  it('has an example of every request body except a backup file', () => {
    const withBody = operations.filter(({ requestBody }) => requestBody).map(({ operationId }) => operationId);
    expect(withBody.filter((id) => !examples.some(({ operationId }) => operationId === id))).toEqual(['restoreBackup']);
  });

  it('describes the events that a watch sends', async () => {
    const headers = { 'X-API-Key': scene.project.apiKey };
    const stream = await EventStream.open(`${world.url}/v1/watch`, { headers, lastEventId: '0' });
    await stream.first(1);
    await scene.send(
      'createChangeset',
      examples.find(({ name }) => name === 'Update one config and create another')?.value,
    );
    const instance = await scene.startRollout();
    await scene.run('finishRollout');
    await deleteConfig();
    const events = [...(await stream.first(4)), ...instance.stream.events];
    stream.close();

    expect(new Set(events.map(({ event }) => event))).toEqual(new Set(['resync', 'changes', 'change', 'candidates']));
    for (const { event, data } of events) checkEvent('/v1/watch', event, data);
  });
});

describe('a node', () => {
  it.each(examples.filter(({ needsCluster }) => !needsCluster))('accepts $operationId: $name', tryExample);
});

// These come last, because the second node stays and slows down every write.
describe('a cluster', () => {
  it.each(examples.filter(({ needsCluster }) => needsCluster))('accepts $operationId: $name', tryExample);
});
