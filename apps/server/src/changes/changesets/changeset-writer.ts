import { Inject, Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { JsonText } from '@config-guardian/values';
import { diffContents } from '../../content/configs/diff/text-diff';
import {
  type IntentInput,
  previewPolicy,
  toChangesetFields,
  toCommandFields,
} from '../../content/write-gate/change-intent';
import type { ChangeIntent } from '../../content/write-gate/change-intent.rules';
import type { RequestContext } from '../../common/http/request-context';
import { ResponseBudget } from '../../common/http/pagination/response-budget';
import { limitErrors } from '../../common/problems/input-errors';
import { Rejected, reject } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { configs } from '../../content/configs/tables/configs.table';
import { configGrowthBytes } from '../../content/configs/config-growth';
import { enforceCopyLimits } from '../../content/configs/copies/copy-limits.rules';
import { plainDataMarkOf } from '../../content/configs/plain-data-mark';
import { ConsensusService, type Executed } from '../../storage/consensus/consensus.service';
import { namedSchema } from '../../content/schemas/named-schema';
import { hasTemplates } from '../../content/secret-values/secret.rules';
import { validateAndPropose } from '../../storage/consensus/validate-and-propose';
import { type ChangeInput, storedOperationOf } from './change-input';
import type { AppliedChangeset, ApplyChangeset, UndoneChange } from './changeset-payload';
import { itemSizeBytes, enforceChangesetLimits } from './changeset-size';
import {
  type ChangesetItem,
  commandByOperation,
  isNoOpItem,
  lastVersionOf,
  qualifiedKeyOf,
  requireBaseItemWrites,
  type SiblingItem,
} from './changeset.rules';
import { applyChangeset, restoreLastGood } from './commands/apply-changeset.command';
import {
  type DryRunItem,
  type SimulatedItem,
  type SizedDryRunItem,
  targetSchema,
  toCheckedWrite,
} from './dry-run-item';
import { ExpiryWarnings } from './warnings/expiry-warnings';
import { errorsAt, tryEach } from './item-errors';
import { baseVersionField, ItemValidator } from './item-validator';
import { mapItems, asItemRejection } from './map-items';
import { PatchQueue } from './patches/patch-queue';
import { PendingChanges } from './warnings/pending-changes';
import { WriteWarnings } from '../../content/write-gate/write-warnings';
import { findSpringWarnings } from './warnings/spring-warnings';
import type { CheckedWrite, Submission } from '../../content/write-gate/warning-source';

export interface ChangesetInput extends ChangeIntent {
  readonly title: string;
  /** Other projects that the items were derived from. The caller needs access to them too. */
  readonly reads?: readonly string[];
  /** At most one item per config. */
  readonly items: readonly ChangeInput[];
  /** The change that the items undo, as verified by `UndoPlans`. */
  readonly undo?: UndoneChange | undefined;
  /** The caller's statement that the items restore an earlier state. No risk refuses them, and they may exceed the memory budget. */
  readonly isRollback?: boolean | undefined;
  /** For a dry run, the change request whose risks it reports. */
  readonly previewedRequest?: Submission['changeRequest'];
  /** For a dry run, the memory that the earlier parts of the same change need. */
  readonly earlierGrowthBytes?: number | undefined;
  /** The change request that this changeset publishes. */
  readonly request?: {
    readonly id: string;
    readonly until: string | null;
    /** True if it is published automatically, and false if a user publishes it. */
    readonly isDue: boolean;
    /** Runs after each validation of the items, and may reject. */
    readonly verify: () => Promise<void>;
  };
}

const maxSimulationAttempts = 20;

function submissionOf(input: IntentInput & Pick<ChangesetInput, 'undo' | 'isRollback'>): Submission {
  const { emergency, confirm, undo, isRollback } = input;
  return { emergency, confirm, isRollback: undo !== undefined || isRollback };
}

/**
 * Writes or previews a changeset. One rejection lists all errors, with pointers such as `/items/3/content/port`.
 * - `write` validates the items (`prepare`), adds the metadata (`preparePayload`) and proposes one log entry.
 * - `dryRun` computes each item's new content (`simulate`), its diff (`dryRunOne`), and the warnings (`addWarnings`).
 * Both start over on `schema-changed`, which means that a schema or a patched config changed during validation.
 */
@Injectable()
export class ChangesetWriter {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly validator: ItemValidator,
    private readonly patches: PatchQueue,
    private readonly pending: PendingChanges,
    @Inject(SETTINGS) private readonly settings: Settings,
    private readonly expiryWarnings: ExpiryWarnings,
    private readonly warnings: WriteWarnings,
  ) {}

  /** Applies all items atomically. For a retried request, the result has only `id` and `index`. */
  async write(input: ChangesetInput, requestContext: RequestContext): Promise<Executed<AppliedChangeset>> {
    const context = input.isRollback ? { ...requestContext, isRollback: true } : requestContext;
    const prepare = await this.preparePayload(input, context);
    const patchedConfigs = input.items.filter(({ operation }) => operation === 'patch').map(qualifiedKeyOf);
    const command = input.items.some(({ planned }) => planned?.lastGoodUntil) ? restoreLastGood : applyChangeset;
    if (patchedConfigs.length === 0) return validateAndPropose(this.consensus, command, prepare, context);
    // A patch is computed from the current content, so the patches of a config take turns on this node. A patch that
    // still loses a race retries until the request times out, and newer patches on all nodes wait for its "claim".
    const prepareInTurn = () => this.patches.waitForEarlierClaims(context.commandId, patchedConfigs).then(prepare);
    return this.patches.inTurn(patchedConfigs, () =>
      validateAndPropose(this.consensus, applyChangeset, prepareInTurn, context, { maxAttempts: Infinity }),
    );
  }

  /** Returns a function that validates the items and builds the command's payload. It is called for each attempt. */
  async preparePayload(input: ChangesetInput, context: RequestContext): Promise<() => Promise<ApplyChangeset>> {
    const { items, request: changeRequest, undo, title, note, reads } = input;
    const validateItems = await this.prepare(items, context, { ...submissionOf(input), changeRequest });
    const metadata = {
      changesetId: changeRequest?.id ?? randomUUID(),
      title,
      note,
      // A partial undo does not mark the earlier changeset as reverted.
      reverts: undo?.isComplete ? undo.changesetId : null,
      ...(reads && { reads }),
      ...(undo && { undo }),
      ...toChangesetFields(this.consensus.state, input, items),
      ...(changeRequest && { request: changeRequest.isDue ? ('due' as const) : ('now' as const) }),
    };
    return async () => {
      const validated = await validateItems();
      await changeRequest?.verify();
      return { ...metadata, items: validated };
    };
  }

  /** Returns a function that validates the items against the current state. It is called again if a schema changes. */
  async prepare(
    items: readonly ChangeInput[],
    context: RequestContext,
    submission: Submission = {},
  ): Promise<() => Promise<readonly ChangesetItem[]>> {
    enforceChangesetLimits(items.length);
    // Serialize once, even if validation is repeated.
    const contents = await mapItems(items, context, (item) => this.validator.serializeContent(item));
    return async () => {
      tryEach(items, (item) => this.#requireRole(item, context));
      tryEach(items, (item) => this.validator.requireExpectedVersion(item));
      let bytes = 0;
      const writes: CheckedWrite[] = [];
      const validated = await mapItems(items, context, async (item, position) => {
        const result = await this.validator.validate(item, contents[position], context, items);
        bytes += itemSizeBytes(this.consensus.state, result);
        writes.push(toCheckedWrite(item, this.#contentsOf(result)));
        return result;
      });
      enforceChangesetLimits(items.length, bytes);
      // An environment's item may refer to the version that another item is about to create in the base project.
      tryEach(validated, (item) => requireBaseItemWrites(this.consensus.state, item, validated));
      // Opening a change request stores no content in memory, but there is no point in one that cannot be published.
      if (submission.changeRequest) this.consensus.budget.require(this.#growthOf(writes, submission), submission);
      await this.warnings.check(writes, submission, context);
      return validated;
    };
  }

  /** Returns the diff or the errors of each item. Rejects if a role is missing or the changeset is too large. */
  async dryRun(
    input: IntentInput &
      Pick<ChangesetInput, 'items' | 'undo' | 'isRollback' | 'previewedRequest' | 'earlierGrowthBytes'>,
    context: RequestContext,
  ): Promise<{ readonly items: readonly DryRunItem[]; readonly growthBytes: number }> {
    const { items } = input;
    enforceChangesetLimits(items.length);
    tryEach(items, (item) => this.#requireRole(item, context));
    const results: SizedDryRunItem[] = [];
    const writes: CheckedWrite[] = [];
    let bytes = 0;
    const budget = new ResponseBudget(this.settings.maxResponseBytes);
    for (const [position, item] of items.entries()) {
      if (context.deadline.isExpired) reject('timeout');
      const simulation = this.simulate(item, context, input, items);
      const result = await this.dryRunOne(item, `/items/${position}`, budget, context, simulation);
      budget.spend(result.item.changes);
      bytes += result.bytes;
      enforceChangesetLimits(items.length, bytes);
      results.push(result);
      if (result.write) writes.push(result.write);
      await setImmediate();
    }
    const changedConfigs = writes
      .filter(({ before, after }) => before !== after)
      .map(({ projectId, key, after }) => ({ projectId, key, content: after }));
    enforceCopyLimits(this.consensus.state, changedConfigs);
    const submission = submissionOf(input);
    const growthBytes = (input.earlierGrowthBytes ?? 0) + this.#growthOf(writes, submission);
    this.consensus.budget.require(growthBytes, submission);
    const dryRunItems = await this.addWarnings(results, context);
    await this.warnings.check(
      writes,
      { ...submission, changeRequest: input.previewedRequest, isDryRun: true },
      context,
    );
    return { items: dryRunItems, growthBytes };
  }

  /** Returns the memory for which the budget could refuse the writes. It never refuses a verified undo or rollback. */
  #growthOf(writes: readonly CheckedWrite[], { undoPlan }: Submission): number {
    if (undoPlan || writes.every(({ targetVersion, planned }) => targetVersion !== undefined || planned)) return 0;
    return writes.reduce((sum, write) => sum + configGrowthBytes(this.consensus.state, write, write.after), 0);
  }

  /** Completes the results of `dryRunOne` with the warnings that need the database, which it queries once for all. */
  async addWarnings(results: readonly SizedDryRunItem[], context: RequestContext): Promise<readonly DryRunItem[]> {
    const changes = results.flatMap(({ item, write, isPatch = false }) =>
      write && item.version !== item.previousVersion ? { write, isPatch } : [],
    );
    if (changes.length === 0) return results.map(({ item }) => item);
    const requestsByWrite = await this.pending.findAffected(
      changes.map(({ write }) => write),
      context,
    );
    const expiryWarningsByWrite = await this.expiryWarnings.find(changes, context);
    return results.map(({ item, write }) => {
      const affectedRequests = write && requestsByWrite.get(write);
      const expiryWarnings = write && expiryWarningsByWrite.get(write);
      return { ...item, ...(affectedRequests && { affectedRequests }), ...(expiryWarnings && { expiryWarnings }) };
    });
  }

  #contentsOf(item: ChangesetItem): Pick<SimulatedItem, 'currentContent' | 'content' | 'writtenPaths'> {
    return {
      currentContent: this.consensus.state.of(configs).get(item.projectId, item.key)?.content ?? null,
      content: 'content' in item ? item.content : null,
      writtenPaths: item.operation === 'update' ? item.writtenPaths : undefined,
    };
  }

  #requireRole(item: ChangeInput, context: RequestContext): void {
    const { requires } = commandByOperation[storedOperationOf(item)];
    const schemaId = item.operation === 'create' ? item.schemaId : undefined;
    this.consensus.checkPermission(requires, context, { projectId: item.projectId, schemaId });
  }

  /**
   * Simulates the item against the current state. Rejects with its errors, or with `schema-changed` if its schema keeps
   * changing. `siblings` are all items of its changeset: an environment's item may depend on the base project's.
   */
  async simulate(
    item: ChangeInput,
    context: RequestContext,
    intent: IntentInput = {},
    siblings: readonly SiblingItem[] = [],
  ): Promise<SimulatedItem> {
    const { projectId, key } = item;
    const operation = storedOperationOf(item);
    // Check the role first. Validation sees resolved secrets, so its errors would let a viewer guess their values.
    this.#requireRole(item, context);
    for (let attemptCount = 1; ; attemptCount++) {
      const { state } = this.consensus;
      const current = state.of(configs).get(projectId, key);
      try {
        this.validator.requireExpectedVersion(item);
        const validated = await this.validator.validate(item, this.validator.serializeContent(item), context, siblings);
        const isPatchOutdated = item.operation === 'patch' && current !== state.of(configs).get(projectId, key);
        if (isPatchOutdated) reject('schema-changed');
        // Dry-run the real command to learn whether the write would need a change request or a size confirmation.
        const policyRejections = previewPolicy(intent, (triedIntent) => {
          const isUndoPreview = item.planned !== undefined; // Only an undo or a restore has `planned`.
          const payload = Object.assign({ isUndoPreview }, validated, toCommandFields(state, triedIntent, item));
          const outcome = this.consensus.dryRun(commandByOperation[operation] as never, payload, context);
          return outcome.status === 'rejected' ? new Rejected(outcome.code, outcome.detail) : undefined;
        });
        const isNoOp = isNoOpItem(state, validated);
        return {
          ...this.#contentsOf(validated),
          hasTemplates: 'content' in validated && hasTemplates(validated),
          version: isNoOp && current ? current.version : lastVersionOf(state, item) + 1,
          bytes: itemSizeBytes(this.consensus.state, validated),
          // A no-op writes nothing, so it needs no approval or confirmation.
          ...(isNoOp ? {} : policyRejections),
        };
      } catch (error) {
        const isRetryable = error instanceof Rejected && error.code === 'schema-changed';
        if (!isRetryable || attemptCount === maxSimulationAttempts) throw error;
      }
    }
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
    const { projectId, key } = item;
    const operation = storedOperationOf(item);
    const { state } = this.consensus;
    const current = state.of(configs).get(projectId, key);
    const previousSchema = current ? namedSchema(state, current) : null;
    const schema = targetSchema(state, item, current);
    const previousVersion = current?.version ?? null;
    const metadata = { projectId, key, operation, previousVersion, ...baseVersionField(item), previousSchema, schema };
    try {
      const simulated = await (simulation ?? this.simulate(item, context));
      const { content, version, currentContent, bytes, newSchema } = simulated;
      const changes = await diffContents(currentContent, content, budget.remaining, context.deadline);
      // A valid item can still need a size confirmation or a change request. Those errors accompany its diff.
      const policyRejections = [simulated.sizeRejection, simulated.rejection].filter((each) => each !== undefined);
      const errors = policyRejections.flatMap((rejection) => errorsAt(pointer, rejection));
      // Tells clients if a `$template` in the diff is plain data instead of a template.
      const plainDataMark = plainDataMarkOf(simulated, current);
      const result = { ...metadata, schema: newSchema ?? schema, version, changes, errors, ...plainDataMark };
      const isNoOp = version === previousVersion;
      const write = toCheckedWrite(item, simulated);
      if (isNoOp) return { bytes, write, item: result };
      const springWarnings = await this.#findSpringWarnings(key, content, budget, context);
      return { bytes, write, isPatch: item.operation === 'patch', item: { ...result, ...springWarnings } };
    } catch (error) {
      const rejection = asItemRejection(error);
      // The simulation ran out of attempts, which is not an error of the item.
      if (rejection.code === 'schema-changed') throw rejection;
      const errors = budget.fitErrors(pointer, limitErrors(errorsAt(pointer, rejection)));
      return { bytes: 0, item: { ...metadata, version: null, changes: new JsonText('[]'), errors } };
    }
  }

  async #findSpringWarnings(
    key: string,
    content: string | null,
    budget: ResponseBudget,
    context: RequestContext,
  ): Promise<Pick<DryRunItem, 'springWarnings'>> {
    const warnings = await findSpringWarnings(key, content, context);
    if (warnings.length === 0) return {};
    return { springWarnings: budget.trySpend(warnings) ? warnings : [`${key} has duplicate Spring properties.`] };
  }
}
