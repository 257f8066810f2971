import { type FSWatcher, watch } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { findKeyPairProblem, findValidityProblem, type KeyPair } from './key-pair';
import type { Pem } from '../settings/pem';

export type PemSources = { readonly [Part in keyof KeyPair]: Pem };

/** The rules that depend on what a key pair is used for. */
export interface KeyPairUse {
  /** The setting that log messages name. */
  readonly name: string;
  /** Resolves with the reason why the other side would reject the pair. On reload, `current` is the pair in use. */
  findProblem(pair: KeyPair, current?: KeyPair): Promise<string | undefined>;
  /** Returns when the other side stops accepting the pair, in milliseconds since the epoch. */
  expiryOf(pair: KeyPair): number;
}

export interface ReloadLog {
  info(text: string): void;
  error(text: string): void;
}

/** Poll as well as watch: some file systems emit no events, and a watch ends when its directory is removed. */
const pollIntervalMs = 10_000;
/** Debounce, because the certificate and key files are written one after the other. */
const debounceMs = 250;

const trimLineBreaks = (text: string): string => text.replace(/[\r\n]+$/, '\n');

/**
 * A certificate and key that are reloaded when their files change. It watches the parent directories, because a file
 * may be replaced by a rename or, as in Kubernetes, a symlink swap. If the new files are unusable, it logs one error
 * and keeps the current pair.
 */
export class ReloadingKeyPair {
  readonly #listeners: ((pair: KeyPair) => void)[] = [];
  readonly #watchers: FSWatcher[] = [];
  #current: KeyPair;
  /** The most recently rejected file contents, or the error if the files could not be read. */
  #rejected: KeyPair | string | undefined;
  #unreadableSince: number | undefined;
  #lastReload: Promise<void> = Promise.resolve();
  #pollTimer: NodeJS.Timeout | undefined;
  #debounceTimer: NodeJS.Timeout | undefined;

  constructor(
    private readonly use: KeyPairUse,
    private readonly sources: PemSources,
    private readonly logger: ReloadLog,
    private readonly missingGraceMs = 5_000,
  ) {
    const { cert, key, ca } = sources;
    this.#current = {
      cert: trimLineBreaks(cert.text),
      key: trimLineBreaks(key.text),
      ...(ca && { ca: trimLineBreaks(ca.text) }),
    };
  }

  get current(): KeyPair {
    return this.#current;
  }

  /** The expiry time of the current certificate, in milliseconds since the epoch. */
  get expiresAt(): number {
    return this.use.expiryOf(this.#current);
  }

  /** Whether the files on disk are currently unusable. */
  get isRejected(): boolean {
    return this.#rejected !== undefined;
  }

  onChange(listener: (pair: KeyPair) => void): void {
    this.#listeners.push(listener);
  }

  start(): void {
    const files = Object.values(this.sources).flatMap(({ file }: Pem) => (file === null ? [] : [file]));
    if (files.length === 0) return;
    this.#pollTimer = setInterval(() => void this.reload(), pollIntervalMs).unref();
    for (const directory of new Set(files.map((file) => dirname(file)))) this.#watch(directory);
  }

  stop(): void {
    clearInterval(this.#pollTimer);
    clearTimeout(this.#debounceTimer);
    for (const watcher of this.#watchers.splice(0)) watcher.close();
  }

  /** Checks the files now. Checks run in order, so that a slow one cannot install outdated files. */
  reload(): Promise<void> {
    this.#lastReload = this.#lastReload.then(() => this.#reloadOnce());
    return this.#lastReload;
  }

  async #reloadOnce(): Promise<void> {
    const loaded = await this.#read();
    if (typeof loaded === 'string') return this.#handleUnreadable(loaded);
    this.#unreadableSince = undefined;
    if (isDeepStrictEqual(loaded, this.#current)) return void (this.#rejected = undefined);
    // A certificate that is not yet valid is loaded by the first check after it becomes valid.
    const problem =
      findKeyPairProblem(loaded) ??
      findValidityProblem(loaded.cert) ??
      (await this.use.findProblem(loaded, this.#current));
    if (problem !== undefined) return this.#reject(loaded, problem);
    [this.#current, this.#rejected] = [loaded, undefined];
    for (const listener of this.#listeners) listener(loaded);
    this.logger.info(
      `${this.use.name}: loaded a new certificate, valid until ${new Date(this.expiresAt).toISOString()}`,
    );
  }

  /** Records that the files are unusable. Logs the error only once for the same file contents. */
  #reject(loaded: KeyPair | string, problem: string): void {
    if (isDeepStrictEqual(loaded, this.#rejected)) return;
    this.#rejected = loaded;
    this.logger.error(
      `${this.use.name}: the new certificate or key cannot be used (${problem}); keeping the current ones`,
    );
  }

  /** A missing file may be about to be replaced, so it is an error only after a grace period. */
  #handleUnreadable(problem: string): void {
    this.#unreadableSince ??= performance.now();
    if (performance.now() - this.#unreadableSince >= this.missingGraceMs) this.#reject(problem, problem);
  }

  /** Resolves with an error message if a file cannot be read. */
  async #read(): Promise<KeyPair | string> {
    try {
      const texts = Object.entries(this.sources).map(async ([part, { text, file }]: [string, Pem]) => [
        part,
        trimLineBreaks(file === null ? text : await readFile(file, 'utf8')),
      ]);
      const loaded = Object.fromEntries((await Promise.all(texts)) as [string, string][]);
      return loaded as unknown as KeyPair;
    } catch (error) {
      const { code = 'unreadable', path = '' } = error as NodeJS.ErrnoException;
      return `${code} ${path}`;
    }
  }

  #watch(directory: string): void {
    try {
      const watcher = watch(directory, { persistent: false }, () => {
        clearTimeout(this.#debounceTimer);
        this.#debounceTimer = setTimeout(() => void this.reload(), debounceMs).unref();
      });
      watcher.on('error', () => watcher.close());
      this.#watchers.push(watcher);
    } catch {
      // Usually the system is out of watches. Polling still covers the directory.
    }
  }
}
