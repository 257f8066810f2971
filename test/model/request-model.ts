// Change requests and the scheduler in the reference model.
import {
  type Cells,
  changedCells,
  isSame,
  isTag,
  type MaybeContent,
  pick,
  tagsOf,
  withCells,
  withTagsByAge,
} from './content';
import {
  type Change,
  type Config,
  hasParticipants,
  type Intent,
  minuteMs,
  type Model,
  needsAdmin,
  type Person,
  type Project,
  Refusal,
  refuse,
  type Reviewer,
  roleOf,
  type Write,
} from './model';
import { hasAmbiguousList, hasDeletedProject, planUndo, rebase } from './plans';
import { isBlockedByErasure, isUndoGone } from './retention-model';
import { Rollout } from './rollout-model';

const maxDelayMs = 15 * minuteMs;

/** A write with `patch` is applied to the content at publication. Any other is pinned to the config's version. */
export interface Item extends Write {
  readonly patch?: Cells;
}

export function patchItem(config: Config, patch: Cells, { isGuarded = false } = {}): Item {
  const { content } = config;
  if (!content) refuse('no such config');
  if (!isGuarded && Object.keys(patch).some((cell) => patch[cell] === undefined && !(cell in content)))
    refuse('nothing to remove');
  return { config, patch, after: withCells(content, patch), named: Object.keys(patch) };
}

export const isStageable = (items: readonly Item[]): boolean =>
  items.every(({ config, after }) => config.content && after && config.project === items[0]!.config.project);

export interface RequestOptions {
  readonly publishAt?: number;
  readonly until?: number;
  readonly publishOnApproval?: boolean;
  readonly reverts?: Change;
  readonly hasStages?: boolean;
}

/** An item, and its config at the time when the item was written. */
interface Opened {
  readonly item: Item;
  readonly content: MaybeContent;
  readonly version: number;
  readonly writeCount: number;
  readonly needsAdmin: boolean;
}

export class ChangeRequest {
  readonly approvers = new Set<Reviewer>();
  stage: 'pending' | 'failed' | 'rejected' | 'withdrawn' | 'published' | 'expired' = 'pending';
  options: RequestOptions = {};
  change: Change | undefined;
  /** All its rollouts, oldest first. */
  readonly attempts: Rollout[] = [];
  /** Its latest rollout, unless it was edited or withdrawn since. */
  rollout: Rollout | undefined;
  #opened: readonly Opened[] = [];
  /** The projects whose lists left out each approver at the time. That approval never counts for them. */
  readonly #unlistedIn = new Map<Reviewer, readonly Project[]>();
  #isStoppedByEmergency = false;
  #hasLostProject = false;

  constructor(
    private readonly model: Model,
    readonly author: Person,
    items: readonly Item[],
    options: RequestOptions,
    /** The change request that this one reopens. */
    private readonly original?: ChangeRequest,
  ) {
    this.#store(items, options);
    original?.withdraw();
    const { publishAt, until, publishOnApproval } = original?.options ?? options;
    const isImmediate = !original && until !== undefined;
    try {
      if (this.isApproved && publishAt === undefined && (publishOnApproval || isImmediate)) this.#publishOrStart();
    } catch (error) {
      // A copy that cannot be published yet stays open.
      if (!original || !(error instanceof Refusal)) throw error;
    }
    model.requests.push(this);
  }

