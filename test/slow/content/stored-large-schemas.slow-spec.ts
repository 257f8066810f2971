import { aConfigMachine, aContext, root } from '../../support/content/config-machine';
import {
  closeValidator,
  codeOf,
  createServices,
  namedSchema,
  updateSchemaContent,
  validator,
} from '../../support/content/schema-services';
import { createSchema } from '../../../apps/server/src/content/schemas/commands/create-schema.command';
import { bundleOf } from '../../../apps/server/src/content/schemas/schema-bundle';
import { maxKeywords } from '../../../apps/server/src/content/schemas/validation/schema-size';

afterAll(closeValidator);

it('keeps using a stored schema with too many keywords, but accepts no new one', async () => {
  const machine = aConfigMachine();
  const { schemas } = createServices(machine);
  const port = { $id: 'https://example.com/port', type: 'integer' };
  const { id: portId } = await schemas.create(namedSchema('port', port), aContext());
  const fields = Array.from({ length: maxKeywords }, (_, n) => [`field${n}`, true] as const);
  const large = { properties: { ...Object.fromEntries(fields), port: { $ref: port.$id } } };
  const stored = { schemaId: 'large', name: 'large', description: null, draft: '2020-12', schemaUri: null };
  machine.run(createSchema, { ...stored, content: JSON.stringify(large), references: [portId], closure: [] }, root);

  const { errors } = await validator.validate(bundleOf(machine.state, 'large'), { port: 'eighty' });
  expect(errors).toMatchObject([{ pointer: '/port' }]);
  // A new name or description is sent with the unchanged content.
  expect(await codeOf(updateSchemaContent(machine, 'large', large))).toBe('done');
  expect(await codeOf(updateSchemaContent(machine, portId, { ...port, minimum: 1 }))).toBe('done');
  expect(await codeOf(updateSchemaContent(machine, 'large', { ...large, type: 'object' }))).toBe('schema-invalid');
  expect(await codeOf(schemas.create(namedSchema('copy', large), aContext()))).toBe('schema-invalid');
});
