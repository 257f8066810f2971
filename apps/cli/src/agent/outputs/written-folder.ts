// Writes configs to a directory whose files change atomically, like a Kubernetes ConfigMap volume. Each file is a
// symlink to `..data/NAME`, and generations.ts switches `..data` from one complete set of files to the next.
//
// The agent calls `recover` once at its start, and then `write` for each change. A write is on trial if a validation
// follows. The agent then calls `undo` if the validation fails, and `endTrial` in either case.
import { existsSync } from 'node:fs';
import { lstat, readdir, readlink, rename, rm, stat, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import type { AgentLog } from '../agent-log';
import type { AgentValues } from '../agent-values';
import { makeFolder } from '../../files/make-folder';
import type { FileSettings, FolderSettings } from '../settings/agent-settings';
import { toWriteError } from './durable-file';
import { chooseMode, requirePrivateSecrets } from './file-mode';
import { dataLink, type FileContents, type Generation, Generations } from './generations';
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

/** The maximum number of changes listed in one log line. */
const maxLoggedChanges = 10;

interface RenderedFile {
  readonly key: string;
  readonly name: string;
  /** Undefined if the config does not exist. */
  readonly text: string | undefined;
}

/** The difference between the directory and the files that it should have. */
interface Update {
  /** Undefined if the directory has no generation yet. */
  readonly current: Generation | undefined;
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

export class WrittenFolder implements Output {
  /** Set while the service has yet to reload the files. */
  readonly reloadMarker: Marker;
  /** Set while the files are unconfirmed: they have a rollout's candidate, or are on trial. The caller clears it. */
  readonly candidateMarker: Marker;
  holdsCandidate = false;
  readonly #path: string;
  readonly #generations: Generations;
  /** Set if the last write was on trial: the generation that it wrote, and the contents that `undo` restores. */
  #trial: { readonly generation: string; readonly previousTexts: FileContents | undefined } | undefined;
  /** The mode of the files that an earlier run left. */
  #inheritedMode: number | undefined;
  /** The configs whose absence has been logged. */
  readonly #missingKeys = new Set<string>();
  /** The files that existed after the last write. */
  #expectedFiles: readonly string[] = [];
  /** The symlinks that this agent maintains. Editors such as `sed -i` replace them with regular files. */
  #linkedNames: ReadonlySet<string> = new Set();
  /** The files of all configs that this agent has watched. */
  readonly #watchedNames = new Set<string>();

  constructor(
    private readonly folder: FolderSettings,
    app: string,
    /** Undefined without `--mode`. */
    private readonly requestedMode: number | undefined,
    private readonly needsReload: boolean,
    private readonly log: AgentLog,
  ) {
    this.#path = folder.path;
    this.#generations = new Generations(folder.path, app);
    this.reloadMarker = Marker.forFolder(folder.path, 'not-reloaded');
    this.candidateMarker = Marker.forFolder(folder.path, 'candidate');
  }

  get exists(): boolean {
    return existsSync(this.#generations.dataPath);
  }

  get #mode(): number {
    return chooseMode(this.requestedMode, this.#inheritedMode);
  }

  get paths(): readonly string[] {
    return this.#expectedFiles.map((name) => join(this.#path, name));
  }

  waitForCleanup(): Promise<void> {
    return this.#generations.waitForRemoval();
  }

  /**
   * Returns one of these outcomes:
   * - `changed`: the contents have changed.
   * - `same`: they were already current.
   * - `missing`: nothing has changed, and a listed file cannot be written, because its config does not exist.
   * - `kept`: nothing was written, because the files of an earlier run may be newer than the values.
   */
  async write(values: AgentValues, isOnTrial = false): Promise<WriteOutcome> {
    this.#trial = undefined;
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
    const current = await this.#generations.readCurrent();
    const [renderedTexts, isComplete] = this.#desiredContents(rendered, current?.texts, values);
    this.#noteWatchedConfigs(values);
    const texts = new Map([...renderedTexts, ...this.#findFilesToKeep(renderedTexts, current)]);
    if (!isComplete && texts.size === 0) return 'missing';

    const links = await this.#findOwnLinks(texts);
    const changedNames = this.#findChangedNames(texts, current?.texts, links);
    const hasChanges = current === undefined || changedNames.length > 0;
    const update: Update = { current, texts, versions, links, changedNames, hasChanges };
    if (hasChanges && (await this.#mayHoldNewerFiles(update, values))) return 'kept';

    // `#mode` depends on the inherited mode, so that is read first.
    const earlierMode = await this.#readModeOfEarlierRun(current);
    this.#inheritedMode = earlierMode ?? this.#inheritedMode;
    const replacedMode = earlierMode !== undefined && (earlierMode & 0o777) !== this.#mode ? earlierMode : undefined;
    this.#requirePrivateSecrets(files, update, values);

    await this.#backUpAndMark(update, isOnTrial);
    if (hasChanges || replacedMode !== undefined) await this.#replaceGeneration(update, replacedMode, isOnTrial);
    else await this.#updateLinks(links, texts);
    this.#expectedFiles = [...texts.keys()];
    if (hasChanges) return 'changed';
    return isComplete ? 'same' : 'missing';
  }

  async undo(): Promise<void> {
    if (!this.#trial) return;
    const { generation, previousTexts } = this.#trial;
    const restored = previousTexts ?? new Map<string, string>();
    const links = await this.#findOwnLinks(restored);
    if (previousTexts) await this.#generations.switchTo(previousTexts, this.#mode);
    else await rm(this.#generations.dataPath, { force: true });
    await this.#updateLinks(links, restored);
    this.#expectedFiles = [...restored.keys()];
    this.#generations.removeSoon(generation);
  }

  endTrial(): void {
    this.#generations.dropBackup();
  }

  recover(): void {
    if (!this.#generations.restoreBackup()) return;
    this.candidateMarker.clear();
    this.log.warn(`Restored ${this.#path}, because the validation of its last change was interrupted.`);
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

  /** Applies only with `--keys`, and without a list of files. Each config then has the file KEY.json. */
  #noteWatchedConfigs(values: AgentValues): void {
    const { files, keys = [] } = this.folder;
    if (files || keys.length === 0) return;
    for (const key of [...keys, ...values.keys()]) this.#watchedNames.add(`${key}.json`);
  }

  /**
   * While one of `--keys` has no config, returns the existing files of configs that this agent has never watched. The
   * key may be misspelled, and the service may still need the file that an earlier run wrote for the correct one.
   */
  #findFilesToKeep(texts: FileContents, current: Generation | undefined): FileContents {
    const { files, keys = [] } = this.folder;
    const lacksConfig = !files && keys.some((key) => !texts.has(`${key}.json`));
    if (!current || !lacksConfig) return new Map();
    return new Map([...current.texts].filter(([name]) => !this.#watchedNames.has(name)));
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
  async #mayHoldNewerFiles({ current }: Update, values: AgentValues): Promise<boolean> {
    const isFromEarlierRun = current !== undefined && !this.#generations.hasOwn;
    if (!isFromEarlierRun || this.candidateMarker.isSet) return false;
    const { mtimeMs } = await lstat(this.#generations.dataPath);
    return mayBeNewer(mtimeMs, values);
  }

  /** Returns undefined if there are no files, or this process has written them. */
  async #readModeOfEarlierRun(current: Generation | undefined): Promise<number | undefined> {
    const [name] = current?.texts.keys() ?? [];
    if (name === undefined || this.#generations.hasOwn) return undefined;
    const path = join(this.#generations.dataPath, name);
    const stats = await unlessMissing(path, stat(path));
    return stats?.mode;
  }

  /** With `--mode`, the user has decided who may read the secrets. */
  #requirePrivateSecrets(files: readonly FileSettings[], { changedNames }: Update, values: AgentValues): void {
    if (this.requestedMode !== undefined) return;
    for (const { key, path } of files.filter((file) => changedNames.includes(file.path)))
      requirePrivateSecrets(key, join(this.#path, path), this.#mode, values);
  }

  /** Leaves what the next agent needs if this one is killed during a validation or a rollout. See `recover`. */
  async #backUpAndMark({ current, hasChanges }: Update, isOnTrial: boolean): Promise<void> {
    const beginsTrial = isOnTrial && hasChanges;
    // `recover` treats a backup as confirmed, so unconfirmed files must not become one.
    if (beginsTrial && current && !this.candidateMarker.isSet) await this.#generations.backUp(current.name);
    if (this.holdsCandidate || beginsTrial) await this.candidateMarker.set();
  }

  /** `replacedMode` is set if the mode of the files changes, which needs a new generation but no reload. */
  async #replaceGeneration(update: Update, replacedMode: number | undefined, isOnTrial: boolean): Promise<void> {
    const { current, texts, links, changedNames, hasChanges } = update;
    if (this.needsReload && hasChanges) await this.reloadMarker.set();
    const unchangedNames = new Set(texts.keys()).difference(new Set(changedNames));
    const unchanged = current && { generation: current.name, names: unchangedNames };
    const generation = await this.#generations.switchTo(texts, this.#mode, unchanged);
    if (isOnTrial) this.#trial = { generation, previousTexts: current?.texts };
    if (current) this.#generations.removeSoon(current.name);
    if (replacedMode !== undefined) logModeChange(this.log, `the files in ${this.#path}`, replacedMode, this.#mode);
    if (hasChanges) this.log.info(`Wrote ${this.#path}: ${describeChanges(update)}.`, { path: this.#path });
    await this.#updateLinks(links, texts);
    await this.#generations.removeAllBut(generation, current?.name);
  }

  async #updateLinks(links: ReadonlySet<string>, texts: FileContents): Promise<void> {
    try {
      for (const name of texts.keys()) {
        if (links.has(name)) continue;
        const tempLink = this.#generations.newTempLinkPath();
        await symlink(join(dataLink, name), tempLink);
        await rename(tempLink, join(this.#path, name));
      }
      this.#linkedNames = new Set(texts.keys());
      for (const name of links) if (!texts.has(name)) await rm(join(this.#path, name), { force: true });
    } catch (error) {
      throw toWriteError(this.#path, error as NodeJS.ErrnoException);
    }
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
