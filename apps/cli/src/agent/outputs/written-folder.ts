import { existsSync, renameSync, rmSync } from 'node:fs';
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
import { resolveLinkTarget } from '../../files/link-target';
import { makeFolder } from '../../files/make-folder';
import type { FileSettings, FolderSettings } from '../settings/agent-settings';
import { ownerFor, randomName, syncFolder, toWriteError, writeDurably } from './durable-file';
import { chooseMode, requirePrivateSecrets } from './file-mode';
import {
  formatVersion,
  logModeChange,
  mayBeNewer,
  type Output,
  renderFile,
  unlessMissing,
  type WriteOutcome,
} from './output';
import { Marker } from './marker';

/** The symlink to the current generation. A generation is a subdirectory with one complete set of the files. */
const dataLink = '..data';
/** The symlink to the last valid generation, while the current one is being validated. */
const backupLink = '..previous';
/** A generation older than this is abandoned: writing all files never takes that long. */
const abandonedAfterMs = 60_000;
/** How long the previous generation is kept, for readers that resolved `..data` just before the switch. */
const previousGenerationGraceMs = 1_000;
const writeConcurrency = 16;
/** The maximum number of changes listed in one log line. */
const maxLoggedChanges = 10;

/** File contents by file name. */
type FileContents = ReadonlyMap<string, string>;

interface RenderedFile {
  readonly key: string;
  readonly name: string;
  /** Undefined if the config does not exist. */
  readonly text: string | undefined;
}

/** The difference between the directory and the files that it should have. */
interface Update {
  /** The current generation and its contents. Both are undefined if the directory has none yet. */
  readonly currentGeneration: string | undefined;
  readonly existing: FileContents | undefined;
  readonly texts: FileContents;
  /** The key and version of each file's config, by file name. */
  readonly versions: ReadonlyMap<string, string>;
  /** The agent's existing symlinks. */
  readonly links: ReadonlySet<string>;
  /** The files to add, rewrite or remove. */
  readonly changedNames: readonly string[];
  /** Also true for a first generation without any files. */
  readonly hasChanges: boolean;
}

/**
 * A directory whose files change atomically, like a Kubernetes ConfigMap volume. Each file is a symlink to
 * `..data/NAME`, and `..data` is a symlink to the current generation's directory. The previous generation is removed
 * shortly after a switch, because an inotify watch follows the symlinks into it and only gets an event from that
 * removal.
 */
export class WrittenFolder implements Output {
  readonly reloadMarker: Marker;
  readonly candidateMarker: Marker;
  holdsCandidate = false;
  /** The contents that the last write replaced, if that write was on trial. */
  #replaced: { readonly texts: FileContents | undefined; readonly generation: string } | undefined;
  #backupGeneration: string | undefined;
  /** The mode of the files that an earlier run left. */
  #inheritedMode: number | undefined;
  readonly #path: string;
  /** The prefix of this app's generations. A generation with another prefix may be in use by another service. */
  readonly #prefix: string;
  /** Generations that this agent has created and not yet removed. */
  readonly #ownGenerations = new Set<string>();
  readonly #missingKeys = new Set<string>();
  /** The files that existed after the last write. */
  #expectedFiles: readonly string[] = [];
  /** The symlinks that this agent maintains. Editors such as `sed -i` replace them with regular files. */
  #linkedNames: ReadonlySet<string> = new Set();
  /** The files of all configs that this agent has watched. */
  readonly #watchedNames = new Set<string>();
  #pendingRemoval: Promise<void> = Promise.resolve();

  constructor(
    private readonly folder: FolderSettings,
    app: string,
    /** Undefined without `--mode`. */
    private readonly requestedMode: number | undefined,
    private readonly needsReload: boolean,
    private readonly log: AgentLog,
  ) {
    this.#path = folder.path;
    this.#prefix = `..${encodeURIComponent(app)}.`;
    this.reloadMarker = Marker.forFolder(folder.path, 'not-reloaded');
    this.candidateMarker = Marker.forFolder(folder.path, 'candidate');
  }

