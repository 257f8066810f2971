// Change requests and the scheduler in the reference model.
import { isTag, tagsOf, withCells } from './content';
import type { Cells, MaybeContent } from './content';
import { minuteMs, needsAdmin, Refusal, refuse, roles } from './model';
import type { Change, Config, Intent, Model, Person, Project, Write } from './model';

const maxDelayMs = 15 * minuteMs;

/** A write with `patch` is applied to the content at publication. Any other is pinned to the config's version. */
export interface Item extends Write {
  readonly patch?: Cells;
}

export function patchItem(config: Config, patch: Cells): Item {
  const { content } = config;
  if (!content) refuse('no such config');
  if (Object.keys(patch).some((cell) => patch[cell] === undefined && !(cell in content))) refuse('nothing to remove');
  return { config, patch, after: withCells(content, patch), named: Object.keys(patch) };
}

export interface RequestOptions {
  readonly publishAt?: number;
  readonly until?: number;
  readonly publishOnApproval?: boolean;
  readonly undoes?: Intent['undoes'];
}

export class ChangeRequest {
  readonly approvers = new Set<Person>();
  readonly until: number | undefined;
  readonly project: Project;
  stage: 'pending' | 'failed' | 'withdrawn' | 'published' | 'expired' = 'pending';
  change: Change | undefined;
  readonly #opened: readonly { item: Item; content: MaybeContent; version: number; writeCount: number }[];
  readonly #needsAdmin: boolean;
  #isStoppedByEmergency = false;

  constructor(
    private readonly model: Model,
    readonly author: Person,
    readonly items: readonly Item[],
    readonly options: RequestOptions,
  ) {
    model.validate(items, author);
    this.until = options.until;
    this.project = items[0]?.config.project ?? refuse('no items');
    this.#needsAdmin = items.some(needsAdmin);
    this.#opened = items.map((item) => {
      const { content, version, writes } = item.config;
      return { item, content, version, writeCount: writes.length };
    });
    model.requests.push(this);
    if (this.isApproved && options.publishAt === undefined) this.publish();
  }

  get name(): string {
    return `request ${this.model.requests.indexOf(this)}`;
  }
  get isApproved(): boolean {
    return !this.project.isProtected || this.approvers.size > 0;
  }
  get isLive(): boolean {
    return this.model.configs.some(({ owned }) => owned.some(({ request }) => request === this));
  }

  /** The state that the API reports. */
  get state(): string {
    if (this.stage === 'pending') return this.isApproved ? 'approved' : 'open';
    if (this.stage === 'expired') return this.isLive ? 'failed' : 'ended';
    return this.stage === 'published' && this.until !== undefined && !this.isLive ? 'ended' : this.stage;
  }

  /** Whether a later write has voided the approval. */
  get isBehind(): boolean {
    return this.#opened.some(({ item: { config, patch }, content, version, writeCount }) => {
      if (!patch) return config.writes.length > writeCount;
      const current = config.content;
      if (!current || current['schema'] !== content?.['schema'] || this.#isStoppedByEmergency) return true;
      if (config.versions.slice(version).some((later) => !later.content)) return true;
      return Object.entries(patch).some(([cell, value]) => {
        if (isTag(cell)) return !value && tagsOf(current).indexOf(cell) !== tagsOf(content).indexOf(cell);
        if (value === undefined && !(cell in current)) return true;
        // A secret reference is an object, so it is guarded even in a scheduled change.
        return (this.options.publishAt === undefined || cell === '/password') && current[cell] !== content?.[cell];
      });
    });
  }

  isRunning(now: number): boolean {
    return this.stage === 'published' && this.until !== undefined && now < this.until;
  }

  noteEmergency(config: Config, cells: readonly string[]): void {
    if (this.options.publishAt === undefined) return;
    this.#isStoppedByEmergency ||= this.items.some(
      (item) => item.config === config && cells.some((cell) => cell in (item.patch ?? {})),
    );
  }

  #requireRole(person: Person): void {
    if (this.#needsAdmin && roles[person] !== 'admin') refuse('needs the admin role');
  }

  approve(by: Person): void {
    if (this.stage !== 'pending' && this.stage !== 'failed') refuse('not pending');
    if (by === this.author) refuse('authors cannot approve');
    this.#requireRole(by);
    this.approvers.add(by);
    if (this.options.publishOnApproval && this.options.publishAt === undefined) this.publishOrFail();
  }

  withdraw(): void {
    if (this.stage !== 'pending' && this.stage !== 'failed') refuse('not pending');
    this.stage = 'withdrawn';
  }

  publish(by?: Person): void {
    const { now } = this.model;
    const { publishAt = now } = this.options;
    if (by) this.#requireRole(by);
    if ((this.stage !== 'pending' && this.stage !== 'failed') || !this.isApproved) refuse('not approved');
    // A person can still publish a late change, unless it is a patch, whose approval covers any value at that time.
    const isLate = now > publishAt + maxDelayMs && (!by || this.items.some(({ patch }) => patch));
    if (now < publishAt || isLate || now >= (this.until ?? Infinity)) refuse('not its time');
    if (this.isBehind) refuse('behind');
    const writes = this.items.map((item) => (item.patch ? patchItem(item.config, item.patch) : item));
    if (writes.some(({ restores = [] }) => restores.some(({ request }) => !request.isRunning(now))))
      refuse('the expiry has passed');
    this.change = this.model.commit(writes, { by: this.author, request: this, undoes: this.options.undoes });
    this.stage = 'published';
  }

  publishOrFail(): void {
    try {
      this.publish();
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      this.stage = 'failed';
    }
  }

  #planExpiry(): Write[] {
    return this.project.configs.flatMap((config) =>
      config.owned
        .filter(({ request }) => request === this)
        .map(({ originals, baseVersion }) => {
          const reverses = this.change?.writes.find((written) => written.config === config);
          const undoesPromotion = reverses?.baseVersion === config.baseVersion;
          const after = config.restore(originals, undoesPromotion ? config.baseVersion : baseVersion);
          return { config, after, reverses, ends: this, baseVersion: undoesPromotion ? baseVersion : undefined };
        }),
    );
  }

  expireNow(intent: Intent): void {
    if (!this.isLive) refuse('owns no values');
    this.model.commit(this.#planExpiry(), intent);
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
        const next = withCells(after, { [cell]: cell === '' ? originals[cell] : write.after?.[cell] });
        if (this.model.isValid(config, next)) after = next;
      }
      return { config, after, reverses: write.reverses };
    });
    this.model.commit(writes, {});
  }

  /** When the scheduler next has work for it. */
  get dueAt(): number | undefined {
    if (this.project.isDeleted) return undefined;
    if (this.stage === 'pending') return this.options.publishAt;
    return this.stage === 'published' || (this.state === 'failed' && this.stage === 'expired') ? this.until : undefined;
  }
}

/** Runs due work by time, expiries first, then in opening order. */
export function runDueWork({ requests, now }: Model): void {
  const rank = ({ stage }: ChangeRequest): number => (stage === 'pending' ? 1 : 0);
  const due = requests
    .filter(({ dueAt }) => dueAt !== undefined && dueAt <= now)
    .sort((one, other) => one.dueAt! - other.dueAt! || rank(one) - rank(other));
  for (const request of due)
    if (request.stage !== 'pending') request.expire();
    else request.publishOrFail();
}
