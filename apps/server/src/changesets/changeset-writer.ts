import { Inject, Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { SETTINGS } from '../common/settings/settings';
import type { Settings } from '../common/settings/settings';
import { requireEmergencyAllowed } from '../change-requests/core/enforce-protection.rules';
import type { RequestContext } from '../common/http/request-context';
import { JsonText } from '@config-guardian/values';
import { Rejected, reject } from '../common/problems/rejected';
import { ChangeValidator } from '../configs/change-validator';
import type { SerializedContent } from '../configs/change-validator';
import type { BaseVersionField } from '../configs/config-base.rules';
import { ConfigHistory } from '../configs/config-history';
import { configs } from '../configs/configs.table';
import type { Outcome } from '../consensus/outcome-window';
import { ConsensusService } from '../consensus/consensus.service';
import type { Executed } from '../consensus/consensus.service';
import { validateAndPropose } from '../schemas/validate-and-propose';
import { protectionOf } from '../projects/protection.rules';
import { namedSchema } from '../schemas/named-schema';
import { ResponseBudget } from '../common/http/response-budget';
import { limitErrors } from '../common/problems/input-errors';
import type { ChangesetItem } from './changeset.rules';
import {
  isNoOpItem,
  commandByOperation,
  requireExpectedVersion,
  lastVersionOf,
  requireValidBaseVersion,
} from './changeset.rules';
import { itemSizeBytes, enforceChangesetLimits } from './changeset-size';
import type { AppliedChangeset } from './changeset-payload';
import { applyChangeset } from './commands/apply-changeset.command';
import { mapItems, asItemRejection } from './map-items';
import type { SimulatedItem, DryRunItem, SizedDryRunItem } from './dry-run-item';
import { targetSchema } from './dry-run-item';
import { errorsAt, tryEach } from './item-errors';
import type { ChangeInput } from './change-input';

export interface ChangesetInput {
  readonly title: string;
  readonly note: string | null;
  /** The ID of the changeset that this one reverts. */
  readonly reverts: string | null;
  /** Other projects that the items were derived from. The caller needs access to them too. */
  readonly reads?: readonly string[];
  /** At most one item per config. */
  readonly items: readonly ChangeInput[];
  /** The reason for bypassing approval in protected projects. */
  readonly emergency?: string | undefined;
  /** The change request that this changeset publishes. */
  readonly request?: { readonly id: string; readonly isDue: boolean };
}

/** A schema can change between validation and the dry run, in which case the item is retried. */
const maxAttempts = 20;

/**
 * Validates changes to multiple configs and writes them as one log entry. Used by every feature that changes more than
 * one config. Rejects with a single problem that lists all errors, each with a pointer such as `/items/3/content/port`.
 */
@Injectable()
export class ChangesetWriter {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly validator: ChangeValidator,
    private readonly history: ConfigHistory,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  /** Applies all items atomically. For a retried request, the result has only `id` and `index`. */
  async write(input: ChangesetInput, context: RequestContext): Promise<Executed<AppliedChangeset>> {
    const { items, emergency, request, ...metadata } = input;
    const validateItems = await this.prepare(items, context);
    const changesetId = request?.id ?? randomUUID();
    const emergencyField = emergency && this.#isProtected(items) ? { emergency } : {};
    const requestField = request ? { request: request.isDue ? ('due' as const) : ('now' as const) } : {};
    const prepare = async () => ({
      changesetId,
      ...metadata,
      ...emergencyField,
      ...requestField,
      items: await validateItems(),
    });
    return validateAndPropose(this.consensus, applyChangeset, prepare, context);
  }

  /** Returns a function that validates the items against the current state. It is called again if a schema changes. */
  async prepare(
    items: readonly ChangeInput[],
    context: RequestContext,
  ): Promise<() => Promise<readonly ChangesetItem[]>> {
    this.consensus.requireSupported(applyChangeset);
    enforceChangesetLimits(items.length, 0);
    // Serialize once, even if validation is repeated.
    const contents = await mapItems(items, context, (item) => this.#serializeContent(item));
    return async () => {
      this.#requireRoles(items, context);
      tryEach(items, (item) => requireExpectedVersion(this.consensus.state, toPrecondition(item)));
      return this.#validateAll(items, contents, context);
    };
  }

  #isProtected(items: readonly ChangeInput[]): boolean {
    return items.some(({ projectId }) => protectionOf(this.consensus.state, projectId) !== undefined);
  }

  /** Returns the diff or the errors of each item. Rejects if a role is missing or the changeset is too large. */
  async dryRun(
    { items, emergency }: Pick<ChangesetInput, 'items' | 'emergency'>,
    context: RequestContext,
  ): Promise<readonly DryRunItem[]> {
    this.consensus.requireSupported(applyChangeset);
    enforceChangesetLimits(items.length, 0);
    this.#requireRoles(items, context);
    const results: DryRunItem[] = [];
    let bytes = 0;
    const budget = new ResponseBudget(this.settings.maxResponseBytes);
    for (const [position, item] of items.entries()) {
      if (context.deadline.isExpired) reject('timeout');
      const simulation = this.simulate(item, context, emergency);
      const result = await this.dryRunOne(item, `/items/${position}`, budget, context, simulation);
      budget.spend(result.item.changes);
      enforceChangesetLimits(items.length, (bytes += result.bytes));
      results.push(result.item);
      await setImmediate();
    }
    return results;
  }

  #requireRoles(items: readonly ChangeInput[], context: RequestContext): void {
    tryEach(items, ({ projectId, operation }) =>
      this.consensus.checkPermission(commandByOperation[operation].requires, context, { projectId }),
    );
  }

  #serializeContent(item: ChangeInput): SerializedContent | undefined {
    if (!('content' in item) || item.content === undefined) return undefined;
    return this.validator.serialize(item.content);
  }

  async #validateAll(
    items: readonly ChangeInput[],
    contents: readonly (SerializedContent | undefined)[],
    context: RequestContext,
  ): Promise<readonly ChangesetItem[]> {
    let bytes = 0;
    const validated = await mapItems(items, context, async (item, position) => {
      const result = await this.#validate(item, contents[position], context);
      bytes += itemSizeBytes(this.consensus.state, result);
      return result;
    });
    enforceChangesetLimits(items.length, bytes);
    return validated;
  }

  async #validate(
    item: ChangeInput,
    content: SerializedContent | undefined,
    context: RequestContext,
  ): Promise<ChangesetItem> {
    const { operation } = item;
    requireValidBaseVersion(this.consensus.state, item);
    const precondition = { expectedVersion: item.expectedVersion ?? null, ifMatch: null };
    const baseVersionFields = baseVersionField(item);
    switch (operation) {
      case 'create': {
        const creation = await this.validator.prepareCreate(item, item.schemaId, content ?? throwMissingContent());
        return { operation, ...creation, expectedVersion: precondition.expectedVersion, ...baseVersionFields };
      }
      case 'update':
        return {
          operation,
          ...(await this.validator.prepareUpdate(item, content ?? throwMissingContent(), item.schemaId, context)),
          ...precondition,
          ...baseVersionFields,
        };
      case 'rollback':
        return {
          operation,
          ...(await this.validator.prepareRollback(item, item.targetVersion, context)),
          ...precondition,
        };
      case 'delete':
        return { operation, projectId: item.projectId, key: item.key, ...precondition, ...baseVersionFields };
    }
  }

  /**
   * Simulates the item against the current state. Rejects with its errors, or with `schema-changed` if its schema keeps
   * changing.
   */
  async simulate(item: ChangeInput, context: RequestContext, emergency?: string): Promise<SimulatedItem> {
    const { projectId, key, operation } = item;
    // Check the role first. Validation sees resolved secrets, so its errors would let a viewer guess their values.
    this.consensus.checkPermission(commandByOperation[operation].requires, context, { projectId });
    for (let attemptCount = 1; ; attemptCount++) {
      const { state } = this.consensus;
      const current = state.of(configs).get(projectId, key);
      try {
        requireExpectedVersion(state, toPrecondition(item));
        const validated = await this.#validate(item, this.#serializeContent(item), context);
        const outcome = this.consensus.dryRun(commandByOperation[operation] as never, validated, context);
        const rejection = this.#toRejection(outcome, item, context, emergency);
        if (rejection && rejection.code !== 'approval-required') throw rejection;
        const isNoOp = state.clusterVersion >= (applyChangeset.since ?? 1) && isNoOpItem(state, validated);
        const version = isNoOp && current ? current.version : lastVersionOf(state, item) + 1;
        const content = 'content' in validated ? validated.content : null;
        const bytes = itemSizeBytes(this.consensus.state, validated);
        return {
          content,
          version,
          currentContent: current?.content ?? null,
          bytes,
          ...(rejection && !isNoOp && { rejection }),
        };
      } catch (error) {
        if (!(error instanceof Rejected) || error.code !== 'schema-changed' || attemptCount === maxAttempts)
          throw error;
      }
    }
  }

  /**
   * Returns the rejection of a dry run, if any. An emergency change is not rejected for lack of approval, but the
   * caller must be allowed to make one.
   */
  #toRejection(
    outcome: Outcome,
    { projectId }: ChangeInput,
    context: RequestContext,
    emergency: string | undefined,
  ): Rejected | undefined {
    if (outcome.status !== 'rejected') return undefined;
    const { state } = this.consensus;
    const protection = protectionOf(state, projectId);
    if (outcome.code !== 'approval-required' || emergency === undefined || !protection)
      return new Rejected(outcome.code, outcome.detail);
    requireEmergencyAllowed(protection, state, context);
    return undefined;
  }

  /**
   * Returns the item's diff or its errors, with error pointers prefixed by `pointer`. The size of the errors is
   * deducted from the response budget here; the caller must deduct the size of the diff.
   */
  async dryRunOne(
    item: ChangeInput,
    pointer: string,
    budget: ResponseBudget,
    context: RequestContext,
    simulation?: Promise<SimulatedItem>,
  ): Promise<SizedDryRunItem> {
    const { projectId, key, operation } = item;
    const { state } = this.consensus;
    const current = state.of(configs).get(projectId, key);
    const previousSchema = current ? namedSchema(state, current) : null;
    const schema = targetSchema(state, item, current);
    const previousVersion = current?.version ?? null;
    const metadata = { projectId, key, operation, previousVersion, ...baseVersionField(item), previousSchema, schema };
    try {
      const {
        content,
        version,
        currentContent: replaced,
        bytes,
        newSchema = schema,
        rejection,
      } = await (simulation ?? this.simulate(item, context));
      const changes = await this.history.diffContents(replaced, content, budget.remaining);
      const errors = rejection ? errorsAt(pointer, rejection) : [];
      return { bytes, item: { ...metadata, schema: newSchema, version, changes, errors } };
    } catch (error) {
      const rejection = asItemRejection(error);
      if (rejection.code === 'schema-changed') throw rejection;
      const errors = budget.fitErrors(pointer, limitErrors(errorsAt(pointer, rejection)));
      return { bytes: 0, item: { ...metadata, version: null, changes: new JsonText('[]'), errors } };
    }
  }
}

/** If `baseVersion` is omitted, the config keeps its current one. */
const baseVersionField = ({ baseVersion }: BaseVersionField): BaseVersionField =>
  baseVersion === undefined ? {} : { baseVersion };

const toPrecondition = ({ projectId, key, operation, expectedVersion }: ChangeInput) => ({
  projectId,
  key,
  operation,
  expectedVersion: expectedVersion ?? null,
});

const throwMissingContent = (): never => {
  throw new Error('a create or update item has no content');
};
