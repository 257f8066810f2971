const hash = '0'.repeat(64);
const logIndex = 1234567890;
const webhookUrl = 'https://hooks.example.com/config';
const pastTime = '2026-01-31T12:00:00Z';
const loginCode = '0'.repeat(15);
const loginSecret = 'SECRET'.padEnd(43, '_');

/**
 * The values that the reader must replace, each with its instruction. A placeholder is a word in capitals, unless the
 * field's schema requires another format.
 */
export const placeholders = {
  PASSWORD: { value: 'PASSWORD', replacement: 'your password' },
  NEW_PASSWORD: { value: 'NEW_PASSWORD', replacement: 'a new password' },
  REFRESH_TOKEN: { value: 'REFRESH_TOKEN', replacement: 'the one from your last login or refresh' },
  SESSION_ID: { value: 'f'.repeat(64), replacement: 'an `id` from your list of sessions' },
  LOGIN_CODE: { value: loginCode, replacement: 'the code that the client shows' },
  LOGIN_SECRET: { value: loginSecret, replacement: 'the secret from which the code was derived' },
  USER_ID: { value: 'USER_ID', replacement: "a user's `id`" },
  USER_EMAIL: { value: 'user@example.com', replacement: "an existing user's email address" },
  TEAM_ID: { value: 'TEAM_ID', replacement: "a team's `id`" },
  PROJECT_ID: { value: 'PROJECT_ID', replacement: "a project's `id`" },
  ENVIRONMENT_ID: { value: 'ENVIRONMENT_ID', replacement: "an environment's `id`" },
  OWNER_ID: { value: 'OWNER_ID', replacement: 'the `id` of the project that shared the config' },
  SCHEMA_ID: { value: 'SCHEMA_ID', replacement: "a schema's `id`" },
  REQUEST_ID: { value: 'REQUEST_ID', replacement: "the change request's `id`" },
  HASH: { value: hash, replacement: "the change request's `hash`" },
  LOG_INDEX: { value: logIndex, replacement: 'the log index of a change' },
  PAST_TIME: { value: pastTime, replacement: 'a time at which the project existed' },
  CLIENT_ID: { value: 'CLIENT_ID', replacement: "the stream's X-Config-Client header" },
  ATTEMPT: { value: 9876543210, replacement: 'the one from the `candidates` event' },
  WEBHOOK_URL: { value: webhookUrl, replacement: "your receiver's URL" },
  NODE_ID: { value: 'NODE_ID', replacement: "the node's ID" },
  RAFT_ADDRESS: { value: 'node.example.com:7400', replacement: 'its RAFT_ADVERTISE' },
  API_ADDRESS: { value: 'https://node.example.com:8443', replacement: 'its API_ADVERTISE' },
} as const;

/** Example bodies by operation ID and name. Swagger UI prefills the first one. A string is a YAML file. */
type ExampleBodies = Readonly<Record<string, Readonly<Record<string, object | string>>>>;

const projectId = 'PROJECT_ID';
const schemaId = 'SCHEMA_ID';
const key = 'database.primary';
const database = { host: 'db.internal', port: 5432 };
const movedDatabase = { ...database, port: 5433 };
const databaseSchema = {
  type: 'object',
  properties: { host: { type: 'string' }, port: { type: 'integer', minimum: 1, maximum: 65535 } },
  required: ['host', 'port'],
};
const relaxedSchema = { ...databaseSchema, required: ['host'] };
const emergency = 'Checkout is down.';
const stages = [10, 50, 100].map((percent) => ({ percent, seconds: 600 }));
const trialStages = [50, 100].map((percent) => ({ percent, seconds: 2 }));

/** A patch needs no `expectedVersion`, so these examples work in any order, provided that each has its own port. */
const portChange = (port: number): object => ({
  title: `Move the database to port ${port}`,
  items: [{ projectId, key, operation: 'patch', patch: [{ op: 'replace', path: '/port', value: port }] }],
});

