import { existsSync, renameSync, rmSync } from 'node:fs';
import { link, readFile, rm, stat } from 'node:fs/promises';
import { resolveLinkTarget } from '../../files/link-target';
import type { AgentLog } from '../agent-log';
import type { AgentValues } from '../agent-values';
import type { FileSettings } from '../settings/agent-settings';
import { backupPathOf, removeAbandonedTempFiles, replaceDurably } from './durable-file';
import type { Output, WriteOutcome } from './output';
import { correctMode, logModeChange, mayBeNewer, renderFile, unlessMissing, formatVersion } from './output';
import { Marker } from './marker';

/**
 * A file that holds one config. The file is kept when the config is deleted, because the service still needs values.
 */
export class WrittenFile implements Output {
  readonly reloadMarker: Marker;
  readonly candidateMarker: Marker;
  holdsCandidate = false;
  /** The content that the last write replaced, if that write was on trial. */
  #replaced: { readonly bytes: Buffer | undefined } | undefined;
  #backupPath: string | undefined;
  #hasRemovedTempFiles = false;
  #hasWarnedAboutMissingConfig = false;
  /** Whether this agent has synced the file at least once. */
  #hasSynced = false;
  /** Whether the file existed after the last write. */
  #shouldExist = false;

  constructor(
    private readonly file: FileSettings,
    private readonly mode: number,
    /** Whether a change requires a reload. */
    private readonly needsReload: boolean,
    private readonly log: AgentLog,
  ) {
    this.reloadMarker = Marker.forFile(file.path, 'not-reloaded');
    this.candidateMarker = Marker.forFile(file.path, 'candidate');
  }

  get exists(): boolean {
    return existsSync(this.file.path);
  }

  get paths(): readonly string[] {
    return this.#shouldExist ? [this.file.path] : [];
  }

  async write(values: AgentValues, isOnTrial = false): Promise<WriteOutcome> {
    this.#replaced = undefined;
    this.#shouldExist = false;
    const outcome = await this.#write(values, isOnTrial);
    // Do not check the disk here: a file that was deleted right after the write would look as if it had never existed.
    this.#shouldExist = outcome !== 'missing';
    return outcome;
  }

  async undo(): Promise<void> {
    if (!this.#replaced) return;
    const { bytes } = this.#replaced;
    this.#shouldExist = bytes !== undefined;
    if (bytes === undefined) await rm(resolveLinkTarget(this.file.path), { force: true });
    else await replaceDurably(this.file.path, bytes, this.mode);
  }

  endTrial(): void {
    if (this.#backupPath !== undefined) rmSync(this.#backupPath, { force: true });
    this.#backupPath = undefined;
  }

  recover(): void {
    const { path } = this.file;
    const backupPath = backupPathOf(path);
    if (!existsSync(backupPath)) return;
    renameSync(backupPath, resolveLinkTarget(path));
    // Renaming does nothing if both names are links to the same file.
    rmSync(backupPath, { force: true });
    this.candidateMarker.clear();
    this.log.warn(`Restored ${path}, because the validation of its last change was interrupted.`);
  }

  async #backUp(bytes: Buffer): Promise<void> {
    const backupPath = backupPathOf(this.file.path);
    // Some file systems do not support hard links.
    await link(resolveLinkTarget(this.file.path), backupPath).catch(() => replaceDurably(backupPath, bytes, this.mode));
    this.#backupPath = backupPath;
  }

  async #write(values: AgentValues, isOnTrial: boolean): Promise<WriteOutcome> {
    const { key, path } = this.file;
    const version = formatVersion(key, values);
    this.holdsCandidate = values.get(key)?.isCandidate ?? false;
    const text = renderFile(this.file, values, this.log);
    // A file that the agent did not write may have any encoding.
    const existing = await unlessMissing(path, readFile(path));
    if (text === undefined) return this.#handleMissingConfig(existing !== undefined, values);
    this.#hasWarnedAboutMissingConfig = false;
    const isSame = existing?.equals(Buffer.from(text)) ?? false;
    if (
      existing !== undefined &&
      !isSame &&
      !this.#hasSynced &&
      !this.candidateMarker.isSet &&
      mayBeNewer((await stat(path)).mtimeMs, values)
    )
      return 'kept';
    this.#hasSynced = true;
    if (isOnTrial && !isSame && existing && !this.candidateMarker.isSet) await this.#backUp(existing);
    if (this.holdsCandidate || (isOnTrial && !isSame)) await this.candidateMarker.set();
    if (isSame) {
      await correctMode(this.log, path, this.mode);
      return 'same';
    }
    if (!this.#hasRemovedTempFiles) await removeAbandonedTempFiles(path);
    this.#hasRemovedTempFiles = true;
    if (this.needsReload) await this.reloadMarker.set();
    const previousStats = await unlessMissing(path, stat(path));
    await replaceDurably(path, text, this.mode);
    if (isOnTrial) this.#replaced = { bytes: existing };
    if (previousStats) logModeChange(this.log, path, previousStats.mode, this.mode);
    this.log.info(`Wrote ${path}: ${version}.`, { path, key, version: values.get(key)?.version });
    return 'changed';
  }

  #handleMissingConfig(fileExists: boolean, { status }: AgentValues): WriteOutcome {
    const { key, path } = this.file;
    // The SDK has already logged a warning for a config that exists but cannot be served.
    const isUnavailable = status.unavailable?.includes(key) ?? false;
    if (!this.#hasWarnedAboutMissingConfig && !isUnavailable)
      this.log.warn(
        fileExists
          ? `Config ${key} does not exist or is not permitted. Keeping ${path}.`
          : `Config ${key} does not exist yet or is not permitted. ${path} will be written once it is created.`,
      );
    this.#hasWarnedAboutMissingConfig = !isUnavailable;
    return fileExists ? 'same' : 'missing';
  }
}
