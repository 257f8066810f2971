import { createHash, randomBytes } from 'node:crypto';
import { renameSync, writeFileSync } from 'node:fs';
import { mkdir, open, readdir, readFile, rename, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { ApiKey } from '../options/api-key';
import type { Clock } from '../common/clock';
import { ignoreInGit } from './ignore-in-git';
import type { LiveValues, ProjectValues } from './live-values';
import { parseProject } from './received-config';

/** The first line of the file. The second line has the format of a `GET /v1/read` response. */
interface CacheHeader {
  readonly format: 1;
  /** SHA-256 of the API key. */
  readonly apiKey: string;
  /** See `ApiKey.project`. Absent in files written by older releases. */
  readonly project?: string;
  /** The config keys that the client loaded, or null for the whole project. */
  readonly keys: readonly string[] | null;
  /** When the values were last confirmed as current, in milliseconds since the epoch. */
  readonly currentAt: number;
  /** SHA-256 of the second line. */
  readonly hash: string;
}

/** Identifies the API key that the values were read with, so that another project's client does not use them. */
type Owner = Required<Pick<CacheHeader, 'apiKey' | 'project'>>;

export type CacheCheck = (configs: LiveValues['configs']) => boolean;

const writeDelayMs = 1_000;
const retryDelayMs = 10_000;
/** A temporary file older than this is abandoned: no write takes that long. */
const abandonedAfterMs = 60_000;
const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex');

/**
 * Stores the values on disk, so that a service can start while no node is reachable. The values and their index are
 * replaced atomically.
 */
export class CacheFile {
  #cancelScheduledWrite: (() => void) | undefined;
  #cancelRetry: (() => void) | undefined;
  #isFailing = false;
  #writing: Promise<boolean> = Promise.resolve(false);
  #hasRemovedLeftovers = false;
  /** The API key of the last read or write. A blocking write cannot wait for the key's file. */
  #lastOwner: Owner | undefined;

  constructor(
    private readonly path: string,
    private readonly keys: readonly string[] | null,
    private readonly apiKey: ApiKey,
    private readonly clock: Clock,
    private readonly warn: (message: string) => void,
    private readonly mayCache: CacheCheck = () => true,
  ) {}

  /** Returns undefined if there is no usable file. */
  async read(): Promise<ProjectValues | undefined> {
    try {
      return await this.#parse(await readFile(this.path, 'utf8'));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
      this.warn(`Ignoring the cache file ${this.path}: ${messageOf(error)}`);
      return undefined;
    }
  }

  /** Schedules a write, so that changes in quick succession are written together. */
  save(values: LiveValues): void {
    this.#cancelScheduledWrite ??= this.clock.after(writeDelayMs, () => void this.flush(values));
  }

  /** Starts a scheduled write now, because its timer does not keep the process alive. */
  flushIfScheduled(values: LiveValues): void {
    if (this.#cancelScheduledWrite) void this.flush(values);
  }

  /** Writes the values one last time. A failure is logged as a warning. */
  async close(values: LiveValues): Promise<void> {
    await this.flush(values);
    this.#cancelRetry?.();
  }

  /** Writes the values now, and resolves with whether the file has them. */
  flush(values: LiveValues): Promise<boolean> {
    this.#cancelScheduledWrite?.();
    this.#cancelScheduledWrite = undefined;
    this.#writing = this.#writing.then(() => this.#writeOrRetryLater(values));
    return this.#writing;
  }

  /** Writes the values before any other code runs. It does nothing unless the file has been read or written before. */
  writeBlocking(values: LiveValues): void {
    const text = this.#lastOwner && this.#format(values, this.#lastOwner);
    if (text === undefined) return;
    const tempPath = tempPathOf(this.path);
    try {
      writeFileSync(tempPath, text, { flag: 'wx', mode: 0o600, flush: true });
      renameSync(tempPath, this.path);
    } catch {
      // The scheduled write that follows each change logs the failure, and retries.
      void rm(tempPath, { force: true }).catch(() => undefined);
    }
  }

  async #writeOrRetryLater(values: LiveValues): Promise<boolean> {
    this.#cancelRetry?.();
    try {
      const isWritten = await this.#write(values);
      this.#isFailing = false;
      return isWritten;
    } catch (error) {
      // A retry is not a scheduled write, or `flushIfScheduled` would keep a finished process alive on a full disk.
      this.#cancelRetry = this.clock.after(retryDelayMs, () => void this.flush(values));
      if (!this.#isFailing) this.warn(`Cannot write the cache file ${this.path}: ${messageOf(error)}`);
      this.#isFailing = true;
      return false;
    }
  }

  async #parse(text: string): Promise<ProjectValues> {
    const end = text.indexOf('\n');
    const body = text.slice(end + 1);
    const header = parseHeader(text.slice(0, Math.max(end, 0)));
    if (!header || header.hash !== hashOf(body)) throw new Error('it is corrupt or was not written by this library');
    // The API key may have been rotated since, so another key of the same project is accepted too.
    if (header.apiKey === (await this.apiKey.hash())) {
      if (header.project !== undefined) this.apiKey.recordProject(header.project);
    } else if (header.project !== (await this.apiKey.project()))
      throw new Error(
        'it was written with another API key, which may belong to a different project or permit other configs',
      );
    const missingKeys = this.#findMissingKeys(header);
    if (missingKeys.length > 0) throw new Error(`it does not include ${missingKeys.join(', ')}`);
    const configs = parseProject(body).filter(({ key }) => this.keys === null || this.keys.includes(key));
    const { index } = JSON.parse(body) as { readonly index: number };
    const ageMs = Math.max(0, this.clock.date() - header.currentAt);
    const { project } = await this.#identify();
    return { index, configs, ageMs, project };
  }

  /** Lists what this client loads but the file lacks, for an error message. Null stands for the whole project. */
  #findMissingKeys({ keys: cachedKeys }: CacheHeader): readonly string[] {
    if (cachedKeys === null) return [];
    const requiredKeys = this.keys ?? ['the whole project'];
    return requiredKeys.filter((key) => !cachedKeys.includes(key));
  }

  async #identify(): Promise<Owner> {
    this.#lastOwner = { apiKey: await this.apiKey.hash(), project: await this.apiKey.project() };
    return this.#lastOwner;
  }

  async #write(values: LiveValues): Promise<boolean> {
    const text = this.#format(values, await this.#identify());
    if (text === undefined) return false;
    await mkdir(dirname(this.path), { recursive: true });
    await ignoreInGit(dirname(this.path), (name) => name.startsWith(basename(this.path)));
    await replaceFile(this.path, text);
    if (!this.#hasRemovedLeftovers) await removeLeftovers(this.path, this.clock.date() - abandonedAfterMs);
    this.#hasRemovedLeftovers = true;
    return true;
  }

  /** Returns undefined if the values must not be cached. */
  #format(values: LiveValues, { apiKey, project }: Owner): string | undefined {
    // Do not cache defaults, or values that were read with another project's key.
    if (values.project !== project) return undefined;
    // The next start would mistake a partial state for a complete one.
    if (values.unavailable.length > 0) return undefined;
    // A value that the service cannot parse would fail the next start.
    if (values.failures.hasInvalidValue || !this.mayCache(values.configs)) return undefined;
    const items = [...values.configs].map(
      ([key, { version, text, hasSecrets }]) =>
        `{"key":${JSON.stringify(key)},"version":${version},${hasSecrets ? '"hasSecrets":true,' : ''}"content":${text}}`,
    );
    const body = `{"index":${values.index},"items":[${items.join()}]}`;
    const currentAt = Math.round(this.clock.date() - values.ageMs);
    const header: CacheHeader = { format: 1, apiKey, project, keys: this.keys, currentAt, hash: hashOf(body) };
    return `${JSON.stringify(header)}\n${body}`;
  }
}

