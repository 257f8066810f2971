import { defineEvent } from '../../storage/consensus/domain-event';
import type { SchemaEntity } from './schema.entity';

export const schemaCreated = defineEvent('schema.created')<{ readonly schema: SchemaEntity }>();
export const schemaUpdated = defineEvent('schema.updated')<{ readonly schema: SchemaEntity }>();
export const schemaDeleted = defineEvent('schema.deleted')<{ readonly schemaId: string }>();
/** A deleted schema was restored with its versions. */
export const schemaRestored = defineEvent('schema.restored')<{ readonly schema: SchemaEntity }>();
/** A schema is about to be updated, which affects the configs of all schemas in `schemaIds`. */
export const schemaHeld = defineEvent('schema.held')<{
  readonly schemaId: string;
  readonly schemaIds: readonly string[];
  /** The maximum duration of the hold. 0 releases it. */
  readonly forMs: number;
}>();
