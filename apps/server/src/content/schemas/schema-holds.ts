import { Injectable } from '@nestjs/common';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { DomainEvents } from '../../storage/consensus/domain-events';
import { holdSchema } from './commands/hold-schema.command';
import { schemaHeld, schemaUpdated } from './schema.events';

/**
 * A hold expires after this time, in case the node that requested it dies. This is long enough for several round trips
 * through a slow log, and shorter than the request timeout.
 */
const holdMs = 5_000;

/** A pause of the writes to all configs that use one of the schemas. */
class Hold {
  release: () => void = () => undefined;
  readonly released = new Promise<void>((resolve) => (this.release = resolve));

  /** `schemaIds` are the schemas whose configs are affected. */
  constructor(readonly schemaIds: ReadonlySet<string>) {}
}

/**
 * Pauses config writes while their schema is being updated, so that the final validation round can finish even under
 * heavy write load. Such a pause is called a hold. Holds are only advisory: `requireNoChangesSince` is what guarantees
 * that no config becomes invalid.
 */
@Injectable()
export class SchemaHolds {
  /** Keyed by the ID of the schema being updated. */
  readonly #holds = new Map<string, Hold>();

  constructor(
    private readonly consensus: ConsensusService,
    events: DomainEvents,
  ) {
    events.on(schemaHeld, ({ payload }) => this.#begin(payload));
    events.on(schemaUpdated, ({ payload }) => this.#end(payload.schema.id));
  }

  /** Starts a hold. Resolves once this node has applied all writes that reached the log before the hold. */
  async hold(schemaId: string): Promise<void> {
    await this.consensus.executeAsSystem(holdSchema, { schemaId, forMs: holdMs });
  }

  /** Releases the hold when the schema is not updated after all. */
  async release(schemaId: string): Promise<void> {
    if (this.#holds.has(schemaId)) await this.consensus.executeAsSystem(holdSchema, { schemaId, forMs: 0 });
  }

  /** Resolves once the schema is no longer on hold. */
  async waitForRelease(schemaId: string): Promise<void> {
    for (let hold = this.#findHold(schemaId); hold; hold = this.#findHold(schemaId)) await hold.released;
  }

  #findHold(schemaId: string): Hold | undefined {
    for (const hold of this.#holds.values()) if (hold.schemaIds.has(schemaId)) return hold;
    return undefined;
  }

  #begin({ schemaId, schemaIds, forMs }: ReturnType<typeof schemaHeld>['payload']): void {
    this.#end(schemaId);
    if (forMs === 0) return;
    const hold = new Hold(new Set(schemaIds));
    this.#holds.set(schemaId, hold);
    setTimeout(() => {
      if (this.#holds.get(schemaId) === hold) this.#end(schemaId);
    }, forMs).unref();
  }

  #end(schemaId: string): void {
    this.#holds.get(schemaId)?.release();
    this.#holds.delete(schemaId);
  }
}
