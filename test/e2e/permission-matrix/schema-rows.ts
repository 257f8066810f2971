import { unique } from '../../support/node/remote-world';
import type { MatrixFixture } from './actors';
import { type Row, row } from './row';
import * as may from './rules';

/** Creates a schema that is global or belongs to the given project. */
async function aSchema({ world }: MatrixFixture, projectId?: string): Promise<{ readonly schemaId: string }> {
  const input = { name: unique('schema'), content: {}, projectId };
  const { body } = await world.asAdmin('post', '/v1/schemas').send(input).expect(201);
  return { schemaId: body.id };
}

async function aDeletedSchema(fixture: MatrixFixture, projectId?: string): Promise<{ readonly schemaId: string }> {
  const { schemaId } = await aSchema(fixture, projectId);
  await fixture.world.asAdmin('delete', `/v1/schemas/${schemaId}`).expect(204);
  return { schemaId };
}

const content = {};
const change = { content, expectedVersion: 1 };

export const schemaRows: Readonly<Record<string, Row>> = {
  listSchemas: row(may.anyUser),
  createSchema: row(may.systemAdmin, () => ({ body: { name: unique('schema'), content } })),
  'createSchema of a project': row(may.projectAdmins, ({ project }) => ({
    body: { name: unique('schema'), content, projectId: project.id },
  })),
  getSchema: row(may.anyUser),
  listSchemaVersions: row(may.anyUser),
  getSchemaVersion: row(may.anyUser),
  validateWithSchema: row(may.anyUser, () => ({ body: { content: 1 } })),
  updateSchema: row(may.systemAdmin, async (fixture) => ({ parameters: await aSchema(fixture), body: change })),
  'updateSchema of a project': row(may.adminsOfSchema, async (fixture) => ({
    parameters: await aSchema(fixture, fixture.project.id),
    body: change,
  })),
  'updateSchema that detaches it from its project': row(may.systemAdmin, async (fixture) => ({
    parameters: await aSchema(fixture, fixture.project.id),
    body: { ...change, projectId: null },
  })),
  assessSchemaImpact: row(may.systemAdmin, () => ({ body: { content } })),
  'assessSchemaImpact of a project': row(may.adminsOfSchema, async (fixture) => ({
    parameters: await aSchema(fixture, fixture.project.id),
    body: { content },
  })),
  deleteSchema: row(may.systemAdmin, async (fixture) => ({ parameters: await aSchema(fixture) }), 204),
  'deleteSchema of a project': row(
    may.adminsOfSchema,
    async (fixture) => ({ parameters: await aSchema(fixture, fixture.project.id) }),
    204,
  ),
  restoreSchema: row(may.systemAdmin, async (fixture) => ({ parameters: await aDeletedSchema(fixture) })),
  'restoreSchema of a project': row(may.adminsOfSchema, async (fixture) => ({
    parameters: await aDeletedSchema(fixture, fixture.project.id),
  })),
};
