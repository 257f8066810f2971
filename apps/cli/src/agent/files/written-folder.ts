import { existsSync } from 'node:fs';
import {
  chmod,
  chown,
  link as linkFile,
  lstat,
  mkdir,
  readdir,
  readFile,
  readlink,
  rename,
  rm,
  stat,
  symlink,
} from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { AgentLog } from '../agent-log';
import type { AgentValues } from '../agent-values';
import { makeFolder } from '../../files/make-folder';
import type { FileSettings, FolderSettings } from '../settings/agent-settings';
import { ownerFor, randomName, syncFolder, writeFailure, writeDurably } from './durable-file';
import type { Output, Written } from './output';
import { logModeChange, mayBeNewer, textFor, unlessMissing, versionOf } from './output';
import { Reminder } from './reminder';

const link = '..data';
/** A generation older than this is abandoned: writing all files never takes that long. */
const leftOverMs = 60_000;
/** How long the previous generation is kept, for readers that resolved `..data` just before the switch. */
const lingerMs = 1_000;
const atOnce = 16;
/** The maximum number of changes listed in one log line. */
const mostShown = 10;

/** File contents by file name. */
type Texts = ReadonlyMap<string, string>;

/**
 * A directory whose files change atomically, like a Kubernetes ConfigMap volume. Each file is a symlink to
 * `..data/NAME`, and `..data` is a symlink to the current generation's directory. The previous generation is removed
 * shortly after a switch, because an inotify watch follows the symlinks into it and only gets an event from that
 * removal.
 */
export class WrittenFolder implements Output {
  readonly reminder: Reminder;
  readonly #path: string;
  /** The prefix of this app's generations. A generation with another prefix may be in use by another service. */
  readonly #start: string;
  /** Generations that this agent has created and not yet removed. */
  readonly #made = new Set<string>();
  readonly #missing = new Set<string>();
  /** The files that existed after the last write. */
  #left: readonly string[] = [];
  #removal: Promise<void> = Promise.resolve();

  constructor(
    private readonly folder: FolderSettings,
    app: string,
    private readonly mode: number,
    private readonly isReloaded: boolean,
    private readonly log: AgentLog,
  ) {
    this.#path = folder.path;
    this.#start = `..${encodeURIComponent(app)}.`;
    this.reminder = Reminder.inFolder(folder.path);
  }

