import { LRUCache } from 'lru-cache';
import { unpooledFromString } from '../../../common/unpooled-buffer';
import type { PermittedConfigs } from '../../../access/projects/api-key-grant';
import { toConfigJson } from '../project-json';
import type { BufferedChange, BufferedChanges } from './change-ring';

/**
 * All streams need a change at about the same time, so a frame only has to stay cached until the slower streams catch
 * up.
 */
const maxCacheBytes = 8 * 1024 ** 2;
const entryOverheadBytes = 200;

/** The keys that a client named, or else the configs that its API key is limited to, or null for the whole project. */
export type WatchedKeys = ReadonlySet<string> | PermittedConfigs | null;

/** The consumer of a stream. Services get secrets resolved; users get the references. */
export type Audience = 'services' | 'users';

const toChangeJson = ({ key, version, content, resolved }: BufferedChange): string =>
  content === null
    ? `{"key":${JSON.stringify(key)},"version":${version},"deleted":true}`
    : toConfigJson({ key, version, content }, resolved !== undefined);

/** Encodes one server-sent event. The data fits on one line, because canonical JSON has no line breaks. */
function encode(index: number, changes: readonly BufferedChange[]): Buffer {
  const [first, ...others] = changes;
  const isSingle = first !== undefined && others.length === 0;
  const data = isSingle ? toChangeJson(first) : `[${changes.map(toChangeJson).join(',')}]`;
  return unpooledFromString(`id: ${index}\nevent: ${isSingle ? 'change' : 'changes'}\ndata: ${data}\n\n`);
}

const withResolvedSecrets = (change: BufferedChange): BufferedChange => ({
  ...change,
  content: change.resolved ?? change.content,
});

/** Encodes server-sent events, once for all watchers of the same audience. */
export class EventFrames {
  readonly #cache = new LRUCache<BufferedChanges, Buffer>({
    maxSize: maxCacheBytes,
    sizeCalculation: ({ length }) => length + entryOverheadBytes,
  });
  /** Consecutive streams usually need the same frame. */
  #last: { event: BufferedChanges; keys: WatchedKeys; frame: Buffer | null | undefined } | undefined;

  constructor(private readonly audience: Audience) {}

  /**
   * Returns the frame for an event, or undefined if the event contains none of the watched keys. Returns null if this
   * node could not resolve a secret in the event, in which case the stream must resync.
   */
  of(event: BufferedChanges, keys: WatchedKeys): Buffer | null | undefined {
    if (this.#last?.event !== event || this.#last.keys !== keys)
      this.#last = { event, keys, frame: this.#select(event, keys) };
    return this.#last.frame;
  }

  #select(event: BufferedChanges, keys: WatchedKeys): Buffer | null | undefined {
    const { index, changes } = event;
    const watched = keys === null ? changes : changes.filter(({ key }) => keys.has(key));
    if (watched.length === 0) return undefined;
    if (this.audience === 'services' && watched.some(({ resolved }) => resolved === null)) return null;
    if (watched.length < changes.length) return encode(index, this.#forAudience(watched));
    const cached = this.#cache.get(event);
    if (cached) return cached;
    const frame = encode(index, this.#forAudience(changes));
    this.#cache.set(event, frame);
    return frame;
  }

  #forAudience(changes: readonly BufferedChange[]): readonly BufferedChange[] {
    return this.audience === 'users' ? changes : changes.map(withResolvedSecrets);
  }
}

/** Yields a resync event with all watched configs, in the format of the read API. */
export function* resyncFrames(index: number, project: Iterable<Buffer | string>): Generator<Buffer | string> {
  yield `id: ${index}\nevent: resync\ndata: `;
  yield* project;
  yield '\n\n';
}

/** The first frame of a stream. It sets the client's reconnect delay and starting position. */
export const openingFrame = (position: number, retryMs: number): string =>
  `: watching\nretry: ${retryMs}\n${position < 0 ? '' : `id: ${position}\n`}\n`;

/**
 * A keep-alive comment, the age of this node's state in milliseconds, and the position up to which there are no further
 * events. EventSource ignores the age.
 */
export const heartbeatFrame = (position: number, ageMs: number): string =>
  `: still here\n${Number.isFinite(ageMs) ? `age: ${Math.ceil(ageMs)}\n` : ''}id: ${position}\n\n`;