const access: ExampleBodies = {
  login: { Minimal: { email: 'admin@example.com', password: 'PASSWORD' } },
  refreshTokens: { Minimal: { refreshToken: 'REFRESH_TOKEN' } },
  logout: { Minimal: { refreshToken: 'REFRESH_TOKEN' } },
  endSessions: {
    'One session': { currentPassword: 'PASSWORD', sessionId: placeholders.SESSION_ID.value },
    'All sessions': { currentPassword: 'PASSWORD' },
  },
  grantLogin: { Minimal: { code: loginCode, machine: 'laptop' } },
  takeLogin: { Minimal: { secret: loginSecret } },
  createUser: { Minimal: { email: 'new.user@example.com', password: 'NEW_PASSWORD' } },
  registerUser: { Minimal: { email: 'editor@example.com', password: 'NEW_PASSWORD' } },
  updateUser: {
    Rename: { name: 'New name' },
    'Change your password': { password: 'NEW_PASSWORD', currentPassword: 'PASSWORD' },
    'Reset a stolen password': { password: 'NEW_PASSWORD', revokeTokens: true },
    'Make a system administrator': { isAdmin: true },
  },
  restoreUser: { Minimal: {}, 'With another email address': { email: 'restored@example.com' } },
  createToken: {
    Minimal: { name: 'my scripts' },
    'Restricted to a project and role': { name: 'deploy from CI', projectId, role: 'editor', expiresInDays: 30 },
    'For backups only': { name: 'nightly backup', scope: 'backup' },
    'For an auditor': { name: 'annual audit', scope: 'audit' },
    'For managing projects': { name: 'provisioning', scope: 'manage' },
  },
  grantRole: {
    'By email address': { email: placeholders.USER_EMAIL.value, role: 'editor' },
    'By user ID': { userId: 'USER_ID', role: 'editor' },
  },
  changeRole: { Minimal: { role: 'viewer' } },
  grantGroupRole: { Minimal: { group: 'shop-developers', role: 'editor' } },
  changeGroupRole: { Minimal: { role: 'viewer' } },
  createTeam: { Minimal: { name: 'payments' } },
  grantTeamRole: {
    Minimal: { teamId: 'TEAM_ID', role: 'editor' },
    'In the project and all its environments': { teamId: 'TEAM_ID', role: 'editor', allEnvironments: true },
  },
  changeTeamRole: { Minimal: { role: 'viewer' } },
  createProject: { Minimal: { name: 'shop' }, 'Like another project': { name: 'checkout', like: projectId } },
  updateProject: { Describe: { description: 'Settings for the shop' }, Rename: { name: 'web-shop' } },
  restoreProject: { Minimal: {}, 'With another name': { name: 'shop-restored' } },
  setDelegation: {
    'Editors create configs': { editorsCreateConfigs: true },
    'Admins copy the project': { adminsCopyProject: true },
  },
  createApiKey: {
    Minimal: { name: 'checkout' },
    'Limited to some configs': { name: 'orders', configs: ['orders', 'database.*'] },
  },
  regenerateApiKey: { 'Keep the old key for an hour': { gracePeriodSeconds: 3600 }, 'Revoke the old key now': {} },
};

const exportFile = `format: 1
schemas:
  limits:
    type: object
configs:
  limits:
    schema: limits
    content:
      maxItems: 50
`;

