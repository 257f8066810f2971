import type { ConfigEntity } from '../../../content/configs/tables/config.entity';
import {
  type ConfigChange,
  type LogEntryChanges,
  onConfigChanges,
  versionsErased,
} from '../../../content/configs/config.events';
import type { DomainEvents } from '../../../storage/consensus/domain-events';
import { projectDeleted, projectRestored } from '../../../access/projects/project.events';
import { Fifo } from './fifo';

/** A config change as buffered for watch streams. */
export interface BufferedChange extends Omit<ConfigChange, 'referring'> {
  /**
   * The content with secrets resolved. Absent if the config has no secret references. Null if this node cannot decrypt
   * a secret, or if the log entry exceeds `maxResolvedCharacters`.
   */
  readonly resolved?: string | null;
}

/** All changes made by one log entry in one project. */
export interface BufferedChanges extends LogEntryChanges {
  readonly changes: readonly BufferedChange[];
}

interface RingEntry extends BufferedChanges {
  readonly projectId: string;
  readonly changes: BufferedChange[];
}

/** Returns a config's content with its secret references resolved. */
type ResolveSecrets = (config: ConfigEntity) => string | null;

export interface RingBounds {
  readonly changes: number;
  /** The approximate memory limit. */
  readonly bytes: number;
}

const defaultBounds: RingBounds = { changes: 65_536, bytes: 128 * 1024 ** 2 };
/**
 * The limit on resolved content per log entry. Rotating a secret changes up to a thousand configs, each of which can
 * expand to a megabyte. Beyond the limit, streams get a `resync` event, which is sent in chunks.
 */
const maxResolvedCharacters = 8 * 1024 ** 2;
const changeOverheadBytes = 300;
/** Estimates the memory that a change uses, at two bytes per character. */
const sizeOf = ({ key, content, resolved }: BufferedChange): number =>
  2 * (key.length + (content?.length ?? 0) + (resolved?.length ?? 0)) + changeOverheadBytes;

/**
 * A ring buffer of recent config changes, indexed by project and log index. Each project has a floor: changes at or
 * below it are unavailable, because they were evicted, erased or part of a loaded snapshot.
 */
export class ChangeRing {
  readonly #projects = new Map<string, Fifo<RingEntry>>();
  readonly #allEntries = new Fifo<RingEntry>();
  /** The index at which the state was last loaded from a snapshot. */
  #snapshotIndex = 0;
  /** The index of each project's latest evicted change. A restored project starts at the index of its restore. */
  readonly #floors = new Map<string, number>();
  #changeCount = 0;
  #bytes = 0;

  constructor(private readonly bounds: RingBounds = defaultBounds) {}

  static from(events: DomainEvents, bounds?: RingBounds, resolveSecrets: ResolveSecrets = () => null): ChangeRing {
    const ring = new ChangeRing(bounds);
    onConfigChanges(events, (projectId, { index, changes }) => {
      let characters = 0;
      for (const { referring, ...change } of changes) {
        const resolved = referring && characters <= maxResolvedCharacters ? resolveSecrets(referring) : null;
        characters += resolved?.length ?? 0;
        ring.add(index, projectId, referring ? { ...change, resolved } : change);
      }
    });
    events.on(projectDeleted, ({ payload: { projectId } }) => ring.#forget(projectId));
    events.on(projectRestored, ({ index, payload: { projectId } }) => ring.#floors.set(projectId, index));
    events.on(versionsErased, ({ payload: { projectId, key, versions } }) => ring.#erase(projectId, key, versions));
    events.onReplaced((appliedIndex) => ring.restart(appliedIndex));
    return ring;
  }

  /** Returns the lowest index after which the ring has all changes of the project. */
  floorOf(projectId: string): number {
    return this.#floors.get(projectId) ?? this.#snapshotIndex;
  }

  /** Changes must be added in log order, and those with the same index and project must be consecutive. */
  add(index: number, projectId: string, change: BufferedChange): void {
    const queue = this.#projects.get(projectId) ?? new Fifo<RingEntry>();
    const last = queue.at(queue.length - 1);
    if (last?.index === index) last.changes.push(change);
    else {
      const entry = { index, projectId, changes: [change] };
      queue.push(entry);
      this.#projects.set(projectId, queue);
      this.#allEntries.push(entry);
    }
    this.#changeCount += 1;
    this.#bytes += sizeOf(change);
    while (this.#changeCount > this.bounds.changes || this.#bytes > this.bounds.bytes) this.#dropOldest();
  }

  /** Returns the project's next group of changes after the index, if any. */
  after(projectId: string, index: number): BufferedChanges | undefined {
    const queue = this.#projects.get(projectId);
    if (!queue) return undefined;
    let [low, high] = [0, queue.length];
    // Fast path: there is usually nothing new, because a stream checks again after each event.
    if ((queue.at(high - 1)?.index ?? 0) <= index) return undefined;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((queue.at(middle)?.index ?? 0) <= index) low = middle + 1;
      else high = middle;
    }
    return queue.at(low);
  }

  /** Clears the ring, because the state was loaded at this index without the changes leading up to it. */
  restart(floor: number): void {
    this.#projects.clear();
    this.#allEntries.clear();
    this.#changeCount = 0;
    this.#bytes = 0;
    this.#floors.clear();
    this.#snapshotIndex = floor;
  }

  /** Forgets a deleted project. Its entries stay in the shared queue until they are evicted. */
  #forget(projectId: string): void {
    this.#projects.delete(projectId);
    this.#floors.delete(projectId);
  }

  /** Drops the contents, and raises the floor so that a stream that has not sent them yet gets a resync instead. */
  #erase(projectId: string, key: string, versions: readonly number[]): void {
    const [queue, erased] = [this.#projects.get(projectId), new Set(versions)];
    for (let position = 0; position < (queue?.length ?? 0); position++) {
      const { index = 0, changes = [] } = queue?.at(position) ?? {};
      for (const [place, change] of changes.entries()) {
        if (change.key !== key || !erased.has(change.version)) continue;
        const emptied = { key, version: change.version, content: null };
        changes[place] = emptied;
        this.#bytes += sizeOf(emptied) - sizeOf(change);
        this.#raiseFloor(projectId, index);
      }
    }
  }

  #raiseFloor(projectId: string, index: number): void {
    this.#floors.set(projectId, Math.max(index, this.floorOf(projectId)));
  }

  #dropOldest(): void {
    const oldest = this.#allEntries.shift();
    if (!oldest) return;
    for (const change of oldest.changes) {
      this.#changeCount -= 1;
      this.#bytes -= sizeOf(change);
    }
    const queue = this.#projects.get(oldest.projectId);
    if (!queue) return;
    this.#raiseFloor(oldest.projectId, oldest.index);
    queue.shift();
    if (queue.length === 0) this.#projects.delete(oldest.projectId);
  }
}
