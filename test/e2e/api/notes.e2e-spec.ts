import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { type TestProject, type TestSchema, unique, type World } from '../../support/node/world';

let world: World;
let shop: TestProject;
let schema: TestSchema;
beforeAll(async () => {
  world = await sharedWorld();
  [shop, schema] = [await world.aProject(), await world.aSchema()];
});

describe('a note', () => {
  it('is stored with every config and schema change, and in the audit log', async () => {
    const key = unique('noted');
    const configsUrl = `/v1/projects/${shop.id}/configs`;
    const content = { port: 1 };
    await world.asAdmin('post', configsUrl).send({ key, schemaId: schema.id, content, note: 'one' }).expect(201);
    await world.asAdmin('put', `${configsUrl}/${key}`).send({ content, expectedVersion: 1, note: 'two' }).expect(200);
    await world
      .asAdmin('post', `${configsUrl}/${key}/rollback`)
      .send({ targetVersion: 1, expectedVersion: 2, note: 'three' })
      .expect(200);
    await world.asAdmin('put', `${configsUrl}/${key}`).send({ content, expectedVersion: 3 }).expect(200);
    await world.asAdmin('delete', `${configsUrl}/${key}?note=five`).expect(204);
    const { body } = await world.asAdmin('get', `${configsUrl}/${key}/revisions`).expect(200);
    expect(body.items.map(({ note }: { note: string }) => note)).toEqual(['five', null, 'three', 'two', 'one']);
    const audit = await world.asAdmin('get', `/v1/audit?projectId=${shop.id}&limit=5`).expect(200);
    expect(audit.body.items.map(({ command, summary }: Record<string, string>) => `${command} ${summary}`)).toEqual([
      `config.delete@2 delete config ${key}: five`,
      `config.update@1 update config ${key}`,
      `config.rollback@2 roll config ${key} back to version 1: three`,
      `config.update@2 update config ${key}: two`,
      `config.create@2 create config ${key}: one`,
    ]);
    const { id } = (
      await world.asAdmin('post', '/v1/schemas').send({ name: key, content: {}, note: 'new' }).expect(201)
    ).body;
    await world
      .asAdmin('put', `/v1/schemas/${id}`)
      .send({ content: true, expectedVersion: 1, note: 'better' })
      .expect(200);
    const versions = await world.asAdmin('get', `/v1/schemas/${id}/versions`).expect(200);
    expect(versions.body.items.map(({ note }: { note: string }) => note)).toEqual(['better', 'new']);
    await world.asAdmin('delete', `/v1/schemas/${id}`).send({ note: 'unused' }).expect(204);
    expectProblem(
      await world.asAdmin('delete', `${configsUrl}/${key}?note=${'x'.repeat(501)}`),
      400,
      'validation-failed',
    );
  });
});
