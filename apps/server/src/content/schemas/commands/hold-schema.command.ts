import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { schemaHeld } from '../schema.events';
import { dependentsOf, requireSchema } from '../schema.rules';

export interface HoldSchema {
  readonly schemaId: string;
  /** The maximum duration of the hold, which pauses config writes. 0 releases the hold. */
  readonly forMs: number;
}

/**
 * Tells all nodes to briefly pause writes to the configs affected by this schema. This pause, called a hold, is
 * advisory: a write that arrives anyway is applied, and the schema change is then validated again.
 */
export const holdSchema = defineCommand<HoldSchema, object>({
  type: 'schema.hold',
  version: 1,
  since: 2,
  requires: theSystem,
  apply(state, { schemaId, forMs }) {
    const { id } = requireSchema(state, schemaId);
    const schemaIds = new Set([id, ...dependentsOf(state, id).map((dependent) => dependent.id)]);
    state.emit(schemaHeld({ schemaId, schemaIds: [...schemaIds], forMs }));
    return {};
  },
  audit: ({ schemaId, forMs }) => ({
    subject: { type: 'schema', id: schemaId },
    summary: `${forMs > 0 ? 'hold' : 'release'} changes of configs of a schema that is about to change`,
  }),
});