  #store(items: readonly Item[], options: RequestOptions): void {
    if (options.hasStages && !isStageable(items)) refuse('cannot be staged');
    this.model.validate(items, this.author);
    if (items.length === 0) refuse('no items');
    if (this.model.now >= (options.until ?? Infinity)) refuse('the expiry has passed');
    if (!options.hasStages && items.some(({ config, after }) => this.model.needsStages({ config, after })))
      refuse('needs stages');
    this.#removeRollout();
    const earlier = [...this.#opened, ...(this.original?.opened ?? [])];
    this.#opened = items.map((item) => {
      const { content, writes } = item.config;
      // An item that needed no rebase keeps its version, even if a secret rotation has added another.
      const { version } = earlier.find((opened) => opened.item === item) ?? item.config;
      return { item, content, version, writeCount: writes.length, needsAdmin: needsAdmin(item) };
    });
    this.options = options;
    this.stage = 'pending';
    this.approvers.clear();
    this.#isStoppedByEmergency = this.#hasLostProject = false;
  }

  #removeRollout(): void {
    this.rollout?.halt();
    this.rollout = undefined;
  }

  /** Its place in the opening order. */
  get position(): number {
    return this.model.requests.indexOf(this);
  }
  get name(): string {
    return `request ${this.position}`;
  }
  get opened(): readonly Opened[] {
    return this.#opened;
  }
  get items(): Item[] {
    return this.#opened.map(({ item }) => item);
  }
  get until(): number | undefined {
    return this.options.until;
  }
  /** Leaves out deleted projects. */
  get projects(): Project[] {
    return this.model.projects.filter((project) => this.items.some(({ config }) => config.project === project));
  }
  get unapprovedProjects(): Project[] {
    return this.projects.filter(
      (project) => project.isProtected && ![...this.approvers].some((person) => this.#hasApproved(person, project)),
    );
  }
  get approvalCount(): number {
    return [...this.approvers].filter((person) => this.projects.some((project) => this.#hasApproved(person, project)))
      .length;
  }
  get isApproved(): boolean {
    return this.unapprovedProjects.length === 0;
  }
  get isEditable(): boolean {
    return this.stage === 'pending' || this.stage === 'failed' || this.stage === 'rejected';
  }
  get isLive(): boolean {
    return this.model.configs.some((config) => this.#owns(config));
  }

  /** The state that the API reports. */
  get state(): string {
    if (this.stage === 'pending') return this.isApproved ? 'approved' : 'open';
    if (this.stage === 'expired') return this.isLive ? 'failed' : 'ended';
    return this.stage === 'published' && this.until !== undefined && !this.isLive ? 'ended' : this.stage;
  }

  /** Whether a later write has voided the approval. */
  get isBehind(): boolean {
    return !this.rollout?.isActive && this.#opened.some((opened) => this.#isOutdated(opened));
  }

  #isOutdated(opened: Opened): boolean {
    const {
      item: { config, patch },
      content,
      version,
      writeCount,
    } = opened;
    if (!patch) return config.writes.length > writeCount;
    return (
      this.#isStoppedByEmergency ||
      this.#isLate ||
      this.#breaksGuards(opened) ||
      config.content?.['schema'] !== content?.['schema'] ||
      config.versions.slice(version).some((later) => !later.content)
    );
  }

  get #isLate(): boolean {
    return this.model.now > (this.options.publishAt ?? Infinity) + maxDelayMs;
  }

  #breaksGuards({ item: { config, patch = {} }, content }: Opened): boolean {
    const current = config.content;
    if (!current) return true;
    return Object.entries(patch).some(([cell, value]) => {
      if (isTag(cell)) return !value && tagsOf(current).indexOf(cell) !== tagsOf(content).indexOf(cell);
      // A secret reference is an object, so it is guarded even in a scheduled change.
      return (this.options.publishAt === undefined || cell === '/password') && current[cell] !== content?.[cell];
    });
  }

  #owns({ owned }: Config): boolean {
    return owned.some(({ request }) => request === this);
  }

  #mayChange(person: Reviewer, project: Project): boolean {
    const role = roleOf(person, project);
    const isForAdmins = this.#opened.some((opened) => opened.item.config.project === project && opened.needsAdmin);
    return role === 'admin' || (role === 'editor' && !isForAdmins);
  }

  #mayReview(person: Reviewer, project: Project): boolean {
    return this.#mayChange(person, project) && project.letsReview(person);
  }

  #hasApproved(person: Reviewer, project: Project): boolean {
    return (
      this.approvers.has(person) && this.#mayReview(person, project) && !this.#unlistedIn.get(person)?.includes(project)
    );
  }

  isRunning(now: number): boolean {
    return this.stage === 'published' && this.until !== undefined && now < this.until;
  }

  noteEmergency({ config, after, named = [] }: Write): void {
    if (this.options.publishAt === undefined) return;
    const cells = [...changedCells(config.content, after), ...named];
    // A patch removes a list entry by its position.
    const movesEntry = (position: number): boolean => tagsOf(config.content)[position] !== tagsOf(after)[position];
    this.#isStoppedByEmergency ||= this.#opened.some(
      ({ item, content }) =>
        item.config === config &&
        Object.entries(item.patch ?? {}).some(
          ([cell, value]) => cells.includes(cell) || (!value && movesEntry(tagsOf(content).indexOf(cell))),
        ),
    );
  }

  /** Without another project, it is hidden and restored together with the deleted one. */
  noteDeletion(project: Project): void {
    if (this.rollout?.project === project) this.rollout.halt();
    if (this.projects.length === 0 || !this.items.some(({ config }) => config.project === project)) return;
    if (this.stage !== 'pending' && this.stage !== 'failed') return;
    this.stage = 'failed';
    this.#hasLostProject = true;
  }

  /** Once it is undone, undoing an earlier takeover no longer revives it. */
  endIfUndone(): void {
    const configs = this.model.allProjects.flatMap((project) => project.configs);
    if (this.until !== undefined && !configs.some((config) => this.#owns(config))) this.stage = 'expired';
  }

  #hasAuthor(person: Reviewer): boolean {
    return person === this.author || (this.original !== undefined && this.original.#hasAuthor(person));
  }

  #requireReviewer(person: Reviewer): void {
    if (!this.isEditable) refuse('closed');
    const allowed = this.projects.filter((project) => this.#mayReview(person, project));
    if (allowed.length < this.projects.length && !allowed.some(({ isProtected }) => isProtected))
      refuse('lacks a role');
  }

  approve(by: Reviewer): void {
    this.#requireReviewer(by);
    if (this.stage === 'rejected' || this.#hasAuthor(by)) refuse('cannot approve');
    const isNew = this.projects.some((project) => this.#mayReview(by, project) && !this.#hasApproved(by, project));
    const isRepeated = this.stage === 'failed' && !isNew;
    if (isNew)
      this.#unlistedIn.set(
        by,
        this.projects.filter((project) => !project.letsReview(by)),
      );
    this.approvers.add(by);
    const { publishOnApproval, publishAt } = this.options;
    if (publishOnApproval && publishAt === undefined && this.isApproved && !isRepeated && !this.rollout)
      this.publishOrFail();
  }

  reject(by: Reviewer): void {
    this.#requireReviewer(by);
    this.rollout?.halt();
    this.stage = 'rejected';
    this.approvers.clear();
  }

  withdraw(): void {
    if (!this.isEditable) refuse('closed');
    this.#removeRollout();
    this.stage = 'withdrawn';
  }

  /** An edited promotion is still a promotion. */
  edit(items: readonly Item[], options: RequestOptions): void {
    if (!this.isEditable) refuse('closed');
    const baseVersionOf = ({ config, patch }: Item): number | undefined =>
      patch ? undefined : this.items.find((item) => item.config === config)?.baseVersion;
    this.#store(
      items.map((item) => ({ ...item, baseVersion: baseVersionOf(item) })),
      options,
    );
  }

  /** Rebases the items onto the current contents. It then needs a new approval, and loses a time that has passed. */
  update(): void {
    if (!this.isEditable) refuse('closed');
    if (this.isBehind) this.#store(...this.#rebased());
  }

  /** Replaces it by a rebased copy with another author. */
  reopen(by: Person): ChangeRequest {
    if (!this.isEditable) refuse('closed');
    if (!this.projects.every((project) => this.#mayChange(by, project))) refuse('needs the admin role');
    return new ChangeRequest(this.model, by, ...this.#rebased(), this);
  }

  #rebased(): [readonly Item[], RequestOptions] {
    const { publishAt = Infinity, until, reverts, hasStages } = this.options;
    const items = reverts
      ? this.#planUndo(reverts).writes
      : this.#opened.flatMap((opened) => this.#rebase(opened) ?? []);
    return [items, publishAt <= this.model.now ? { until, hasStages } : this.options];
  }

  #rebase(opened: Opened): Item | undefined {
    const { item, content, writeCount } = opened;
    const { config, patch } = item;
    if (patch) return this.#breaksGuards(opened) ? refuse('a guard is broken') : patchItem(config, patch);
    if (config.writes.length === writeCount) return item;
    if (this.items.some((other) => other.baseVersion === Infinity && other.config.base === config))
      refuse('the base of an included override has changed');
    return rebase(item, content);
  }

  #planUndo(change: Change): { writes: Write[]; undoes: Intent['undoes'] } {
    const plan = planUndo(this.model, change);
    const writes = plan.writes.filter(({ config }) => this.items.some((item) => item.config === config));
    // Without its contents, the change is assumed to remain in a config that the undo leaves out.
    const isComplete = plan.isComplete && writes.length === plan.writes.length && !isUndoGone(change);
    return { writes, undoes: { change, isComplete, isAmbiguous: change.writes.some(hasAmbiguousList) } };
  }

  /** Publishing and starting a rollout have the same conditions. */
  #planPublication(by?: Person): { writes: readonly Write[]; undoes: Intent['undoes']; isDue: boolean } {
    const { now } = this.model;
    const { publishAt = now, reverts } = this.options;
    if (by && !this.projects.every((project) => this.#mayChange(by, project))) refuse('needs the admin role');
    if ((this.stage !== 'pending' && this.stage !== 'failed') || !this.isApproved) refuse('not approved');
    if (this.#hasLostProject || this.items.some(({ config }) => config.project.isDeleted)) refuse('lost a project');
    // A person can still publish a late change, unless it is a patch, which is behind by then.
    if (now < publishAt || (this.#isLate && !by) || now >= (this.until ?? Infinity)) refuse('not its time');
    // The first creation of a key only requires that the config does not exist, as in earlier releases.
    const pinned = this.#opened.filter(({ item, version }) => version > 0 || item.config.content);
    if (pinned.some((opened) => this.#isOutdated(opened))) refuse('behind');
    const { writes, undoes } = reverts
      ? this.#planUndo(reverts)
      : {
          writes: this.items.map((item) =>
            item.patch ? patchItem(item.config, item.patch, { isGuarded: true }) : item,
          ),
          undoes: undefined,
        };
    const isPlanned = ({ config, after }: Item): boolean =>
      writes.some((write) => write.config === config && isSame(write.after, after));
    if (reverts && !this.items.every(isPlanned)) refuse('the undo has changed');
    if (isBlockedByErasure(this)) refuse('a takeover was erased');
    return { writes, undoes, isDue: !by && this.options.publishAt !== undefined };
  }

  publish(by?: Person): void {
    if (this.options.hasStages) refuse('has stages');
    const { writes, ...intent } = this.#planPublication(by);
    this.change = this.model.commit(writes, { by: this.author, request: this, ...intent });
    this.stage = 'published';
  }

  start(by?: Person, { allowsUnstaged = false } = {}): void {
    if (!this.options.hasStages || this.rollout?.isActive) refuse('has no rollout to start');
    const { writes, undoes, isDue } = this.#planPublication(by);
    this.model.validate(writes, this.author);
    if (!undoes && !isDue && writes.some(({ config }) => config.rollout)) refuse('in another rollout');
    const hasInstances = hasParticipants(writes.map(({ config }) => config));
    if (!hasInstances && !allowsUnstaged) refuse('no participants');
    this.stage = 'pending';
    this.rollout = new Rollout(this.model, this, writes, undoes);
    this.attempts.push(this.rollout);
    if (!hasInstances) this.rollout.finish();
  }

  #publishOrStart(): void {
    if (this.options.hasStages) this.start();
    else this.publish();
  }

  publishOrFail(): void {
    try {
      this.#publishOrStart();
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      this.stage = 'failed';
    }
  }

  #planExpiry(): Write[] {
    return this.model.configs.flatMap((config) =>
      config.owned
        .filter(({ request }) => request === this)
        .map((owned) => {
          const { originals, baseVersion, promotedVersion } = owned;
          const reverses = this.change?.writes.find((written) => written.config === config);
          const undoesPromotion = promotedVersion === config.baseVersion;
          const restored = config.afterExpiryOf(owned);
          // A scheduled change may be guarded by a list position before the model can take the order from the node.
          const after = tagsOf(originals).some((tag) => originals[tag]) ? withTagsByAge(restored) : restored;
          return { config, after, reverses, ends: this, baseVersion: undoesPromotion ? baseVersion : undefined };
        }),
    );
  }

  /** An expiry undoes the whole change unless a takeover still stands, or its undo did not give a created config back. */
  #asUndo(leavesValues: boolean): Intent['undoes'] {
    const { changes } = this.model;
    const hasTakeover = changes.some(
      (change) =>
        change.writes.some(({ taken }) => taken.some(({ request }) => request === this)) &&
        !changes.some(({ undoes }) => undoes?.change === change && undoes.isComplete),
    );
    const leavesConfig = changes
      .flatMap(({ writes }) => writes)
      .some(
        ({ config, taken, version }) =>
          taken.some(({ request, originals }) => request === this && '' in originals && !originals['']) &&
          !config.project.isDeleted &&
          config.content &&
          // A config that was recreated later does not belong to this change.
          !config.writes.some((later) => later.version > version && !later.before && !later.reverses) &&
          !this.#owns(config),
      );
    return this.change && { change: this.change, isComplete: !leavesValues && !hasTakeover && !leavesConfig };
  }

  expireNow(intent: Intent): void {
    if (!this.isLive) refuse('owns no values');
    this.model.commit(this.#planExpiry(), { ...intent, undoes: this.#asUndo(hasDeletedProject(this.change!)) });
  }

  /** Restores the values that are valid. The change keeps the others, and the scheduler tries again. */
  expire(): void {
    this.stage = 'expired';
    const writes = this.#planExpiry().map((write): Write => {
      const { config } = write;
      if (this.model.isValid(config, write.after)) return write;
      const { originals } = config.owned.find(({ request }) => request === this)!;
      let after = config.content;
      for (const cell of Object.keys(originals).filter((name) => name !== 'schema')) {
        const next = withCells(after, pick(write.after, [cell]));
        if (this.model.isValid(config, next)) after = next;
      }
      return { config, after, reverses: write.reverses };
    });
    this.model.commit(writes, { undoes: this.#asUndo(writes.some(({ ends }) => !ends)) });
  }

  /** When the scheduler next has work for it. */
  get dueAt(): number | undefined {
    if (this.projects.length === 0) return undefined;
    if (this.stage === 'pending') return this.rollout ? undefined : this.options.publishAt;
    return this.stage === 'published' || (this.state === 'failed' && this.stage === 'expired') ? this.until : undefined;
  }
}

/** Runs due work by time, expiries first, then in opening order. */
export function runDueWork({ requests, now }: Model): void {
  const rank = ({ stage }: ChangeRequest): number => (stage === 'pending' ? 1 : 0);
  const due = requests
    .filter(({ dueAt }) => dueAt !== undefined && dueAt <= now)
    .sort((one, other) => one.dueAt! - other.dueAt! || rank(one) - rank(other));
  const expiring = due.filter(({ stage }) => stage === 'published');
  for (const request of due)
    if (request.stage !== 'pending') request.expire();
    else request.publishOrFail();
  // The first retry of a failed expiry has no delay, and a later step may have removed the value that blocked it.
  for (const request of expiring) if (request.state === 'failed') request.expire();
}
