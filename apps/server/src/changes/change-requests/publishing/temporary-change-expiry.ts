import { Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { shorten } from '@config-guardian/values';
import type { ChangeInput } from '../../changesets/change-input';
import { ChangesetHistory } from '../../changesets/changeset-history';
import type { UndoneChange } from '../../changesets/changeset-payload';
import type { ChangesetItem } from '../../changesets/changeset.rules';
import { ChangesetsService } from '../../changeset-api/changesets.service';
import { expireChanges } from '../../changesets/commands/apply-changeset.command';
import { ItemValidator } from '../../changesets/item-validator';
import { asItemRejection } from '../../changesets/map-items';
import { UndoPlans } from '../../undo/undo-plans';
import { Deadline } from '../../../common/deadline';
import type { RequestContext } from '../../../common/http/request-context';
import { problems } from '../../../common/problems/problems';
import { describeErrors, reject, Rejected } from '../../../common/problems/rejected';
import { inCurrentWording } from '../../../common/problems/released-messages';
import type { ConfigName } from '../../../common/config-name';
import { configs } from '../../../content/configs/tables/configs.table';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import type { StateView } from '../../../storage/consensus/state/state';
import type { ExpireRequestDto } from '../input/change-request-input.dto';
import { intentOf } from '../../../content/write-gate/change-intent';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { requireChangeRequest } from '../../../content/write-gate/change-request.rules';
import { temporaryChanges, temporaryValues } from '../../../content/pending-changes/change-request.table';
import type { TemporaryValuesEntity } from '../../../content/pending-changes/temporary-values.entity';
import { configsOwnedBy } from '../../../content/write-gate/temporary-values.rules';

const timeoutMs = 30_000;
const maxTitleLength = 200;
/** The expiry has no author, so this note explains it in the config's history. */
const expiryNote = 'The previous change was temporary and has expired.';
/** If a config cannot be restored as a whole, this many of its values are tried one by one. */
const maxSingleValues = 50;

/** Selects the takeovers from temporary change $1. An empty `inverse` (no originals) means it created the config. */
const takeoversSql = `SELECT DISTINCT project_id AS "projectId", key, (inverse = '{}') IS TRUE AS "isCreation",
    EXISTS (SELECT FROM changesets WHERE undoes_index = takeovers.index AND completes_undo) AS "isUndone"
  FROM takeovers WHERE request_id = $1`;

interface TakeoverRow extends ConfigName {
  readonly isCreation: boolean;
  readonly isUndone: boolean;
}

/** The write that restores one config. */
interface RestoreStep {
  readonly change: ChangeInput;
  /** Missing if the temporary change owns the whole config. */
  readonly ownedValues?: TemporaryValuesEntity;
}

interface RestoreFailure {
  readonly key: string;
  readonly rejection: Rejected;
}

interface ExpiryPlan {
  readonly undo: UndoneChange;
  readonly steps: readonly RestoreStep[];
  /** The wholly owned configs that need no write, and only stop being temporary. */
  readonly released: readonly ConfigName[];
  readonly takenOverKeys: readonly string[];
}

/**
 * Expires a temporary change: plans one restoring write per config, validates the writes, and applies them together.
 * Values that were taken over stay as they are, and so do values whose originals are no longer valid.
 * A change owns single values (`temporaryValues`) or, if made before cluster version 4, whole configs.
 */
@Injectable()
export class TemporaryChangeExpiry {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly changesetHistory: ChangesetHistory,
    private readonly changesets: ChangesetsService,
    private readonly plans: UndoPlans,
    private readonly validator: ItemValidator,
  ) {}

  /** Expires a change that is due, as the system. Returns false if some values could not be restored. */
  async expire(changeRequest: ChangeRequestEntity): Promise<boolean> {
    const { id, title } = changeRequest;
    const { undo, steps, released, takenOverKeys } = await this.#plan(changeRequest, Deadline.after(timeoutMs));
    const items: ChangesetItem[] = [];
    const failures: RestoreFailure[] = [];
    for (const { change, ownedValues } of steps) {
      const result = await this.#validate(change);
      if (result instanceof Rejected) {
        failures.push({ key: change.key, rejection: result });
        const partialRestore = ownedValues && (await this.#restoreValidValues(ownedValues));
        if (partialRestore) items.push(partialRestore);
      } else items.push(result);
    }
    const failure = describeFailures(failures);
    // A retry that changes nothing must not add to the log, or notify again.
    if (failure !== null && failure === changeRequest.problem && items.length === 0) return false;
    // The change counts as undone only if it had something to restore, and all of that was restored.
    const isComplete = undo.isComplete && failure === null && steps.length + released.length > 0;
    await this.consensus.executeAsSystem(expireChanges, {
      changesetId: randomUUID(),
      title: shorten(`Expired: ${title}`, maxTitleLength),
      note: expiryNote,
      reverts: isComplete ? id : null,
      ...(items.length > 0 && { undo: { ...undo, isComplete } }),
      items,
      ends: id, // The change request that expires.
      kept: [...new Set([...takenOverKeys, ...failures.map(({ key }) => key)])], // The configs not fully restored.
      failure,
      released,
    });
    return failure === null;
  }

  /** Expires a change early. It counts as an undo by the caller, so it needs the same roles and approvals as one. */
  async expireNow(id: string, dto: ExpireRequestDto, context: RequestContext): Promise<void> {
    if (this.consensus.findRepeated(context)) return;
    const changeRequest = requireChangeRequest(this.consensus.state, context, id);
    if (changeRequest.until === null)
      reject('request-not-ready', 'This is not a temporary change. Undo or withdraw it instead.');
    if (changeRequest.state !== 'published')
      reject('request-not-ready', 'This temporary change is not published yet. Withdraw it instead.');
    // This rejects callers who cannot see all of its projects.
    const { hasDeletedProject } = await this.plans.load(id, context);
    const { undo: planned, steps } = await this.#plan(changeRequest, context.deadline);
    const undo = { ...planned, isComplete: planned.isComplete && !hasDeletedProject };
    if (steps.length === 0)
      reject('request-closed', 'Later changes have replaced all of its values, so nothing is left to expire.');
    const title = shorten(`Expired: ${changeRequest.title}`, maxTitleLength);
    const items = steps.map(({ change }) => change);
    await this.changesets.applyOrDryRun({ title, ...intentOf(dto), undo, items }, {}, context);
  }

  /** Returns whether the change owns values only in deleted projects, so that it cannot expire until one is restored. */
  isWaitingForRestore({ id }: ChangeRequestEntity): boolean {
    const { state } = this.consensus;
    return configsOwnedBy(state, id).length === 0 && configsOwnedBy(state, id, { withDeleted: true }).length > 0;
  }

  async #plan({ id }: ChangeRequestEntity, deadline: Deadline): Promise<ExpiryPlan> {
    const { state } = this.consensus;
    const { index, items } = await this.changesetHistory.findUnfiltered(id, deadline);
    const wholeConfigs = items.filter(
      ({ projectId, key }) => state.of(temporaryChanges).get(projectId, key)?.requestId === id,
    );
    const wholeUndo = await this.plans.plan({ index, changesetId: id, items: wholeConfigs }, { deadline });
    const steps: RestoreStep[] = wholeUndo.items.map((change) => ({ change }));
    const released = wholeConfigs
      .map(({ projectId, key }) => ({ projectId, key }))
      .filter(
        ({ projectId, key }) => !wholeUndo.items.some((item) => item.projectId === projectId && item.key === key),
      );
    for (const { projectId, key } of items) {
      // Read each row just before planning, because any write to the config can update it.
      const owned = state.of(temporaryValues).get(projectId, key, id);
      if (owned) steps.push({ ownedValues: owned, change: (await this.plans.planExpiry(owned)).change });
    }
    const takeovers = await this.history.at(this.consensus.appliedIndex, deadline, (transaction) =>
      transaction.query<TakeoverRow[]>(takeoversSql, [id]),
    );
    // An undo leaves a value alone if a later write has replaced it, which is a takeover too.
    const takenOver = [...wholeUndo.leftAlone, ...takeovers.filter((row) => isStillTakenOver(state, id, row))];
    const keys = new Set(takenOver.map(({ key }) => key));
    const takenOverKeys = items.map(({ key }) => key).filter((key) => keys.has(key));
    const undo = { index, changesetId: id, isComplete: takenOverKeys.length === 0 };
    return { undo, steps, released, takenOverKeys };
  }

  /** Tries the original values one by one. Returns a write that restores the valid ones, if there are any. */
  async #restoreValidValues(owned: TemporaryValuesEntity): Promise<ChangesetItem | undefined> {
    if (owned.inverse === null) return undefined; // Only the schema or the base version is left to restore.
    const restorable: number[] = [];
    let item: ChangesetItem | undefined;
    // Only a plan reveals the number of values, so the first iteration corrects this count.
    let count = 1;
    for (let position = 0; position < Math.min(count, maxSingleValues); position++) {
      // A concurrent write has replaced the row. `schema-changed` is the internal code for "validate again".
      if (this.consensus.state.of(temporaryValues).get(owned.projectId, owned.key, owned.requestId) !== owned)
        reject('schema-changed');
      const { change, valueCount } = await this.plans.planExpiry(owned, [...restorable, position]);
      count = valueCount;
      const result = await this.#validate(change);
      const current = this.consensus.state.of(configs).get(owned.projectId, owned.key);
      if (result instanceof Rejected) continue;
      const hasNoEffect = 'content' in result && result.content === current?.content;
      if (hasNoEffect) continue;
      restorable.push(position);
      item = result;
    }
    return item;
  }

  /** Returns the validated item or a permanent rejection. Throws if a retry may succeed. */
  async #validate(change: ChangeInput): Promise<ChangesetItem | Rejected> {
    try {
      return await this.validator.validateAsSystem(change);
    } catch (error) {
      const rejection = asItemRejection(error);
      if (rejection.code === 'schema-changed' || rejection.code === 'config-not-found') throw rejection;
      return rejection;
    }
  }
}

/** Undoing a takeover returns the values to the temporary change, but may not return a config that it created. */
function isStillTakenOver(state: StateView, requestId: string, takeover: TakeoverRow): boolean {
  const { projectId, key, isUndone, isCreation } = takeover;
  if (!isUndone) return true;
  const isOwnedAgain = state.of(temporaryValues).get(projectId, key, requestId) !== undefined;
  return isCreation && !isOwnedAgain && state.of(configs).get(projectId, key) !== undefined;
}

/** Describes the first failure and counts the others. Returns null if there are none. */
function describeFailures([first, ...others]: readonly RestoreFailure[]): string | null {
  if (!first) return null;
  const { code, detail } = first.rejection;
  const text =
    describeErrors(detail.errors) ?? detail.detail ?? (code === 'schema-changed' ? code : problems[code].title);
  const sentence = inCurrentWording(text).replace(/\.?$/, '.');
  const more = others.length === 0 ? '' : ` ${others.length} more configs also keep their temporary values.`;
  return `Could not restore ${first.key}. ${sentence}${more}`;
}
