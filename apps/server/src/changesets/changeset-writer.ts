import { Inject, Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { requireUrgent } from '../approvals/agreed-changes.rules';
import type { RequestContext } from '../common/http/request-context';
import { JsonText } from '@config-guardian/values';
import { Rejected, reject } from '../common/problems/rejected';
import { CheckedChanges } from '../configs/checked-changes';
import type { SerializedContent } from '../configs/checked-changes';
import type { MayHaveBase } from '../configs/config-base.rules';
import { ConfigHistory } from '../configs/config-history';
import { configs } from '../configs/configs.table';
import type { Outcome } from '../consensus/outcome-window';
import { ConsensusService } from '../consensus/consensus.service';
import type { Executed } from '../consensus/consensus.service';
import { proposeChecked } from '../schemas/checked-proposal';
import { protectionOf } from '../projects/protection.rules';
import { namedSchema } from '../schemas/named-schema';
import { ResponseBudget } from '../common/http/response-budget';
import { limitErrors } from '../common/problems/input-errors';
import type { ChangesetItem } from './changeset.rules';
import { changesNothing, commandOf, holdLastVersion, lastVersionOf, requireBase } from './changeset.rules';
import { bytesOf, requireFitting } from './changeset-size';
import type { AppliedChangeset } from './changeset-payload';
import { applyChangeset } from './commands/apply-changeset.command';
import { forEachItem, refusalIn } from './each-item';
import type { AttemptedItem, DryRunItem, DryRunOfItem } from './dry-run-item';
import { wantedSchema } from './dry-run-item';
import { errorsAt, tryEach } from './refused-items';
import type { WantedChange } from './wanted-change';

export interface WantedChangeset {
  readonly title: string;
  readonly note: string | null;
  /** The ID of the changeset that this one reverts. */
  readonly reverts: string | null;
  /** Other projects that the items were derived from. The caller needs access to them too. */
  readonly reads?: readonly string[];
  /** At most one item per config. */
  readonly items: readonly WantedChange[];
  /** The reason for bypassing approval in protected projects. */
  readonly emergency?: string | undefined;
  /** The change request that this changeset publishes. */
  readonly request?: { readonly id: string; readonly isDue: boolean };
}

/** A schema can change between validation and the dry run, in which case the item is retried. */
const mostRounds = 20;

/**
 * Validates changes to multiple configs and writes them as one log entry. Used by every feature that changes more than
 * one config. Rejects with a single problem that lists all errors, each with a pointer such as `/items/3/content/port`.
 */
@Injectable()
export class ChangesetWriter {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly changes: CheckedChanges,
    private readonly history: ConfigHistory,
    @Inject(ENVIRONMENT) private readonly environment: Environment,
  ) {}

  /** Applies all items atomically. For a retried request, the result has only `id` and `index`. */
  async write(wanted: WantedChangeset, context: RequestContext): Promise<Executed<AppliedChangeset>> {
    const { items, emergency, request, ...about } = wanted;
    const check = await this.prepare(items, context);
    const changesetId = request?.id ?? randomUUID();
    const why = emergency && this.#isProtected(items) ? { emergency } : {};
    const how = request ? { request: request.isDue ? ('due' as const) : ('now' as const) } : {};
    const prepare = async () => ({ changesetId, ...about, ...why, ...how, items: await check() });
    return proposeChecked(this.consensus, applyChangeset, prepare, context);
  }

  /** Returns a function that validates the items against the current state. It is called again if a schema changes. */
  async prepare(
    items: readonly WantedChange[],
    context: RequestContext,
  ): Promise<() => Promise<readonly ChangesetItem[]>> {
    this.consensus.requireUnderstood(applyChangeset);
    requireFitting(items.length, 0);
    // Serialize once, even if validation is repeated.
    const contents = await forEachItem(items, context, (item) => this.#contentOf(item));
    return async () => {
      this.#requireRoles(items, context);
      tryEach(items, (item) => holdLastVersion(this.consensus.state, expecting(item)));
      return this.#checkAll(items, contents, context);
    };
  }

  #isProtected(items: readonly WantedChange[]): boolean {
    return items.some(({ projectId }) => protectionOf(this.consensus.state, projectId) !== undefined);
  }

  /** Returns the diff or the errors of each item. Rejects if a role is missing or the changeset is too large. */
  async dryRun(
    { items, emergency }: Pick<WantedChangeset, 'items' | 'emergency'>,
    context: RequestContext,
  ): Promise<readonly DryRunItem[]> {
    this.consensus.requireUnderstood(applyChangeset);
    requireFitting(items.length, 0);
    this.#requireRoles(items, context);
    const results: DryRunItem[] = [];
    let bytes = 0;
    const budget = new ResponseBudget(this.environment.maxResponseBytes);
    for (const [place, item] of items.entries()) {
      if (context.deadline.isOver) reject('timeout');
      const attempted = this.attempt(item, context, emergency);
      const one = await this.dryRunOne(item, `/items/${place}`, budget, context, attempted);
      budget.spend(one.item.changes);
      requireFitting(items.length, (bytes += one.bytes));
      results.push(one.item);
      await setImmediate();
    }
    return results;
  }

  #requireRoles(items: readonly WantedChange[], context: RequestContext): void {
    tryEach(items, ({ projectId, operation }) =>
      this.consensus.checkPermission(commandOf[operation].requires, context, { projectId }),
    );
  }

  #contentOf(item: WantedChange): SerializedContent | undefined {
    if (!('content' in item) || item.content === undefined) return undefined;
    return this.changes.serialize(item.content);
  }

  async #checkAll(
    items: readonly WantedChange[],
    contents: readonly (SerializedContent | undefined)[],
    context: RequestContext,
  ): Promise<readonly ChangesetItem[]> {
    let bytes = 0;
    const checked = await forEachItem(items, context, async (item, place) => {
      const one = await this.#check(item, contents[place], context);
      bytes += bytesOf(this.consensus.state, one);
      return one;
    });
    requireFitting(items.length, bytes);
    return checked;
  }

  async #check(
    item: WantedChange,
    content: SerializedContent | undefined,
    context: RequestContext,
  ): Promise<ChangesetItem> {
    const { operation } = item;
    requireBase(this.consensus.state, item);
    const precondition = { expectedVersion: item.expectedVersion ?? null, ifMatch: null };
    const origin = originOf(item);
    switch (operation) {
      case 'create': {
        const creation = await this.changes.creation(item, item.schemaId, content ?? missingContent());
        return { operation, ...creation, expectedVersion: precondition.expectedVersion, ...origin };
      }
      case 'update':
        return {
          operation,
          ...(await this.changes.update(item, content ?? missingContent(), item.schemaId, context)),
          ...precondition,
          ...origin,
        };
      case 'rollback':
        return { operation, ...(await this.changes.rollback(item, item.targetVersion, context)), ...precondition };
      case 'delete':
        return { operation, projectId: item.projectId, key: item.key, ...precondition, ...origin };
    }
  }

  /**
   * Simulates the item against the current state. Rejects with its errors, or with `schema-changed` if its schema keeps
   * changing.
   */
  async attempt(item: WantedChange, context: RequestContext, emergency?: string): Promise<AttemptedItem> {
    const { projectId, key, operation } = item;
    // Check the role first. Validation sees resolved secrets, so its errors would let a viewer guess their values.
    this.consensus.checkPermission(commandOf[operation].requires, context, { projectId });
    for (let round = 1; ; round++) {
      const { state } = this.consensus;
      const held = state.of(configs).get(projectId, key);
      try {
        holdLastVersion(state, expecting(item));
        const checked = await this.#check(item, this.#contentOf(item), context);
        const outcome = this.consensus.dryRun(commandOf[operation] as never, checked, context);
        const refusal = this.#refusalOf(outcome, item, context, emergency);
        if (refusal && refusal.code !== 'approval-required') throw refusal;
        const isResting = state.clusterVersion >= (applyChangeset.since ?? 1) && changesNothing(state, checked);
        const version = isResting && held ? held.version : lastVersionOf(state, item) + 1;
        const content = 'content' in checked ? checked.content : null;
        const bytes = bytesOf(this.consensus.state, checked);
        return { content, version, replaced: held?.content ?? null, bytes, ...(refusal && !isResting && { refusal }) };
      } catch (error) {
        if (!(error instanceof Rejected) || error.code !== 'schema-changed' || round === mostRounds) throw error;
      }
    }
  }

  /** An emergency change needs no approval, but the caller must be allowed to make one. */
  #refusalOf(
    outcome: Outcome,
    { projectId }: WantedChange,
    context: RequestContext,
    emergency: string | undefined,
  ): Rejected | undefined {
    if (outcome.status !== 'rejected') return undefined;
    const { state } = this.consensus;
    const protection = protectionOf(state, projectId);
    if (outcome.code !== 'approval-required' || emergency === undefined || !protection)
      return new Rejected(outcome.code, outcome.detail);
    requireUrgent(protection, state, context);
    return undefined;
  }

  /**
   * Returns the item's diff or its errors, with error pointers prefixed by `pointer`. Errors are charged to the budget
   * here; the caller charges the diff.
   */
  async dryRunOne(
    item: WantedChange,
    pointer: string,
    budget: ResponseBudget,
    context: RequestContext,
    attempted?: Promise<AttemptedItem>,
  ): Promise<DryRunOfItem> {
    const { projectId, key, operation } = item;
    const { state } = this.consensus;
    const held = state.of(configs).get(projectId, key);
    const previousSchema = held ? namedSchema(state, held) : null;
    const schema = wantedSchema(state, item, held);
    const previousVersion = held?.version ?? null;
    const about = { projectId, key, operation, previousVersion, ...originOf(item), previousSchema, schema };
    try {
      const {
        content,
        version,
        replaced,
        bytes,
        newSchema = schema,
        refusal,
      } = await (attempted ?? this.attempt(item, context));
      const changes = await this.history.changes(replaced, content, budget.remaining);
      const errors = refusal ? errorsAt(pointer, refusal) : [];
      return { bytes, item: { ...about, schema: newSchema, version, changes, errors } };
    } catch (error) {
      const refusal = refusalIn(error);
      if (refusal.code === 'schema-changed') throw refusal;
      const errors = budget.fitErrors(pointer, limitErrors(errorsAt(pointer, refusal)));
      return { bytes: 0, item: { ...about, version: null, changes: new JsonText('[]'), errors } };
    }
  }
}

/** If `baseVersion` is omitted, the config keeps its current one. */
const originOf = ({ baseVersion }: MayHaveBase): MayHaveBase => (baseVersion === undefined ? {} : { baseVersion });

const expecting = ({ projectId, key, operation, expectedVersion }: WantedChange) => ({
  projectId,
  key,
  operation,
  expectedVersion: expectedVersion ?? null,
});

const missingContent = (): never => {
  throw new Error('a create or update item has no content');
};
