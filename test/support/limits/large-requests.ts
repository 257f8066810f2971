import { repeated, schemaShapes } from './large-contents';
import type { LargeState } from './large-state';

/** The parts of a request that a generator supplies. The method and the path template come from the operation. */
export interface LargeInput {
  /** Path parameters that differ from the defaults of `pathOf`. */
  readonly at?: Readonly<Record<string, string>>;
  readonly query?: string;
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

type Generator = (state: LargeState) => readonly LargeInput[];

/** Fills in path parameters. A parameter that the state has no value for gets a nonexistent one. */
export function pathOf(template: string, state: LargeState, { at, query }: LargeInput): string {
  const defaults = { key: 'large', apiKeyOrKey: state.apiKey, version: 1, name: 'short' };
  const values: Readonly<Record<string, unknown>> = { ...state, ...defaults, ...at };
  const path = template.replace(/\{(\w+)\}/g, (_match, name: string) => String(values[name] ?? 'unknown'));
  return query === undefined ? path : `${path}?${query}`;
}

const plain: Generator = () => [{}];
const queries =
  (...all: readonly string[]): Generator =>
  () =>
    all.map((query) => ({ query }));
const withApiKey: Generator = ({ apiKey }) => [{ headers: { 'x-api-key': apiKey, 'last-event-id': '0' } }];
const asSpringClient: Generator = ({ apiKey }) => [
  {
    at: { names: 'large', profiles: 'default', label: 'main', path: 'large' },
    headers: { authorization: `Basic ${btoa(`user:${apiKey}`)}` },
  },
];
const withHash: Generator = ({ requestHash }) => [{ body: `{"hash":"${requestHash}"}` }];
const withContent = (content: string, others = ''): string => `{${others}"content":${content}}`;
const schemasOf = ({ dimensions }: LargeState): readonly string[] => schemaShapes.map((shape) => shape(dimensions));
const inEnvironment = ({ environmentId }: LargeState) => ({ projectId: environmentId });
const inConsumer = ({ consumerId }: LargeState) => ({ projectId: consumerId });

/** As many create items as fit in a changeset. */
function buildCreateItems({ projectId, content }: LargeState, schemaId: string): string {
  const text = content(5);
  const item = (index: number): string =>
    `{"projectId":"${projectId}","key":"new-${index}","operation":"create","schemaId":"${schemaId}","content":${text}}`;
  return `"items":[${repeated(Math.min(200, Math.floor(2_000_000 / text.length)), item)}]`;
}

const fileOf = (configs: string): string => `{"format":1,"configs":{${configs}}}`;

/**
 * Requests that reach the large state or carry large contents, by operation. They run in this order: reads and dry runs
 * first, then writes, then deletions.
 */
export const largeRequests: Readonly<Record<string, Generator>> = {
  readSpringEnvironment: asSpringClient,
  readSpringEnvironmentAtLabel: asSpringClient,
  readSpringResource: asSpringClient,
  readSnapshot: withApiKey,
  readConfigOrSnapshot: plain,
  readConfig: queries('raw=false', 'raw=true'),
  watchByHeader: withApiKey,
  watchByPath: () => [{ headers: { 'last-event-id': '0' } }],
  watchProject: () => [{ headers: { 'last-event-id': '0' } }],
  listConfigs: ({ earlierTime }) => [{ query: 'include=content&q=2' }, { query: `include=content&at=${earlierTime}` }],
  getConfig: ({ earlierTime }) => [{}, { query: `at=${earlierTime}` }],
  findConfigs: queries('q=2&limit=200', 'q=2%20nnn&match=words&limit=2'),
  listRevisions: queries('changes=true&limit=200'),
  getRevision: plain,
  diffRevisions: queries('from=1&to=2'),
  listOverrides: (state) => [{ at: inEnvironment(state) }],
  listValues: queries('limit=200&fields=500', 'differing=true&q=2'),
  getValuesRevision: plain,
  compareConfigs: ({ projectId, environmentId, earlierTime }) => [
    { query: `left=${projectId}&right=${environmentId}` },
    { query: `left=${environmentId}&right=${projectId}@${earlierTime}&differing=true` },
  ],
  listActivity: ({ projectId }) => [{ query: `projectId=${projectId}&limit=200` }],
  proposeUndo: plain,
  proposeReplacement: ({ projectId }) =>
    ['7', '7'.repeat(1_000)].map((replace) => ({
      body: JSON.stringify({ find: '2', replace, projectIds: [projectId] }),
    })),
  proposeRestoration: ({ earlierTime }) => [{ body: `{"at":"${earlierTime}"}` }],
  listChangesets: queries('limit=200'),
  getChangeset: plain,
  listRequests: queries('limit=200'),
  getRequest: plain,
  listSecrets: queries('limit=200'),
  listAuditRecords: queries('limit=200'),
  exportConfigs: queries('format=json', 'format=yaml'),
  validateConfig: ({ content }) => [{ at: { key: 'strict' }, body: withContent(content(5)) }],
  validateWithSchema: ({ content, strictSchemaId: schemaId }) => [{ at: { schemaId }, body: withContent(content(5)) }],
  assessSchemaImpact: (state) =>
    ['{"items":false,"additionalProperties":{"items":false,"additionalProperties":false}}', schemasOf(state)[0]].map(
      (schema) => ({ body: withContent(schema ?? '') }),
    ),
  importConfigs: ({ content, schemaName, dimensions }) => {
    const config = (schema: string): string => withContent(content(5), `"schema":"${schema}",`);
    const unknownFields = repeated(Math.floor(200_000 * dimensions.fill), (index) => `"f${index}":1`);
    return [
      fileOf(`"large":${config(schemaName)},"other":${config(`strict-${schemaName}`)}`),
      fileOf(`"large":{${unknownFields}}`),
    ].map((body) => ({ query: 'dryRun=true&onConflict=replace', body }));
  },
  // From here on, each write of `large` also writes its copy.
  shareConfig: plain,
  linkConfig: (state) => [{ at: inConsumer(state), body: JSON.stringify({ sourceProjectId: state.projectId }) }],
  listShares: queries('limit=200'),
  listLinks: (state) => [{ at: inConsumer(state), query: 'limit=200' }],
  revertChangeset: () => [{ body: '{"dryRun":true}' }],
  approveRequest: withHash,
  expireRequest: () => [{ body: '{}' }],
  confirmEmergency: () => [{ body: '{}' }],
  updateRequest: withHash,
  reopenRequest: withHash,
  publishRequest: withHash,
  createChangeset: (state) => [
    { body: `{"title":"Valid","dryRun":true,${buildCreateItems(state, state.schemaId)}}` },
    { body: `{"title":"Invalid",${buildCreateItems(state, state.strictSchemaId)}}` },
  ],
  editRequest: (state) => [
    { body: `{"title":"Invalid","hash":"${state.requestHash}",${buildCreateItems(state, state.strictSchemaId)}}` },
  ],
  openRequest: ({ environmentId }) => [
    {
      body: `{"title":"Promote","publishOnApproval":true,"promotion":{"projectId":"${environmentId}","keys":["strict"]}}`,
    },
  ],
  rejectRequest: withHash,
  withdrawRequest: withHash,
  promote: (state) => ['{"dryRun":true}', '{}'].map((body) => ({ at: inEnvironment(state), body })),
  startRollout: ({ stagedRequest: { id, hash } }) => [
    { body: JSON.stringify({ requestId: id, hash, unstaged: true }) },
  ],
  getRollout: ({ stagedRequest }) => [{ at: { requestId: stagedRequest.id } }],
  listRollouts: queries('limit=200'),
  putSecret: () => [{ body: '{"value":"t"}' }, { body: `{"value":"${'t'.repeat(64 * 1024)}","keepPrevious":true}` }],
  undoSecret: () => [{ body: '{}' }],
  createRotation: () =>
    ['t', 't'.repeat(64 * 1024)].map((value) => ({ body: JSON.stringify({ value, publishOnApproval: true }) })),
  createConfig: ({ content, strictSchemaId }) => [
    { body: withContent(content(5), `"key":"invalid","schemaId":"${strictSchemaId}",`) },
  ],
  updateConfig: ({ content }) => [{ at: { key: 'strict' }, body: withContent(content(5), '"expectedVersion":1,') }],
  rollbackConfig: () => [{ body: '{"targetVersion":1,"expectedVersion":2}' }],
  createSchema: (state) =>
    schemasOf(state).map((schema, index) => ({ body: withContent(schema, `"name":"${index}-${state.projectId}",`) })),
  updateSchema: (state) => [{ body: withContent(schemasOf(state)[3] ?? '', '"expectedVersion":1,') }],
  getSchema: plain,
  listSchemaVersions: plain,
  getSchemaVersion: plain,
  listSchemas: queries('limit=200'),
  unlinkConfig: (state) => ['dryRun=true', 'confirm=true'].map((query) => ({ at: inConsumer(state), query })),
  unshareConfig: queries('dryRun=true', 'confirm=true'),
  deleteSecret: plain,
  deleteSchema: queries('dryRun=true'),
  deleteConfig: queries('dryRun=true', 'dryRun=false'),
  deleteProject: queries('dryRun=true&include=environments', 'include=environments'),
};

/**
 * Operations whose work and output do not depend on content. They get only the oversized bodies of
 * `oversizedBodiesFor`.
 */
export const contentFreeOperations: readonly string[] = `
  listProblems getProblem getHealth getReadiness getMetrics getMirror rebuildMirror verifyAudit takeBackup restoreBackup
  getCluster addMember removeMember promoteMember demoteMember transferLeadership
  listWebhooks createWebhook getWebhook updateWebhook deleteWebhook restoreWebhook rotateWebhookSecret testWebhook
  listWebhookDeliveries getWebhookDelivery redeliverWebhook
  getProtection setProtection liftProtection getSafeguards setSafeguards previewRollout
  listComments addComment deleteComment previewApprovers getApprovers
  getRetention setRetention eraseVersions listDeletedProjects eraseProjectHistory
  pauseRollout resumeRollout haltRollout finishRollout reportHealth reportCounters askForTurn reportRestart
  listEnvironments createEnvironment getLastChanges restoreSchema reportApplied listInstances
  getOverview listProjects createProject getProject updateProject restoreProject getProjectPermissions
  listGroupRoles grantGroupRole changeGroupRole revokeGroupRole listRolesOfUser listRoles grantRole changeRole revokeRole
  listTeams createTeam getTeam deleteTeam addTeamMember removeTeamMember listTeamsOfUser
  listTeamRoles grantTeamRole changeTeamRole revokeTeamRole getDelegation setDelegation
  login refreshTokens logout registerUser listSessions endSessions grantLogin takeLogin getMe getPeople
  getAccessReview getUserLeftovers getMemberLeftovers
  getDeletedUsers eraseUser listApiKeys createApiKey revokeApiKey
  listTokens createToken revokeToken listUsers createUser getUser updateUser deleteUser restoreUser regenerateApiKey
`
  .trim()
  .split(/\s+/);

/** Below the default MAX_REQUEST_BYTES of 2 MiB. */
const oversizedBodyBytes = 1_900_000;

/** Maximum-size invalid bodies that work for any operation with these body fields. */
export function oversizedBodiesFor(
  fields: readonly string[],
  { dimensions, content }: LargeState,
): readonly (() => string)[] {
  const share = Math.floor(oversizedBodyBytes / Math.max(1, fields.length));
  const withEveryField = (value: string): string =>
    `{${[...fields.map((name) => `"${name}":${value}`), '"unknown":1'].join()}}`;
  const list = (item: string): string =>
    `[${repeated(Math.min(100_000, Math.floor(share / (item.length + 1))), () => item)}]`;
  const name = 'n'.repeat(Math.min(dimensions.nameLength, 1_800));
  return [
    () => withEveryField(list('{}')),
    () => withEveryField(list('"a@example.com"')),
    () => withEveryField(`"${'😀'.repeat(share / 4)}"`),
    () => `{${repeated(999, (index) => `"${name}${index}":1`)}}`,
    () => `{"unknown":${content(5)}}`,
  ];
}