  get exists(): boolean {
    return existsSync(join(this.#path, dataLink));
  }

  get #mode(): number {
    return chooseMode(this.requestedMode, this.#inheritedMode);
  }

  get paths(): readonly string[] {
    return this.#expectedFiles.map((name) => join(this.#path, name));
  }

  waitForCleanup(): Promise<void> {
    return this.#pendingRemoval;
  }

  /** `isOnTrial` means that a validation follows, which may call `undo`. See `Output` for the markers. */
  async write(values: AgentValues, isOnTrial = false): Promise<WriteOutcome> {
    this.#replaced = undefined;
    this.#expectedFiles = [];
    // All values are read in the same tick, so they form a consistent snapshot.
    const files = this.folder.files ?? values.keys().map(toUnlistedFile);
    const versions = new Map(files.map(({ key, path }) => [path, formatVersion(key, values)]));
    this.holdsCandidate = files.some(({ key }) => values.get(key)?.isCandidate);
    const rendered = files.map((file) => ({
      key: file.key,
      name: file.path,
      text: renderFile(file, values, this.log),
    }));

    makeFolder(this.#path);
    const [currentGeneration, existing] = await this.#readCurrent();
    const [texts, isComplete] = this.#desiredContents(rendered, existing, values);
    this.#keepUnwatchedFiles(texts, existing, values);
    if (!isComplete && texts.size === 0) return 'missing';

    const links = await this.#findOwnLinks(texts);
    const changedNames = this.#findChangedNames(texts, existing, links);
    const hasChanges = existing === undefined || changedNames.length > 0;
    const update: Update = { currentGeneration, existing, texts, versions, links, changedNames, hasChanges };
    if (hasChanges && (await this.#mayHoldNewerFiles(update, values))) return 'kept';

    const previousMode = await this.#findDifferentMode(existing);
    this.#requirePrivateSecrets(files, update, values);
    await this.#backUpAndMark(update, isOnTrial);
    if (hasChanges || previousMode !== undefined) await this.#replaceGeneration(update, previousMode, isOnTrial);
    else await this.#updateLinks(links, texts);
    this.#expectedFiles = [...texts.keys()];
    if (hasChanges) return 'changed';
    return isComplete ? 'same' : 'missing';
  }

  /** A file also counts as changed if its symlink was removed or replaced. */
  #findChangedNames(
    texts: FileContents,
    existing: FileContents | undefined,
    links: ReadonlySet<string>,
  ): readonly string[] {
    const names = new Set([...texts.keys(), ...(existing?.keys() ?? [])]);
    const isUnlinked = (name: string): boolean => this.#linkedNames.has(name) && !links.has(name);
    return [...names].filter((name) => texts.get(name) !== existing?.get(name) || isUnlinked(name));
  }

  /** Whether an earlier run left valid files that may be newer than the values, which can come from an old cache. */
  async #mayHoldNewerFiles({ currentGeneration }: Update, values: AgentValues): Promise<boolean> {
    const isFromEarlierRun = currentGeneration !== undefined && this.#ownGenerations.size === 0;
    if (!isFromEarlierRun || this.candidateMarker.isSet) return false;
    const { mtimeMs } = await lstat(join(this.#path, dataLink));
    return mayBeNewer(mtimeMs, values);
  }

  /** With `--mode`, the user has decided who may read the secrets. */
  #requirePrivateSecrets(files: readonly FileSettings[], { changedNames }: Update, values: AgentValues): void {
    if (this.requestedMode !== undefined) return;
    for (const { key, path } of files.filter((file) => changedNames.includes(file.path)))
      requirePrivateSecrets(key, join(this.#path, path), this.#mode, values);
  }

  /** Leaves what the next agent needs if this one is killed during a validation or a rollout. See `recover`. */
  async #backUpAndMark({ currentGeneration, hasChanges }: Update, isOnTrial: boolean): Promise<void> {
    const beginsTrial = isOnTrial && hasChanges;
    // Content that is marked never becomes a backup, so the marker is set afterwards.
    if (beginsTrial && currentGeneration !== undefined && !this.candidateMarker.isSet)
      await this.#backUp(currentGeneration);
    if (this.holdsCandidate || beginsTrial) await this.candidateMarker.set();
  }

  /** `previousMode` is set if the mode of the files changes, which needs a new generation but no reload. */
  async #replaceGeneration(update: Update, previousMode: number | undefined, isOnTrial: boolean): Promise<void> {
    const { currentGeneration, existing, texts, links, changedNames, hasChanges } = update;
    if (this.needsReload && hasChanges) await this.reloadMarker.set();
    const newGeneration = await this.#switchTo(texts, new Set(changedNames), currentGeneration);
    if (isOnTrial) this.#replaced = { texts: existing, generation: newGeneration };
    if (currentGeneration !== undefined && currentGeneration !== this.#backupGeneration)
      this.#removeSoon(currentGeneration);
    if (previousMode !== undefined) logModeChange(this.log, `the files in ${this.#path}`, previousMode, this.#mode);
    if (hasChanges) this.log.info(`Wrote ${this.#path}: ${describeChanges(update)}.`, { path: this.#path });
    await this.#updateLinks(links, texts);
    await this.#removeOldGenerations(newGeneration, currentGeneration, this.#backupGeneration);
  }

  async undo(): Promise<void> {
    if (!this.#replaced) return;
    const { texts, generation } = this.#replaced;
    const restored = texts ?? new Map<string, string>();
    const links = await this.#findOwnLinks(restored);
    if (texts) await this.#switchTo(texts, new Set(texts.keys()), undefined);
    else await rm(join(this.#path, dataLink), { force: true });
    await this.#updateLinks(links, restored);
    this.#expectedFiles = [...restored.keys()];
    this.#removeSoon(generation);
  }

  endTrial(): void {
    const generation = this.#backupGeneration;
    if (generation === undefined) return;
    this.#backupGeneration = undefined;
    rmSync(join(this.#path, backupLink), { force: true });
    // After a failed write, the backup is still the current generation.
    if (resolveLinkTarget(join(this.#path, dataLink)) !== resolveLinkTarget(join(this.#path, generation)))
      this.#removeSoon(generation);
  }

  recover(): void {
    if (!existsSync(join(this.#path, backupLink))) return;
    renameSync(join(this.#path, backupLink), join(this.#path, dataLink));
    this.candidateMarker.clear();
    this.log.warn(`Restored ${this.#path}, because the validation of its last change was interrupted.`);
  }

  async #backUp(generation: string): Promise<void> {
    try {
      await rm(join(this.#path, backupLink), { force: true });
      await symlink(generation, join(this.#path, backupLink));
    } catch (error) {
      throw toWriteError(this.#path, error as NodeJS.ErrnoException);
    }
    this.#backupGeneration = generation;
  }

  #removeSoon(generation: string): void {
    this.#pendingRemoval = wait(previousGenerationGraceMs).then(() => this.#remove(generation));
  }

  /** Records the mode of the files from an earlier run, and returns it if it differs from `--mode`. */
  async #findDifferentMode(existing: FileContents | undefined): Promise<number | undefined> {
    const [name] = existing?.keys() ?? [];
    if (name === undefined || this.#ownGenerations.size > 0) return undefined;
    const path = join(this.#path, dataLink, name);
    const stats = await unlessMissing(path, stat(path));
    this.#inheritedMode = stats?.mode;
    return stats && (stats.mode & 0o777) !== this.#mode ? stats.mode : undefined;
  }

  /** Reads the name and contents of the current generation. */
  async #readCurrent(): Promise<readonly [current: string | undefined, texts: FileContents | undefined]> {
    const directory = join(this.#path, dataLink);
    const currentGeneration = await unlessMissing(directory, readlink(directory));
    if (currentGeneration === undefined) return [undefined, undefined];
    if (!this.#belongsToApp(currentGeneration))
      throw new Error(
        `${this.#path} is managed by another agent or program: ${dataLink} points to ${currentGeneration}. Give each agent its ` +
          'own directory, or remove that symlink.',
      );
    const names = (await unlessMissing(directory, readdir(directory))) ?? [];
    const texts = names.map(async (name) => [name, await readFile(join(directory, name), 'utf8')] as const);
    return [currentGeneration, new Map(await Promise.all(texts))];
  }

  /** Computes the contents to write. An explicitly listed file keeps its content when its config is deleted. */
  #desiredContents(
    rendered: readonly RenderedFile[],
    existing: FileContents | undefined,
    { status }: AgentValues,
  ): readonly [texts: Map<string, string>, isComplete: boolean] {
    const texts = new Map<string, string>();
    let isComplete = true;
    for (const { key, name, text } of rendered) {
      const content = text ?? existing?.get(name);
      if (content !== undefined) texts.set(name, content);
      else isComplete = false;
      if (text !== undefined) this.#missingKeys.delete(key);
      else if (!this.#missingKeys.has(key) && !status.unavailable?.includes(key)) {
        this.#missingKeys.add(key);
        this.log.warn(
          `Config ${key} does not exist or is not permitted. ${join(this.#path, name)} ` +
            `${content === undefined ? 'will be written once it is created' : 'is left unchanged'}.`,
        );
      }
    }
    return [texts, isComplete];
  }

  /**
   * While one of `--keys` has no config, adds to `texts` the existing files of configs that this agent never watched.
   * The key may be misspelled, and the service may still need the file that an earlier run wrote for the correct one.
   */
  #keepUnwatchedFiles(texts: Map<string, string>, existing: FileContents | undefined, values: AgentValues): void {
    const { files, keys = [] } = this.folder;
    if (files || keys.length === 0) return;
    for (const key of [...keys, ...values.keys()]) this.#watchedNames.add(`${key}.json`);
    if (keys.every((key) => texts.has(`${key}.json`))) return;
    for (const [name, text] of existing ?? []) if (!this.#watchedNames.has(name)) texts.set(name, text);
  }

  /** The prefix alone would also match the generations of `shop.eu` for the app `shop`. */
  #belongsToApp(name: string): boolean {
    return name.startsWith(this.#prefix) && /^[0-9a-f]{12}(?:\.link)?$/.test(name.slice(this.#prefix.length));
  }

  /**
   * Lists the agent's existing symlinks. Rejects if one of the names is taken by a file that the agent did not create.
   */
  async #findOwnLinks(texts: FileContents): Promise<ReadonlySet<string>> {
    const links = new Set<string>();
    for (const entry of await readdir(this.#path, { withFileTypes: true })) {
      const { name } = entry;
      const isOwn = entry.isSymbolicLink() && (await readlink(join(this.#path, name))) === join(dataLink, name);
      if (isOwn) links.add(name);
      else if (texts.has(name) && !(entry.isFile() && this.#linkedNames.has(name)))
        throw new Error(
          `${join(this.#path, name)} already exists and was not created by the agent. Move or delete it.`,
        );
    }
    return links;
  }

  /** Writes a new generation, points `..data` at it, and returns its name. */
  async #switchTo(
    texts: FileContents,
    changedNames: ReadonlySet<string>,
    previousGeneration: string | undefined,
  ): Promise<string> {
    const newGeneration = `${this.#prefix}${randomName()}`;
    const directory = join(this.#path, newGeneration);
    const tempLink = join(this.#path, `${newGeneration}.link`);
    try {
      const owner = await ownerFor(this.#path);
      await mkdir(directory, { mode: 0o700 });
      // Grant execute permission on the directory wherever the files have read permission.
      await chmod(directory, this.#mode | ((this.#mode & 0o444) >> 2));
      if (owner) await chown(directory, owner.uid, owner.gid);
      // Writing files concurrently is faster than writing them one by one.
      const queue = [...texts];
      const write = async (): Promise<void> => {
        for (let file = queue.pop(); file; file = queue.pop()) {
          const [name, text] = file;
          const canReuseFile =
            !changedNames.has(name) && previousGeneration !== undefined && this.#ownGenerations.has(previousGeneration);
          if (!canReuseFile || !(await tryHardLink(join(this.#path, previousGeneration, name), join(directory, name))))
            await writeDurably(join(directory, name), text, this.#mode, owner);
        }
      };
      await Promise.all(Array.from({ length: writeConcurrency }, write));
      await syncFolder(directory);
      await symlink(newGeneration, tempLink);
      await rename(tempLink, join(this.#path, dataLink));
      await syncFolder(this.#path);
    } catch (error) {
      await Promise.all(
        [directory, tempLink].map((each) => rm(each, { recursive: true, force: true }).catch(() => undefined)),
      );
      throw toWriteError(this.#path, error as NodeJS.ErrnoException);
    }
    this.#ownGenerations.add(newGeneration);
    return newGeneration;
  }

  async #updateLinks(links: ReadonlySet<string>, texts: FileContents): Promise<void> {
    try {
      for (const name of texts.keys()) {
        if (links.has(name)) continue;
        const tempLink = join(this.#path, `${this.#prefix}${randomName()}.link`);
        await symlink(join(dataLink, name), tempLink);
        await rename(tempLink, join(this.#path, name));
      }
      this.#linkedNames = new Set(texts.keys());
      for (const name of links) if (!texts.has(name)) await rm(join(this.#path, name), { force: true });
    } catch (error) {
      throw toWriteError(this.#path, error as NodeJS.ErrnoException);
    }
  }

  /** Removes all generations except the given ones and recent ones, which another agent may still be writing. */
  async #removeOldGenerations(...generationsToKeep: readonly (string | undefined)[]): Promise<void> {
    for (const name of await readdir(this.#path)) {
      if (!this.#belongsToApp(name) || generationsToKeep.includes(name)) continue;
      const generationPath = join(this.#path, name);
      const stats = await lstat(generationPath).catch(() => undefined);
      const isAbandoned = stats !== undefined && stats.mtimeMs <= Date.now() - abandonedAfterMs;
      if (this.#ownGenerations.has(name) || isAbandoned) await this.#remove(name);
    }
  }

  async #remove(generation: string): Promise<void> {
    await rm(join(this.#path, generation), { recursive: true, force: true }).catch(() => undefined);
    this.#ownGenerations.delete(generation);
  }
}

const toUnlistedFile = (key: string): FileSettings => ({ key, path: `${key}.json`, format: 'json', isUnlisted: true });

function describeChanges({ changedNames, texts, versions }: Update): string {
  const summary = changedNames
    .slice(0, maxLoggedChanges)
    .map((name) => (texts.has(name) ? versions.get(name) : `${name} removed`));
  if (changedNames.length > maxLoggedChanges) summary.push(`${changedNames.length - maxLoggedChanges} more`);
  return summary.join(', ') || 'no configs';
}

/**
 * Hard-links an unchanged file into the new generation, which saves writing it again. Returns false if the file system
 * does not support hard links.
 */
const tryHardLink = (existingPath: string, newPath: string): Promise<boolean> =>
  linkFile(existingPath, newPath).then(
    () => true,
    () => false,
  );