const content: ExampleBodies = {
  createSchema: {
    Minimal: { name: 'database-connection', content: databaseSchema },
    'Owned by a project': { name: 'flags', projectId, content: { additionalProperties: { type: 'boolean' } } },
  },
  updateSchema: { Minimal: { content: relaxedSchema, expectedVersion: 1 } },
  assessSchemaImpact: { Minimal: { content: relaxedSchema } },
  validateWithSchema: { Minimal: { content: database } },
  restoreSchema: { Minimal: {}, 'With another name': { name: 'database-restored' } },
  createConfig: {
    Minimal: { key, schemaId, content: database },
    'With the existing secret db-password': {
      key: 'database.orders',
      schemaId,
      content: { ...database, password: { $secret: 'db-password' } },
    },
    'With that secret in a template': {
      key: 'database.reports',
      schemaId,
      content: { ...database, url: { $template: 'postgres://shop:{{secret db-password | url}}@db.internal/shop' } },
    },
  },
  updateConfig: {
    Minimal: { content: movedDatabase, expectedVersion: 1 },
    'Switch to another schema': { content: movedDatabase, expectedVersion: 1, schemaId },
    'Bypass approval in an emergency': { content: movedDatabase, expectedVersion: 1, emergency },
  },
  validateConfig: { Minimal: { content: database } },
  rollbackConfig: {
    Minimal: { targetVersion: 1, expectedVersion: 2 },
    "With that version's schema": { targetVersion: 1, expectedVersion: 2, withSchema: true },
  },
  importConfigs: { Minimal: exportFile },
  putSecret: {
    Minimal: { value: 's3cret' },
    'Create, but never overwrite': { value: 's3cret', expectedVersion: 0 },
    'Replace a leaked value': { value: 'n3w-s3cret', keepPrevious: false },
  },
  createRotation: { Minimal: { value: 'n3w-s3cret' }, 'In stages': { value: 'n3w-s3cret', stages } },
  undoSecret: { Minimal: {} },
  linkConfig: { Minimal: { sourceProjectId: 'OWNER_ID' } },
};

const changes: ExampleBodies = {
  createChangeset: {
    Minimal: portChange(5434),
    'Dry run': { ...portChange(5435), dryRun: true },
    'Update one config and create another': {
      title: 'Add a replica',
      items: [
        { projectId, key, operation: 'update', content: movedDatabase, expectedVersion: 1 },
        { projectId, key: 'database.replica', operation: 'create', schemaId, content: database },
      ],
    },
    'Roll back': {
      title: 'Move the database back',
      items: [{ projectId, key, operation: 'rollback', targetVersion: 1, expectedVersion: 2 }],
    },
    'Undo, with the items from its preview': {
      title: 'Undo the move',
      reverts: logIndex,
      items: [{ projectId, key, operation: 'update', content: database, expectedVersion: 2 }],
    },
    Delete: { title: 'Remove the database', items: [{ projectId, key, operation: 'delete', expectedVersion: 1 }] },
  },
  revertChangeset: { Minimal: {}, 'Dry run': { dryRun: true } },
  proposeReplacement: {
    Minimal: { find: 'db.internal', replace: 'db2.internal' },
    'Parts of words in one project': { find: 'blue', replace: 'green', whole: false, projectIds: [projectId] },
  },
  proposeUndo: { Minimal: {} },
  proposeRestoration: {
    'To a point in time': { at: pastTime },
    'One config, to just after a change': { index: logIndex, keys: [key] },
    'To the last good values of the worse apps': { lastGood: true },
  },
  createEnvironment: {
    Minimal: { name: 'production' },
    'Like another environment': { name: 'production-eu', like: 'ENVIRONMENT_ID' },
  },
  promote: {
    'Dry run': { dryRun: true },
    'All configs': {},
    'Some configs': { keys: [key] },
    'From the environment staging': { from: 'staging' },
    'With an override of staging': { from: 'staging', include: [{ key, pointer: '/port' }] },
  },
  setRetention: { 'Turn on': { versions: 100, days: 30 }, 'Turn off': { versions: null, days: null } },
  eraseVersions: { 'Dry run': { versions: [1], dryRun: true }, 'Erase permanently': { versions: [1] } },
};

