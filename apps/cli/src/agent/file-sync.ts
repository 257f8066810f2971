import { isJsonObject, parseStored } from '@config-guardian/values';
import { describeUnsafeVariables, isUnsafeVariable } from '../processes/unsafe-variables';
import type { AgentLog } from './agent-log';
import type { AgentValues } from './agent-values';
import type { Output } from './outputs/output';
import { WrittenFile } from './outputs/written-file';
import { WrittenFolder } from './outputs/written-folder';
import type { AgentSettings } from './settings/agent-settings';
import { ValidatedValues } from './validated-values';

/** The combined result of writing all outputs. */
export interface WriteResult {
  readonly hasChanged: boolean;
  /** One error message for each output that failed. All other outputs are up to date. */
  readonly problems: readonly string[];
  /** Whether a config is missing and no earlier run left a file for it. */
  readonly hasMissingConfig: boolean;
  /** Whether a file from an earlier run was kept because it may be newer than the values available now. */
  readonly hasKeptNewerFile: boolean;
  /** Set if validation failed, in which case all files are as they were, except for candidates that have ended. */
  readonly validationError?: string;
}

/** Checks the files in their places. Rejects with a user-facing message. */
export type Validation = () => Promise<void>;

/** Manages all files that the agent writes. */
export class FileSync {
  readonly #outputs: readonly Output[];
  /** Whether an earlier agent left marked files, which it may not have validated. */
  #hasUncheckedFiles: boolean;
  readonly #validated = new ValidatedValues();

  constructor(
    private readonly settings: Pick<AgentSettings, 'files' | 'folder' | 'app' | 'mode' | 'safeEnv'>,
    needsReload: boolean,
    private readonly log: AgentLog,
  ) {
    const { files, folder, app, mode } = settings;
    this.#outputs = [
      ...files.map((file) => new WrittenFile(file, mode, needsReload, log)),
      ...(folder ? [new WrittenFolder(folder, app, mode, needsReload, log)] : []),
    ];
    this.#hasUncheckedFiles = this.hasMarkedFile;
  }

  /** Whether files from an earlier run can be used while no node is reachable. */
  get allFilesExist(): boolean {
    return this.#outputs.every(({ exists }) => exists);
  }

  /** Whether a file may hold a candidate, or content that has not passed validation. */
  get hasMarkedFile(): boolean {
    return this.#outputs.some(({ candidateMarker }) => candidateMarker.isSet);
  }

  /** Whether a file that the agent wrote has since been deleted. */
  get hasDeletedFile(): boolean {
    return this.#outputs.some(({ isDeleted }) => isDeleted);
  }

  /** Whether an earlier agent stopped between writing a change and reloading. */
  get hasPendingReload(): boolean {
    return this.#outputs.some(({ reloadMarker }) => reloadMarker.isSet);
  }

  /** Call this once everything that was written has been reloaded. */
  clearPendingReload(): void {
    for (const { reloadMarker } of this.#outputs) reloadMarker.clear();
  }

  async waitForCleanup(): Promise<void> {
    for (const output of this.#outputs) await output.waitForCleanup?.();
  }

  /** Writes all files. If they change and then fail validation, restores all of them. */
  async write(values: AgentValues, validate?: Validation): Promise<WriteResult> {
    this.#warnAboutUnsafeVariables(values);
    if (!validate) return this.#write(values);
    const result = await this.#writeAndRecord(values, validate);
    const fallback = result.validationError && this.#validated.withoutEndedCandidates(values);
    if (!fallback) return result;
    const { hasChanged, problems } = await this.#writeAndRecord(fallback);
    return { ...result, hasChanged, problems: [...result.problems, ...problems] };
  }

  async #writeAndRecord(values: AgentValues, validate?: Validation): Promise<WriteResult> {
    const { recorded, accept } = this.#validated.record(values);
    const result = await this.#write(recorded, validate);
    if (result.validationError === undefined) accept();
    return result;
  }

  async #write(values: AgentValues, validate?: Validation): Promise<WriteResult> {
    const markers = validate ? this.#outputs.flatMap((output) => [output.reloadMarker, output.candidateMarker]) : [];
    const unsetMarkers = markers.filter(({ isSet }) => !isSet);
    const problems: string[] = [];
    const outcomes = new Set<string>();
    const written: Output[] = [];
    for (const output of this.#outputs)
      try {
        outcomes.add(await output.write(values, validate !== undefined));
        written.push(output);
      } catch (error) {
        problems.push((error as Error).message);
      }
    const result = {
      hasChanged: outcomes.has('changed'),
      problems,
      hasMissingConfig: outcomes.has('missing'),
      hasKeptNewerFile: outcomes.has('kept'),
    };
    try {
      if (result.hasChanged || this.#hasUncheckedFiles) await validate?.();
    } catch (error) {
      const undoProblems = await this.#undo();
      if (undoProblems.length === 0) for (const marker of unsetMarkers) marker.clear();
      // Files that could not be restored would otherwise look unchanged to the next write, and pass unchecked.
      else this.#hasUncheckedFiles = true;
      return {
        ...result,
        hasChanged: false,
        problems: [...problems, ...undoProblems],
        hasMissingConfig: result.hasMissingConfig || !this.allFilesExist,
        validationError: `Validation failed, so the files stay as they were. ${(error as Error).message}`,
      };
    }
    this.#hasUncheckedFiles = false;
    for (const { holdsCandidate, candidateMarker } of written) if (!holdsCandidate) candidateMarker.clear();
    return result;
  }

  /** Resolves with one error message for each output that could not be restored. */
  async #undo(): Promise<readonly string[]> {
    const problems: string[] = [];
    for (const output of this.#outputs) await output.undo().catch((error: Error) => problems.push(error.message));
    return problems;
  }

  /**
   * Warns about variables such as PATH in .env files, because such a file becomes the environment of the program that
   * loads it.
   */
  #warnAboutUnsafeVariables(values: AgentValues): void {
    const { files, folder, safeEnv } = this.settings;
    const messages = [...files, ...(folder?.files ?? [])].flatMap(({ key, path, format }) => {
      const content = format === 'env' ? parseStored(values.get(key)?.text ?? '{}') : {};
      const fields = (isJsonObject(content) ? Object.keys(content) : [])
        .filter(isUnsafeVariable)
        .map((name) => `${key}#/${name}`);
      return fields.length > 0 ? [`${path}: ${describeUnsafeVariables(fields, safeEnv)}`] : [];
    });
    this.log.warnIfNew('env files', messages);
  }
}