function parseHeader(line: string): CacheHeader | undefined {
  try {
    const header = JSON.parse(line) as Partial<CacheHeader> | null;
    const isComplete = typeof header?.currentAt === 'number' && (header.keys === null || Array.isArray(header.keys));
    return header?.format === 1 && isComplete ? (header as CacheHeader) : undefined;
  } catch {
    return undefined;
  }
}

const tempPathOf = (path: string): string => `${path}.${randomBytes(6).toString('hex')}.new`;

/** Replaces the file atomically: readers see either the old or the new content, even after a power loss. */
async function replaceFile(path: string, text: string): Promise<void> {
  const tempPath = tempPathOf(path);
  try {
    const file = await open(tempPath, 'wx', 0o600);
    try {
      await file.writeFile(text);
      await file.sync();
    } finally {
      await file.close();
    }
    await rename(tempPath, path);
  } catch (error) {
    await rm(tempPath, { force: true });
    throw error;
  }
}

/** Removes temporary files left by killed processes. Skips recent ones, which another process may still be writing. */
async function removeLeftovers(path: string, cutoffTime: number): Promise<void> {
  const names = await readdir(dirname(path));
  const isTempFile = (name: string): boolean =>
    name.startsWith(`${basename(path)}.`) && /^[0-9a-f]{12}\.new$/.test(name.slice(basename(path).length + 1));
  for (const file of names.filter(isTempFile).map((name) => join(dirname(path), name))) {
    const stats = await stat(file).catch(() => undefined);
    if (stats && stats.mtimeMs < cutoffTime) await rm(file, { force: true });
  }
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