const changeRequests: ExampleBodies = {
  openRequest: {
    'A trial rollout of a few seconds': { ...portChange(6432), stages: trialStages },
    Minimal: portChange(6433),
    'A rollout with a Prometheus check': {
      ...portChange(6434),
      stages,
      checks: [{ name: 'queue', query: 'queue_length{pod=~"$holders"}', max: 100 }],
    },
    Scheduled: { ...portChange(6435), publishAt: '2099-01-31T09:00:00Z' },
    Temporary: { ...portChange(6436), until: '2099-01-31T17:00:00Z' },
    'A promotion': { title: 'Promote to production', promotion: { projectId: 'ENVIRONMENT_ID' } },
  },
  editRequest: { Minimal: { ...portChange(6437), hash } },
  approveRequest: { Minimal: { hash } },
  rejectRequest: { Minimal: { hash, note: 'The new port is not open yet.' } },
  publishRequest: { Minimal: { hash } },
  updateRequest: { Minimal: { hash } },
  reopenRequest: { Minimal: { hash } },
  withdrawRequest: { Minimal: {}, 'Only if it has not been edited': { hash } },
  expireRequest: { Minimal: {} },
  confirmEmergency: { Minimal: {} },
  addComment: { Minimal: { text: 'Is the new port open in the firewall?' } },
  previewApprovers: { Minimal: { changes: [{ projectId, operation: 'update' }] } },
  setProtection: {
    Minimal: { approvals: 1 },
    'Listed approvers': { approvals: 1, approvers: [placeholders.USER_EMAIL.value] },
    'No emergencies': { approvals: 1, emergency: 'nobody' },
  },
};

const instance = { app: 'shop', instance: 'shop-1', client: 'CLIENT_ID' };
const healthReport = { ...instance, rollout: 'REQUEST_ID', attempt: placeholders.ATTEMPT.value };
const restartingClient = { ...instance, command: '5e1d7c0a9b3f2e48', index: logIndex };

const delivery: ExampleBodies = {
  previewRollout: { Minimal: { keys: [key] }, 'With your own stages': { keys: [key], stages } },
  startRollout: {
    Minimal: { requestId: 'REQUEST_ID', hash },
    'Publish if no instance is connected': { requestId: 'REQUEST_ID', hash, unstaged: true },
  },
  pauseRollout: { Minimal: {} },
  resumeRollout: { Minimal: {} },
  haltRollout: { Minimal: {}, 'With a reason': { note: 'Orders are failing.' } },
  finishRollout: { Minimal: {}, 'Skip required stages in an emergency': { emergency } },
  setSafeguards: { 'Size guard only': { sizeGuard: true }, 'Required stages only': { stages }, 'Turn all off': {} },
  reportApplied: {
    Minimal: { ...instance, index: logIndex },
    'Shutting down': { ...instance, index: logIndex, leaving: true },
  },
  reportHealth: {
    Healthy: { ...healthReport, status: 'healthy', used: true, uptimeMs: 60_000, healthyMs: 5000 },
    'Reject the change': { ...healthReport, status: 'rejected', reason: 'The database refused the connection.' },
  },
  reportCounters: {
    'Without counts': {
      ...instance,
      client: healthReport.client,
      window: logIndex,
      change: logIndex,
      used: ['checkout'],
    },
  },
  askForTurn: {
    'A quarter at a time': { ...restartingClient, keys: ['checkout'], maxUnavailable: '25%' },
  },
  reportRestart: {
    Healthy: { ...restartingClient, result: 'healthy', serviceUptimeMs: 8000 },
    Crashed: { ...restartingClient, result: 'failed', failure: { kind: 'exit', exitCode: 1 }, serviceUptimeMs: 900 },
  },
  createWebhook: {
    Minimal: { url: webhookUrl },
    'Slack, for all environments': { url: webhookUrl, format: 'slack', includeEnvironments: true },
  },
  updateWebhook: {
    Enable: { enabled: true },
    Disable: { enabled: false },
    'Choose events': { events: ['config.changed'] },
  },
};

const cluster: ExampleBodies = {
  addMember: {
    Minimal: {
      id: 'NODE_ID',
      raftAddress: placeholders.RAFT_ADDRESS.value,
      apiAddress: placeholders.API_ADDRESS.value,
    },
  },
  transferLeadership: { Minimal: {}, 'To a specific node': { to: 'NODE_ID' } },
};

export const exampleBodies: ExampleBodies = {
  ...access,
  ...content,
  ...changes,
  ...changeRequests,
  ...delivery,
  ...cluster,
};
