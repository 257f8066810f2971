import { checkPrecondition, type Precondition } from '../../../common/http/precondition';
import { defineCommand } from '../../../storage/consensus/command';
import type { OptionalNote } from '../../../storage/consensus/command-note';
import { stampChange } from '../../../storage/consensus/stamp';
import { schemaUpdated } from '../../schemas/schema.events';
import {
  appendVersion,
  requireFreeName,
  requireFreeUri,
  requireSchema,
  requireUnchanged,
  requireUnreferenced,
  type SchemaSummary,
  type SchemaVersionRef,
  summaryOf,
  writeReferences,
} from '../../schemas/schema.rules';
import { requireNewOwner } from '../../schemas/schema-owner.rules';
import { schemaAdmin } from '../../schemas/schemas.permissions';
import { schemas } from '../../schemas/schemas.table';
import { requireNoChangesSince } from '../schema-changes/schema-change.rules';

export interface UpdateSchema extends Precondition, OptionalNote {
  readonly schemaId: string;
  /** Unchanged if omitted. */
  readonly name?: string;
  readonly description?: string | null;
  readonly content: string;
  readonly draft: string;
  readonly schemaUri: string | null;
  readonly references: readonly string[];
  /** The schema versions that the content references, transitively. */
  readonly closure: readonly SchemaVersionRef[];
  /** The log index at which the affected configs were validated. */
  readonly checkedIndex: number;
  /** The new owning project. Unchanged if omitted. */
  readonly projectId?: string | null;
}

export const updateSchema = defineCommand<UpdateSchema, SchemaSummary>({
  type: 'schema.update',
  version: 1,
  requires: schemaAdmin,
  allowsApiTokens: true,
  apply(state, payload, context) {
    const { schemaId, content, draft, schemaUri, references, closure, checkedIndex } = payload;
    const before = requireSchema(state, schemaId);
    checkPrecondition(before, payload);
    const { name = before.name, description = before.description, projectId = before.projectId } = payload;
    if (payload.projectId !== undefined) requireNewOwner(state, context, payload.projectId);
    requireFreeName(state, name, schemaId);
    requireFreeUri(state, schemaUri, schemaId);
    if (schemaUri !== before.schemaUri) requireUnreferenced(state, schemaId);
    requireUnchanged(state, closure);
    requireNoChangesSince(state, schemaId, checkedIndex);
    const version = before.version + 1;
    const row = { ...before, name, description, schemaUri, draft, version, content, projectId };
    const schema = state.of(schemas).put({ ...row, ...stampChange(context) });
    appendVersion(state, schema, payload);
    writeReferences(state, schemaId, references, context.index);
    state.emit(schemaUpdated({ schema }));
    return summaryOf(state, schema);
  },
  audit: ({ schemaId, projectId }, result) => ({
    subject: { type: 'schema', id: schemaId, projectId: result?.projectId },
    summary: (result ? `update schema ${result.name}` : 'update schema') + describeOwner(projectId),
    versionBefore: result && result.version - 1,
    versionAfter: result?.version,
  }),
});

const describeOwner = (projectId: string | null | undefined): string =>
  projectId === undefined ? '' : projectId === null ? ' and take it from its project' : ' and give it to a project';
