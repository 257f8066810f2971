const commonColumns = {
  createdAt: '2026-01-01T00:00:00.000Z',
  createdBy: 'user-1',
  updatedAt: '2026-01-02T03:04:05.678Z',
  updatedBy: null,
  modIndex: 0,
};

/** Fully populated rows of the real tables, for tests that bypass the business rules. */
export const aUserRow = (id: string, overrides: object = {}) => ({
  id,
  email: `${id}@example.com`,
  name: null,
  passwordHash: 'hash',
  isAdmin: false,
  ...commonColumns,
  ...overrides,
});

export const aProjectRow = (id: string, overrides: object = {}) => ({
  id,
  name: `name of ${id}`,
  description: null,
  apiKeyHint: 'abcd',
  ...commonColumns,
  ...overrides,
});

export const aSchemaRow = (id: string, overrides: object = {}) => ({
  id,
  name: `name of ${id}`,
  description: 'a schema',
  schemaUri: null,
  draft: '2020-12',
  version: 1,
  content: '{"type":"object"}',
  ...commonColumns,
  ...overrides,
});

export const aConfigRow = (projectId: string, key: string, overrides: object = {}) => ({
  projectId,
  key,
  schemaId: 'schema-1',
  schemaVersion: 1,
  version: 1,
  content: '{"a":1}',
  ...commonColumns,
  ...overrides,
});

export const aWebhookRow = (projectId: string, id: string, overrides: object = {}) => ({
  id,
  projectId,
  url: 'https://hooks.example.com/',
  description: null,
  events: 'config.changed',
  disabledReason: null,
  ...commonColumns,
  ...overrides,
});

export const aSenderRow = (webhookId: string) => ({
  webhookId,
  secret: 'whsec_AAAA',
  previousSecret: null,
  previousSecretUntil: null,
  position: 1,
  failingSince: commonColumns.createdAt,
  modIndex: 0,
});

export const aDeliveryRow = (webhookId: string, index: number) => ({
  webhookId,
  index,
  type: 'config.changed',
  attempts: 1,
  lastAttemptAt: commonColumns.createdAt,
  lastResult: '500',
  nextAttemptAt: commonColumns.updatedAt,
  modIndex: 0,
});

export const aRevisionRow = (projectId: string, key: string, version: number, overrides: object = {}) => ({
  projectId,
  key,
  version,
  operation: 'update',
  content: `{"version":${version}}`,
  schemaId: 'schema-1',
  schemaVersion: 1,
  targetVersion: null,
  modIndex: 0,
  createdAt: commonColumns.createdAt,
  createdBy: null,
  ...overrides,
});
