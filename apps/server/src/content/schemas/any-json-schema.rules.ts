import { anyJsonSchemaId, chooseSchemaName } from '@config-guardian/values';
import type { ApplyContext } from '../../storage/consensus/command';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { createSchema } from './commands/create-schema.command';
import { schemas } from './schemas.table';

/** Creates the built-in schema that accepts any content, unless it exists. */
export function ensureAnyJsonSchema(state: WritableState, context: ApplyContext): void {
  if (state.of(schemas).get(anyJsonSchemaId)) return;
  const { name } = chooseSchemaName('any-json', [...state.of(schemas).all()], () => false);
  const description = 'Built in. Allows any JSON value.';
  const content = { content: '{}', draft: '2020-12', schemaUri: null, references: [], closure: [] };
  createSchema.apply(state, { schemaId: anyJsonSchemaId, name, description, ...content }, context);
}
