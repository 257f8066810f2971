import { manyJsonTexts } from '../common/json-texts';
import { acceptingRisks } from '../http/accepted-risks';
import { type RemoteWorld, type TestProject, unique } from '../node/remote-world';

/**
 * Creates a config with many values that cover every JSON notation. `canonical` is the text that every response must
 * contain.
 */
export async function aConfigWithEveryNotation(
  world: RemoteWorld,
  { id }: Pick<TestProject, 'id'>,
  key = unique('config'),
): Promise<{ key: string; canonical: string }> {
  const { sent, canonical } = await manyJsonTexts(50);
  const schema = await world.aSchema(true);
  await world
    .asAdmin('post', `/v1/projects/${id}/configs`)
    .query(acceptingRisks)
    .type('application/json')
    .send(`{"key":"${key}","schemaId":"${schema.id}","content":${sent}}`)
    .expect(201);
  return { key, canonical };
}
