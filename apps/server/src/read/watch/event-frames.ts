import { LRUCache } from 'lru-cache';
import { textInOwnMemory } from '../../common/own-memory';
import { plainText } from '../project-text';
import type { ToldChange, ToldChanges } from './change-ring';

/** Streams need a change at about the same time, so a frame only has to stay cached until the slower ones catch up. */
const cacheBytes = 8 * 1024 ** 2;
const entryOverhead = 200;

/** The watched config keys, or null for the whole project. */
export type WatchedKeys = ReadonlySet<string> | null;

/** The consumer of a stream. Services get secrets resolved; users get the references. */
export type Audience = 'services' | 'users';

const changeText = ({ key, version, content }: ToldChange): string =>
  content === null
    ? `{"key":${JSON.stringify(key)},"version":${version},"deleted":true}`
    : plainText({ key, version, content });

/** The data fits on one line, because canonical JSON has no line breaks. */
function encode(index: number, changes: readonly ToldChange[]): Buffer {
  const [first, ...others] = changes;
  const isOne = first !== undefined && others.length === 0;
  const data = isOne ? changeText(first) : `[${changes.map(changeText).join(',')}]`;
  return textInOwnMemory(`id: ${index}\nevent: ${isOne ? 'change' : 'changes'}\ndata: ${data}\n\n`);
}

const withValues = (change: ToldChange): ToldChange => ({ ...change, content: change.filled ?? change.content });

/** Encodes server-sent events, once for all watchers of the same audience. */
export class EventFrames {
  readonly #whole = new LRUCache<ToldChanges, Buffer>({
    maxSize: cacheBytes,
    sizeCalculation: ({ length }) => length + entryOverhead,
  });

  constructor(private readonly audience: Audience) {}

  /**
   * Returns undefined if the event contains none of the watched keys. Returns null if this node could not resolve a
   * secret in it, in which case the stream must resync.
   */
  of(event: ToldChanges, keys: WatchedKeys): Buffer | null | undefined {
    const { index, changes } = event;
    const wanted = keys === null ? changes : changes.filter(({ key }) => keys.has(key));
    if (wanted.length === 0) return undefined;
    if (this.audience === 'services' && wanted.some(({ filled }) => filled === null)) return null;
    if (wanted.length < changes.length) return encode(index, this.#shown(wanted));
    const kept = this.#whole.get(event);
    if (kept) return kept;
    const frame = encode(index, this.#shown(changes));
    this.#whole.set(event, frame);
    return frame;
  }

  #shown(changes: readonly ToldChange[]): readonly ToldChange[] {
    return this.audience === 'users' ? changes : changes.map(withValues);
  }
}

/** Yields a resync event with all watched configs, in the format of the read API. */
export function* resyncFrames(index: number, project: Iterable<Buffer | string>): Generator<Buffer | string> {
  yield `id: ${index}\nevent: resync\ndata: `;
  yield* project;
  yield '\n\n';
}

/** The first frame of a stream. It sets the client's reconnect delay and starting position. */
export const greeting = (position: number, retryMs: number): string =>
  `: watching\nretry: ${retryMs}\n${position < 0 ? '' : `id: ${position}\n`}\n`;

/**
 * A keep-alive comment, the age of this node's state in milliseconds, and the position up to which there are no further
 * events. EventSource ignores the age.
 */
export const heartbeat = (position: number, ageMs: number): string =>
  `: still here\n${Number.isFinite(ageMs) ? `age: ${Math.ceil(ageMs)}\n` : ''}id: ${position}\n\n`;
