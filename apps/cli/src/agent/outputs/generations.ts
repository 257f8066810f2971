// Stores the contents of a `--write-dir` directory. A generation is a subdirectory with one complete set of its files.
// The symlink `..data` points to the current generation, so one rename switches all files.
import { existsSync, renameSync, rmSync } from 'node:fs';
import { chmod, chown, link, lstat, mkdir, readdir, readFile, readlink, rename, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { resolveLinkTarget } from '../../files/link-target';
import { ownerFor, randomName, syncFolder, toWriteError, writeDurably } from './durable-file';
import { unlessMissing } from './output';

export const dataLink = '..data';
/** The symlink to the last valid generation, while the current one is being validated. */
const backupLink = '..previous';
/** A generation older than this is abandoned: writing all files never takes that long. */
const abandonedAfterMs = 60_000;
/** How long the previous generation is kept, for readers that resolved `..data` just before the switch. */
const previousGenerationGraceMs = 1_000;
const writeConcurrency = 16;

/** File contents by file name. */
export type FileContents = ReadonlyMap<string, string>;

export interface Generation {
  readonly name: string;
  readonly texts: FileContents;
}

/** The files that a new generation can take over from an earlier one, instead of writing them again. */
interface UnchangedFiles {
  readonly generation: string;
  readonly names: ReadonlySet<string>;
}

/** The generations of one app in one directory. Methods that write reject with a user-facing message. */
export class Generations {
  /** The prefix of this app's generations. A generation with another prefix may be in use by another service. */
  readonly #prefix: string;
  /** The generations that this process has created, and not yet removed. */
  readonly #own = new Set<string>();
  #backup: string | undefined;
  #pendingRemoval: Promise<void> = Promise.resolve();

  constructor(
    private readonly path: string,
    app: string,
  ) {
    this.#prefix = `..${encodeURIComponent(app)}.`;
  }

  get dataPath(): string {
    return join(this.path, dataLink);
  }

  /** False until this process has written a generation. The current one is then from an earlier run. */
  get hasOwn(): boolean {
    return this.#own.size > 0;
  }

  /** Returns an unused path for a symlink that is then renamed. A later cleanup removes it if the agent is killed. */
  newTempLinkPath(): string {
    return join(this.path, `${this.#prefix}${randomName()}.link`);
  }

  async readCurrent(): Promise<Generation | undefined> {
    const { dataPath } = this;
    const name = await unlessMissing(dataPath, readlink(dataPath));
    if (name === undefined) return undefined;
    if (!this.#belongsToApp(name))
      throw new Error(
        `${this.path} is managed by another agent or program: ${dataLink} points to ${name}. Give each agent its ` +
          'own directory, or remove that symlink.',
      );
    const fileNames = (await unlessMissing(dataPath, readdir(dataPath))) ?? [];
    const texts = fileNames.map(async (file) => [file, await readFile(join(dataPath, file), 'utf8')] as const);
    return { name, texts: new Map(await Promise.all(texts)) };
  }

  /** Writes a new generation, makes it the current one, and returns its name. */
  async switchTo(texts: FileContents, mode: number, unchanged?: UnchangedFiles): Promise<string> {
    const name = `${this.#prefix}${randomName()}`;
    const directory = join(this.path, name);
    const tempLink = this.newTempLinkPath();
    try {
      await this.#writeFiles(directory, texts, mode, unchanged);
      await symlink(name, tempLink);
      await rename(tempLink, this.dataPath);
    } catch (error) {
      await Promise.all([directory, tempLink].map(removeQuietly));
      throw toWriteError(this.path, error as NodeJS.ErrnoException);
    }
    // The service can read the generation from here on, so it stays even if the switch cannot be made durable.
    this.#own.add(name);
    await syncFolder(this.path).catch((error: NodeJS.ErrnoException) => {
      throw toWriteError(this.path, error);
    });
    return name;
  }

  async #writeFiles(directory: string, texts: FileContents, mode: number, unchanged?: UnchangedFiles): Promise<void> {
    const owner = await ownerFor(this.path);
    await mkdir(directory, { mode: 0o700 });
    // Grant execute permission on the directory wherever the files have read permission.
    await chmod(directory, mode | ((mode & 0o444) >> 2));
    if (owner) await chown(directory, owner.uid, owner.gid);
    // Writing files concurrently is faster than writing them one by one.
    const queue = [...texts];
    const writeQueued = async (): Promise<void> => {
      for (let file = queue.pop(); file; file = queue.pop()) {
        const [name, text] = file;
        const isReused = await this.#tryReuse(name, directory, unchanged);
        if (!isReused) await writeDurably(join(directory, name), text, mode, owner);
      }
    };
    await Promise.all(Array.from({ length: writeConcurrency }, writeQueued));
    await syncFolder(directory);
  }

  /** Hard-links an unchanged file, if the file system can. The files of an earlier run may have another mode. */
  async #tryReuse(name: string, directory: string, unchanged: UnchangedFiles | undefined): Promise<boolean> {
    if (!unchanged?.names.has(name) || !this.#own.has(unchanged.generation)) return false;
    return link(join(this.path, unchanged.generation, name), join(directory, name)).then(
      () => true,
      () => false,
    );
  }

  /** Keeps a generation until `dropBackup`, so that the next agent can return to it with `restoreBackup`. */
  async backUp(name: string): Promise<void> {
    try {
      await rm(join(this.path, backupLink), { force: true });
      await symlink(name, join(this.path, backupLink));
    } catch (error) {
      throw toWriteError(this.path, error as NodeJS.ErrnoException);
    }
    this.#backup = name;
  }

  dropBackup(): void {
    const name = this.#backup;
    if (name === undefined) return;
    this.#backup = undefined;
    rmSync(join(this.path, backupLink), { force: true });
    // After a failed write, the backup is still the current generation.
    const isCurrent = resolveLinkTarget(this.dataPath) === resolveLinkTarget(join(this.path, name));
    if (!isCurrent) this.removeSoon(name);
  }

  /** Returns false if no backup was left. */
  restoreBackup(): boolean {
    if (!existsSync(join(this.path, backupLink))) return false;
    renameSync(join(this.path, backupLink), this.dataPath);
    return true;
  }

  /**
   * Removes a replaced generation after a short time, unless it is the backup. An inotify watch follows the symlinks
   * into a generation, and gets an event only from this removal.
   */
  removeSoon(name: string): void {
    if (name === this.#backup) return;
    this.#pendingRemoval = wait(previousGenerationGraceMs).then(() => this.#remove(name));
  }

  waitForRemoval(): Promise<void> {
    return this.#pendingRemoval;
  }

  /** Removes the other generations, except the backup and the recent ones of an agent that may still be writing. */
  async removeAllBut(...namesToKeep: readonly (string | undefined)[]): Promise<void> {
    for (const name of await readdir(this.path)) {
      if (!this.#belongsToApp(name) || name === this.#backup || namesToKeep.includes(name)) continue;
      const stats = await lstat(join(this.path, name)).catch(() => undefined);
      const isAbandoned = stats !== undefined && stats.mtimeMs <= Date.now() - abandonedAfterMs;
      if (this.#own.has(name) || isAbandoned) await this.#remove(name);
    }
  }

  async #remove(name: string): Promise<void> {
    await removeQuietly(join(this.path, name));
    this.#own.delete(name);
  }

  /** The prefix alone would also match the generations of `shop.eu` for the app `shop`. */
  #belongsToApp(name: string): boolean {
    return name.startsWith(this.#prefix) && /^[0-9a-f]{12}(?:\.link)?$/.test(name.slice(this.#prefix.length));
  }
}

const removeQuietly = (path: string): Promise<void> =>
  rm(path, { recursive: true, force: true }).catch(() => undefined);
