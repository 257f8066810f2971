import { Inject, Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { JsonText } from '@config-guardian/values';
import { diffContents } from '../../content/configs/diff/text-diff';
import { previewPolicy, toChangesetFields, toCommandFields } from '../../content/write-gate/change-intent';
import type { IntentInput } from '../../content/write-gate/change-intent';
import type { ChangeIntent } from '../../content/write-gate/change-intent.rules';
import type { RequestContext } from '../../common/http/request-context';
import { ResponseBudget } from '../../common/http/pagination/response-budget';
import { limitErrors } from '../../common/problems/input-errors';
import { Rejected, reject } from '../../common/problems/rejected';
import { SETTINGS } from '../../common/settings/settings';
import type { Settings } from '../../common/settings/settings';
import type { SerializedContent } from '../../content/configs/change-validator';
import { configs } from '../../content/configs/tables/configs.table';
import { plainDataMarkOf } from '../../content/configs/plain-data-mark';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { Executed } from '../../storage/consensus/consensus.service';
import { namedSchema } from '../../content/schemas/named-schema';
import { hasTemplates } from '../../content/secret-values/secret.rules';
import { validateAndPropose } from '../../storage/consensus/validate-and-propose';
import { storedOperationOf } from './change-input';
import type { ChangeInput } from './change-input';
import type { AppliedChangeset, ApplyChangeset, UndoneChange } from './changeset-payload';
import { itemSizeBytes, enforceChangesetLimits } from './changeset-size';
import {
  isNoOpItem,
  commandByOperation,
  lastVersionOf,
  qualifiedKeyOf,
  requirePinnedBaseVersion,
} from './changeset.rules';
import type { ChangesetItem, PinnedItem } from './changeset.rules';
import { applyChangeset, applyChangesetV2 } from './commands/apply-changeset.command';
import { contentJobs } from './content-jobs';
import { targetSchema } from './dry-run-item';
import type { SimulatedItem, DryRunItem, SizedDryRunItem } from './dry-run-item';
import { ExpiryWarnings } from './warnings/expiry-warnings';
import { errorsAt, tryEach } from './item-errors';
import { baseVersionField, ItemValidator } from './item-validator';
import { mapItems, asItemRejection } from './map-items';
import { PatchQueue } from './patches/patch-queue';
import { PendingChanges } from './warnings/pending-changes';
import { hasFlatNames } from './warnings/spring-warnings';

export interface ChangesetInput extends ChangeIntent {
  readonly title: string;
  /** Other projects that the items were derived from. The caller needs access to them too. */
  readonly reads?: readonly string[];
  /** At most one item per config. */
  readonly items: readonly ChangeInput[];
  /** The change that the items undo, as verified by `UndoPlans`. */
  readonly undo?: UndoneChange | undefined;
  /** The change request that this changeset publishes. `verify` runs after each validation of the items, and may reject. */
  readonly request?: { readonly id: string; readonly isDue: boolean; readonly verify: () => Promise<void> };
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
    private readonly validator: ItemValidator,
    private readonly patches: PatchQueue,
    private readonly pending: PendingChanges,
    @Inject(SETTINGS) private readonly settings: Settings,
    private readonly expiryWarnings: ExpiryWarnings,
  ) {}

  /** Applies all items atomically. For a retried request, the result has only `id` and `index`. */
  async write(input: ChangesetInput, context: RequestContext): Promise<Executed<AppliedChangeset>> {
    const prepare = await this.preparePayload(input, context);
    const patchedConfigs = input.items.filter(({ operation }) => operation === 'patch').map(qualifiedKeyOf);
    if (patchedConfigs.length === 0) return validateAndPropose(this.consensus, applyChangeset, prepare, context);
    const prepareInTurn = () => this.patches.waitForEarlierClaims(context.commandId, patchedConfigs).then(prepare);
    // A patch that loses the race against a write through another node is retried until the request times out.
    return this.patches.inTurn(patchedConfigs, () =>
      validateAndPropose(this.consensus, applyChangeset, prepareInTurn, context, { maxAttempts: Infinity }),
    );
  }

  /** Like `prepare`, but the function returns the whole payload of the command. */
  async preparePayload(input: ChangesetInput, context: RequestContext): Promise<() => Promise<ApplyChangeset>> {
    const { items, request, undo, title, note, reads } = input;
    const validateItems = await this.prepare(items, context);
    const metadata = {
      changesetId: request?.id ?? randomUUID(),
      title,
      note,
      reverts: undo?.isComplete ? undo.changesetId : null,
      ...(reads && { reads }),
      ...(undo && { undo }),
      ...toChangesetFields(this.consensus.state, input, items),
      ...(request && { request: request.isDue ? ('due' as const) : ('now' as const) }),
    };
    return async () => {
      const validated = await validateItems();
      await request?.verify();
      return { ...metadata, items: validated };
    };
  }

  /** Returns a function that validates the items against the current state. It is called again if a schema changes. */
  async prepare(
    items: readonly ChangeInput[],
    context: RequestContext,
  ): Promise<() => Promise<readonly ChangesetItem[]>> {
    this.consensus.requireSupported(applyChangeset);
    enforceChangesetLimits(items.length, 0);
    // Serialize once, even if validation is repeated.
    const contents = await mapItems(items, context, (item) => this.validator.serializeContent(item));
    return async () => {
      this.#requireRoles(items, context);
      tryEach(items, (item) => this.validator.requireExpectedVersion(item));
      return this.#validateAll(items, contents, context);
    };
  }

  /** Returns the diff or the errors of each item. Rejects if a role is missing or the changeset is too large. */
  async dryRun(
    input: IntentInput & Pick<ChangesetInput, 'items'>,
    context: RequestContext,
  ): Promise<readonly DryRunItem[]> {
    const { items } = input;
    this.consensus.requireSupported(applyChangeset);
    enforceChangesetLimits(items.length, 0);
    this.#requireRoles(items, context);
    const results: DryRunItem[] = [];
    let bytes = 0;
    const budget = new ResponseBudget(this.settings.maxResponseBytes);
    for (const [position, item] of items.entries()) {
      if (context.deadline.isExpired) reject('timeout');
      const simulation = this.simulate(item, context, input, items);
      const result = await this.dryRunOne(item, `/items/${position}`, budget, context, simulation);
      budget.spend(result.item.changes);
      bytes += result.bytes;
      enforceChangesetLimits(items.length, bytes);
      results.push(result.item);
      await setImmediate();
    }
    return results;
  }

  #requireRoles(items: readonly ChangeInput[], context: RequestContext): void {
    tryEach(items, (item) =>
      this.consensus.checkPermission(commandByOperation[storedOperationOf(item)].requires, context, {
        projectId: item.projectId,
      }),
    );
  }

  async #validateAll(
    items: readonly ChangeInput[],
    contents: readonly (SerializedContent | undefined)[],
    context: RequestContext,
  ): Promise<readonly ChangesetItem[]> {
    let bytes = 0;
    const validated = await mapItems(items, context, async (item, position) => {
      const result = await this.validator.validate(item, contents[position], context, items);
      bytes += itemSizeBytes(this.consensus.state, result);
      return result;
    });
    enforceChangesetLimits(items.length, bytes);
    tryEach(validated, (item) => requirePinnedBaseVersion(this.consensus.state, item, validated));
    return validated;
  }

  /**
   * Simulates the item against the current state. Rejects with its errors, or with `schema-changed` if its schema keeps
   * changing. `items` are those of the same changeset, one of which may create the item's base version.
   */
  async simulate(
    item: ChangeInput,
    context: RequestContext,
    intent: IntentInput = {},
    items: readonly PinnedItem[] = [],
  ): Promise<SimulatedItem> {
    const { projectId, key } = item;
    const operation = storedOperationOf(item);
    // Check the role first. Validation sees resolved secrets, so its errors would let a viewer guess their values.
    this.consensus.checkPermission(commandByOperation[operation].requires, context, { projectId });
    for (let attemptCount = 1; ; attemptCount++) {
      const { state } = this.consensus;
      const current = state.of(configs).get(projectId, key);
      try {
        this.validator.requireExpectedVersion(item);
        const validated = await this.validator.validate(item, this.validator.serializeContent(item), context, items);
        // This code triggers a retry, which a patch also needs if the config changed during validation.
        if (current !== state.of(configs).get(projectId, key) && item.operation === 'patch') reject('schema-changed');
        // The command runs the write policy, so the preview cannot disagree with the write.
        const policy = previewPolicy(intent, (attempted) => {
          const isUndoPreview = item.planned !== undefined;
          const payload = Object.assign({ isUndoPreview }, validated, toCommandFields(state, attempted, item));
          const outcome = this.consensus.dryRun(commandByOperation[operation] as never, payload, context);
          return outcome.status === 'rejected' ? new Rejected(outcome.code, outcome.detail) : undefined;
        });
        const isNoOp = state.clusterVersion >= (applyChangesetV2.since ?? 1) && isNoOpItem(state, validated);
        const version = isNoOp && current ? current.version : lastVersionOf(state, item) + 1;
        const content = 'content' in validated ? validated.content : null;
        const bytes = itemSizeBytes(this.consensus.state, validated);
        return {
          content,
          hasTemplates: 'content' in validated && hasTemplates(validated),
          version,
          currentContent: current?.content ?? null,
          writtenPaths: validated.operation === 'update' ? validated.writtenPaths : undefined,
          bytes,
          ...(!isNoOp && policy),
        };
      } catch (error) {
        if (!(error instanceof Rejected) || error.code !== 'schema-changed' || attemptCount === maxAttempts)
          throw error;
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
      const { content, version, currentContent, bytes, newSchema = schema, sizeRejection, rejection } = simulated;
      const changes = await diffContents(currentContent, content, budget.remaining);
      const errors = [sizeRejection, rejection].flatMap((each) => (each ? errorsAt(pointer, each) : []));
      const createsVersion = version !== previousVersion;
      const warnings = createsVersion && {
        ...(await this.pending.affectedBy(item, currentContent, content, context)),
        ...(await this.expiryWarnings.find(item, simulated, context)),
        ...(await this.#findSpringWarnings(key, content, budget)),
      };
      const mark = plainDataMarkOf(simulated, current);
      return { bytes, item: { ...metadata, schema: newSchema, version, changes, errors, ...mark, ...warnings } };
    } catch (error) {
      const rejection = asItemRejection(error);
      if (rejection.code === 'schema-changed') throw rejection;
      const errors = budget.fitErrors(pointer, limitErrors(errorsAt(pointer, rejection)));
      return { bytes: 0, item: { ...metadata, version: null, changes: new JsonText('[]'), errors } };
    }
  }

  async #findSpringWarnings(
    key: string,
    content: string | null,
    budget: ResponseBudget,
  ): Promise<Pick<DryRunItem, 'springWarnings'>> {
    if (content === null || !hasFlatNames(content)) return {};
    const warnings = await contentJobs.findSpringWarnings({ key, content });
    if (warnings.length === 0) return {};
    return { springWarnings: budget.trySpend(warnings) ? warnings : [`${key} has duplicate Spring properties.`] };
  }
}
