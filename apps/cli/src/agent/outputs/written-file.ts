import { existsSync, renameSync, rmSync } from 'node:fs';
import { link, readFile, rm, stat } from 'node:fs/promises';
import { resolveLinkTarget } from '../../files/link-target';
import type { AgentLog } from '../agent-log';
import type { AgentValues } from '../agent-values';
import type { FileSettings } from '../settings/agent-settings';
import { backupPathOf, removeAbandonedTempFiles, replaceDurably } from './durable-file';
import { chooseMode, requirePrivateSecrets } from './file-mode';
import {
  correctMode,
  formatVersion,
  logModeChange,
  mayBeNewer,
  type Output,
  renderFile,
  unlessMissing,
  type WriteOutcome,
} from './output';
import { Marker } from './marker';

/** A file is `inherited` until this agent has `adopted` it, and `cleaned` once abandoned temporary files are removed. */
type Ownership = 'inherited' | 'adopted' | 'cleaned';

/** The result of the last write. Only a write on trial can be undone; `replaced` is undefined if it created the file. */
type LastWrite =
  | { readonly kind: 'none' | 'final' }
  | { readonly kind: 'trial'; readonly replaced: Buffer | undefined };

/** A file that holds one config. It is kept when the config is deleted, because the service still needs values. */
export class WrittenFile implements Output {
  readonly reloadMarker: Marker;
  readonly candidateMarker: Marker;
  holdsCandidate = false;
  #ownership: Ownership = 'inherited';
  #lastWrite: LastWrite = { kind: 'none' };
  #backupPath: string | undefined;
  /** The mode that the file last had. It also applies if the file is removed and written again. */
  #existingMode: number | undefined;
  #hasWarnedAboutMissingConfig = false;

  constructor(
    private readonly file: FileSettings,
    /** Undefined without `--mode`. */
    private readonly requestedMode: number | undefined,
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

  get #mode(): number {
    return chooseMode(this.requestedMode, this.#existingMode);
  }

  get paths(): readonly string[] {
    // Do not check the disk here: a file that was deleted right after the write would look as if it had never existed.
    return this.#lastWrite.kind === 'none' ? [] : [this.file.path];
  }

  async write(values: AgentValues, isOnTrial = false): Promise<WriteOutcome> {
    const { key, path } = this.file;
    const version = formatVersion(key, values);
    this.#lastWrite = { kind: 'none' };
    this.holdsCandidate = values.get(key)?.isCandidate ?? false;
    const text = renderFile(this.file, values, this.log);
    // A file that the agent did not write may have any encoding.
    const existing = await unlessMissing(path, readFile(path));
    const outcome =
      text === undefined
        ? this.#handleMissingConfig(existing !== undefined, values)
        : await this.#sync(text, existing, values, isOnTrial);
    if (outcome === 'missing') return outcome;
    const hasChanged = outcome === 'changed';
    this.#lastWrite = hasChanged && isOnTrial ? { kind: 'trial', replaced: existing } : { kind: 'final' };
    if (hasChanged) this.log.info(`Wrote ${path}: ${version}.`, { path, key, version: values.get(key)?.version });
    return outcome;
  }

  async undo(): Promise<void> {
    if (this.#lastWrite.kind !== 'trial') return;
    const { replaced } = this.#lastWrite;
    this.#lastWrite = { kind: replaced ? 'final' : 'none' };
    if (replaced) await replaceDurably(this.file.path, replaced, this.#mode);
    else await rm(resolveLinkTarget(this.file.path), { force: true });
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
    await link(resolveLinkTarget(this.file.path), backupPath).catch(() =>
      replaceDurably(backupPath, bytes, this.#mode),
    );
    this.#backupPath = backupPath;
  }

  async #sync(
    text: string,
    existing: Buffer | undefined,
    values: AgentValues,
    isOnTrial: boolean,
  ): Promise<WriteOutcome> {
    const { key, path } = this.file;
    this.#hasWarnedAboutMissingConfig = false;
    this.#existingMode = (await unlessMissing(path, stat(path)))?.mode ?? this.#existingMode;
    const isSame = existing?.equals(Buffer.from(text)) ?? false;
    const replacesValidContent = existing !== undefined && !isSame && !this.candidateMarker.isSet;
    if (this.#ownership === 'inherited') {
      if (replacesValidContent && mayBeNewer((await stat(path)).mtimeMs, values)) return 'kept';
      this.#ownership = 'adopted';
    }
    if (!isSame && this.requestedMode === undefined) requirePrivateSecrets(key, path, this.#mode, values);
    if (isOnTrial && replacesValidContent) await this.#backUp(existing);
    if (this.holdsCandidate || (isOnTrial && !isSame)) await this.candidateMarker.set();
    if (isSame) await correctMode(this.log, path, this.#mode);
    else await this.#replace(text);
    return isSame ? 'same' : 'changed';
  }

  async #replace(text: string): Promise<void> {
    const { path } = this.file;
    if (this.#ownership !== 'cleaned') await removeAbandonedTempFiles(path);
    this.#ownership = 'cleaned';
    if (this.needsReload) await this.reloadMarker.set();
    await replaceDurably(path, text, this.#mode);
    if (this.#existingMode !== undefined) logModeChange(this.log, path, this.#existingMode, this.#mode);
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
