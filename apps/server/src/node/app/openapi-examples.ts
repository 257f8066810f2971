import type { OpenAPIObject } from '@nestjs/swagger';

const database = { host: 'db.internal', port: 5432 };
const user = { email: 'ada@example.com', password: 'correct horse battery staple', name: 'Ada Lovelace' };

/**
 * Example bodies that work on /docs as they are, or after one obvious edit. Bodies generated from field examples would
 * contain nonexistent IDs and versions, and mutually exclusive fields.
 */
const exampleBodies: Readonly<Record<string, unknown>> = {
  login: { email: 'admin@example.com', password: 'the contents of DATA_DIR/admin-password' },
  createUser: user,
  registerUser: user,
  updateUser: { name: 'Ada King' },
  grantRole: { email: 'ada@example.com', role: 'editor' },
  createProject: { name: 'shop', description: 'Settings for the shop' },
  updateProject: { description: 'Settings for the shop and its checkout' },
  createConfig: { key: 'database.primary', schemaId: 'the ID of a schema', content: database },
  updateConfig: { content: { ...database, port: 5433 }, expectedVersion: 1 },
  createChangeset: {
    title: 'Move the database',
    items: [
      {
        projectId: 'the ID of a project',
        key: 'database.primary',
        operation: 'update',
        content: { ...database, port: 5433 },
        expectedVersion: 1,
      },
    ],
  },
  createEnvironment: { name: 'production' },
  promote: { dryRun: true },
  createToken: { name: 'deploy from CI', role: 'editor' },
  createWebhook: { url: 'https://hooks.example.com/config' },
  updateWebhook: { enabled: true },
  addMember: { id: 'node-4', raftAddress: '10.0.0.4:7400', apiAddress: 'http://10.0.0.4:8080' },
  transferLeadership: { to: 'node-2' },
  rollbackConfig: { targetVersion: 1, expectedVersion: 2 },
};

type Operation = NonNullable<OpenAPIObject['paths'][string]['get']>;

export function operationsOf(document: OpenAPIObject): readonly Operation[] {
  return Object.values(document.paths).flatMap(({ get, post, put, patch, delete: remove }) =>
    [get, post, put, patch, remove].filter((operation) => operation !== undefined),
  );
}

/** Adds the example bodies to their operations. Throws for an unknown operation, so that a rename is noticed. */
export function addExampleBodies(document: OpenAPIObject): void {
  const operations = new Map(operationsOf(document).map((operation) => [operation.operationId, operation]));
  for (const [operationId, example] of Object.entries(exampleBodies)) {
    const body = operations.get(operationId)?.requestBody;
    const media = body && 'content' in body ? body.content['application/json'] : undefined;
    if (!media) throw new Error(`${operationId} has an example body but does not accept JSON`);
    media.example = example;
  }
}