  get isThere(): boolean {
    return existsSync(join(this.#path, link));
  }

  get isGone(): boolean {
    return this.#left.some((name) => !existsSync(join(this.#path, name)));
  }

  cleanedUp(): Promise<void> {
    return this.#removal;
  }

  async write(values: AgentValues): Promise<Written> {
    this.#left = [];
    const files =
      this.folder.files ?? values.keys().map((key): FileSettings => ({ key, path: `${key}.json`, format: 'json' }));
    const versions = new Map(files.map(({ key, path }) => [path, versionOf(key, values)]));
    // All values are read in the same tick, so they form a consistent snapshot.
    const given = await Promise.all(files.map(async (file) => [file.path, await textFor(file, values)] as const));
    makeFolder(this.#path);
    const [current, held] = await this.#held();
    const [texts, isWhole] = this.#wanted(files, given, held);
    if (!isWhole && texts.size === 0) return 'missing';
    const links = await this.#linksFor(texts);
    const names = new Set([...texts.keys(), ...(held?.keys() ?? [])]);
    const changed = [...names].filter((name) => texts.get(name) !== held?.get(name));
    const isSame = held !== undefined && changed.length === 0;
    if (!isSame && current !== undefined && this.#made.size === 0) {
      const { mtimeMs } = await lstat(join(this.#path, link));
      if (mayBeNewer(mtimeMs, values)) return 'kept';
    }
    const otherMode = await this.#otherMode(held);
    if (!isSame || otherMode !== undefined) {
      if (this.isReloaded && !isSame) await this.reminder.set();
      const next = await this.#switchTo(texts, new Set(changed), current);
      if (current !== undefined) this.#removal = wait(lingerMs).then(() => this.#remove(current));
      if (otherMode !== undefined) logModeChange(this.log, `the files in ${this.#path}`, otherMode, this.mode);
      const shown = changed
        .slice(0, mostShown)
        .map((name) => (texts.has(name) ? versions.get(name) : `${name} removed`));
      if (changed.length > mostShown) shown.push(`${changed.length - mostShown} more`);
      if (!isSame) this.log.info(`Wrote ${this.#path}: ${shown.join(', ')}.`, { path: this.#path });
      await this.#link(links, texts);
      await this.#removeOld(next, current);
    } else await this.#link(links, texts);
    this.#left = [...texts.keys()];
    return isSame ? (isWhole ? 'same' : 'missing') : 'changed';
  }

  /** The mode of the files that an earlier run has left, if it differs from the configured one. */
  async #otherMode(held: Texts | undefined): Promise<number | undefined> {
    const [name] = held?.keys() ?? [];
    if (name === undefined || this.#made.size > 0) return undefined;
    const path = join(this.#path, link, name);
    const found = await unlessMissing(path, stat(path));
    return found && (found.mode & 0o777) !== this.mode ? found.mode : undefined;
  }

  /** Reads the name and contents of the current generation. */
  async #held(): Promise<readonly [current: string | undefined, texts: Texts | undefined]> {
    const place = join(this.#path, link);
    const current = await unlessMissing(place, readlink(place));
    if (current === undefined) return [undefined, undefined];
    if (!current.startsWith(this.#start))
      throw new Error(
        `${this.#path} is managed by another agent or program: ${link} points to ${current}. Give each agent its ` +
          'own directory, or remove that symlink.',
      );
    const names = (await unlessMissing(place, readdir(place))) ?? [];
    const texts = names.map(async (name) => [name, await readFile(join(place, name), 'utf8')] as const);
    return [current, new Map(await Promise.all(texts))];
  }

  /** Computes the contents to write. An explicitly listed file keeps its content when its config is deleted. */
  #wanted(
    files: readonly FileSettings[],
    given: readonly (readonly [name: string, text: string | undefined])[],
    held: Texts | undefined,
  ): readonly [texts: Texts, isWhole: boolean] {
    const texts = new Map<string, string>();
    let isWhole = true;
    for (const [n, [name, text]] of given.entries()) {
      const key = files[n]?.key ?? '';
      const kept = text ?? held?.get(name);
      if (kept !== undefined) texts.set(name, kept);
      else isWhole = false;
      if (text !== undefined) this.#missing.delete(key);
      else if (!this.#missing.has(key)) {
        this.#missing.add(key);
        this.log.warn(
          `Config ${key} does not exist. ${join(this.#path, name)} ` +
            `${kept === undefined ? 'will be written once it is created' : 'is left unchanged'}.`,
        );
      }
    }
    return [texts, isWhole];
  }

  /**
   * Lists the agent's existing symlinks. Rejects if one of the names is taken by a file that the agent did not create.
   */
  async #linksFor(texts: Texts): Promise<ReadonlySet<string>> {
    const links = new Set<string>();
    for (const entry of await readdir(this.#path, { withFileTypes: true })) {
      const { name } = entry;
      const isOwn = entry.isSymbolicLink() && (await readlink(join(this.#path, name))) === join(link, name);
      if (isOwn) links.add(name);
      else if (texts.has(name))
        throw new Error(
          `${join(this.#path, name)} already exists and was not created by the agent. Move or delete it.`,
        );
    }
    return links;
  }

  async #switchTo(texts: Texts, changed: ReadonlySet<string>, before: string | undefined): Promise<string> {
    const next = `${this.#start}${randomName()}`;
    const place = join(this.#path, next);
    const switching = join(this.#path, `${next}.link`);
    try {
      const owner = await ownerFor(this.#path);
      await mkdir(place, { mode: 0o700 });
      // Grant execute permission on the directory wherever the files have read permission.
      await chmod(place, this.mode | ((this.mode & 0o444) >> 2));
      if (owner) await chown(place, owner.uid, owner.gid);
      // Writing files concurrently is faster than writing them one by one.
      const waiting = [...texts];
      const write = async (): Promise<void> => {
        for (let file = waiting.pop(); file; file = waiting.pop()) {
          const [name, text] = file;
          const kept = !changed.has(name) && before !== undefined && this.#made.has(before);
          if (!kept || !(await linked(join(this.#path, before, name), join(place, name))))
            await writeDurably(join(place, name), text, this.mode, owner);
        }
      };
      await Promise.all(Array.from({ length: atOnce }, write));
      await syncFolder(place);
      await symlink(next, switching);
      await rename(switching, join(this.#path, link));
      await syncFolder(this.#path);
    } catch (error) {
      await Promise.all(
        [place, switching].map((each) => rm(each, { recursive: true, force: true }).catch(() => undefined)),
      );
      throw writeFailure(this.#path, error as NodeJS.ErrnoException);
    }
    this.#made.add(next);
    return next;
  }

  async #link(links: ReadonlySet<string>, texts: Texts): Promise<void> {
    try {
      for (const name of texts.keys()) if (!links.has(name)) await symlink(join(link, name), join(this.#path, name));
      for (const name of links) if (!texts.has(name)) await rm(join(this.#path, name), { force: true });
    } catch (error) {
      throw writeFailure(this.#path, error as NodeJS.ErrnoException);
    }
  }

  /** Removes all generations except the given ones and recent ones, which another agent may still be writing. */
  async #removeOld(...kept: readonly (string | undefined)[]): Promise<void> {
    for (const name of await readdir(this.#path)) {
      if (!name.startsWith(this.#start) || kept.includes(name)) continue;
      const old = join(this.#path, name);
      const found = await lstat(old).catch(() => undefined);
      if (!this.#made.has(name) && (found?.mtimeMs ?? Infinity) > Date.now() - leftOverMs) continue;
      await this.#remove(name);
    }
  }

  async #remove(generation: string): Promise<void> {
    await rm(join(this.#path, generation), { recursive: true, force: true }).catch(() => undefined);
    this.#made.delete(generation);
  }
}

/**
 * Hard-links an unchanged file, which is already on disk and immutable. Returns false if the file system does not
 * support it.
 */
const linked = (path: string, name: string): Promise<boolean> =>
  linkFile(path, name).then(
    () => true,
    () => false,
  );
