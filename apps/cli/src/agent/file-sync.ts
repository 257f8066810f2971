// Writes the configs to the agent's outputs, and restores the files if `--validate` rejects them.
//
// - An output is one file, or one directory of files. See outputs/output.ts.
// - A candidate is a value that a rollout is trying.
// - An output's candidate marker is set while the output may hold a candidate or unvalidated content. Markers are
//   files, so they outlive the agent. An output is inherited if an earlier agent left that marker set.
// - A write is on trial until its validation has ended, and can be undone until then.
//
// The methods form a chain. `write` supplies values for deleted configs, `#writeValid` holds back rejected changes,
// `#writeAndRecord` remembers the values that passed, and `#writeAndValidate` makes one attempt with all outputs.
import type { AgentLog } from './agent-log';
import { type AgentConfig, type AgentValues, findFinishedAfter } from './agent-values';
import { EditCheck } from './outputs/edit-check';
import type { Marker } from './outputs/marker';
import { type Output, RenderError, type WriteOutcome } from './outputs/output';
import { WrittenFile } from './outputs/written-file';
import { WrittenFolder } from './outputs/written-folder';
import type { AgentSettings } from './settings/agent-settings';
import { ValidatedValues } from './validated-values';

/** The combined result of writing all outputs. */
export interface WriteResult {
  readonly hasChanged: boolean;
  /** One error message for each output that failed. All other outputs are up to date. */
  readonly problems: readonly string[];
  /** The configs that caused a problem because they do not fit their files. */
  readonly unrenderableKeys: readonly string[];
  /** Whether a config is missing and no earlier run left a file for it. */
  readonly hasMissingConfig: boolean;
  /** Whether a file from an earlier run was kept because it may be newer than the values available now. */
  readonly hasKeptNewerFile: boolean;
  readonly validationError?: string;
  /** If validation failed, the configs whose changes are held back. An ended candidate still leaves their files. */
  readonly rejectedKeys?: readonly string[];
}

type RecordedWrite = WriteResult & { readonly writtenConfigs: ReadonlyMap<string, AgentConfig> };

/** Checks the files in their places. Rejects with a user-facing message. */
export type Validation = () => Promise<void>;

/** Manages all files that the agent writes. */
export class FileSync {
  readonly #outputs: readonly Output[];
  /** Whether an earlier agent left marked files, which it may not have validated. */
  #hasUncheckedFiles: boolean;
  /** The outputs that may still hold the candidate of an earlier agent. That content is never restored. */
  readonly #inheritedOutputs: Set<Output>;
  /**
   * Whether an inherited output has changed since the last write that passed. A failed validation does not undo that
   * change, so the next successful write must report it, which triggers the reload.
   */
  #hasDeferredChange = false;
  readonly #optionalKeys: readonly string[];
  readonly #edits: EditCheck;
  readonly #validated = new ValidatedValues();
  /** The published value beneath each candidate that may be in a file. */
  readonly #publishedBeneathCandidates = new Map<string, AgentConfig>();

  constructor(
    settings: Pick<AgentSettings, 'files' | 'folder' | 'app' | 'fileMode'> & Partial<Pick<AgentSettings, 'projects'>>,
    needsReload: boolean,
    private readonly log: AgentLog,
  ) {
    const { files, folder, app, fileMode, projects = [] } = settings;
    this.#optionalKeys = projects.flatMap(({ optionalKeys = [] }) => optionalKeys);
    this.#edits = new EditCheck(log);
    this.#outputs = [
      ...files.map((file) => new WrittenFile(file, fileMode, needsReload, log)),
      ...(folder ? [new WrittenFolder(folder, app, fileMode, needsReload, log)] : []),
    ];
    for (const output of this.#outputs)
      try {
        output.recover();
      } catch (error) {
        log.warn(`Cannot restore the files from before an interrupted validation: ${(error as Error).message}`);
      }
    this.#inheritedOutputs = new Set(this.#outputs.filter(({ candidateMarker }) => candidateMarker.isSet));
    this.#hasUncheckedFiles = this.#inheritedOutputs.size > 0;
  }

  /** Whether files from an earlier run can be used while no node is reachable. */
  get allFilesExist(): boolean {
    return this.#outputs.every(({ exists }) => exists);
  }

  /** Whether a file may hold a candidate, or content that has not passed validation. */
  get hasMarkedFile(): boolean {
    return this.#outputs.some(({ candidateMarker }) => candidateMarker.isSet);
  }

  get lastValidConfigs(): ReadonlyMap<string, AgentConfig> {
    return this.#validated.lastValidConfigs;
  }

  /** Returns whether a file has been deleted or edited since the last write, and must be written again. */
  checkForDamage(): boolean {
    return this.#edits.needsRepair();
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

  /** Writes all files. If they change and then fail validation, restores those of the rejected changes. */
  async write(values: AgentValues, validate?: Validation): Promise<WriteResult> {
    const get = (key: string) => this.#getOrLastPublished(values, key);
    const finishedCandidate = (key: string) => values.finishedCandidate?.(key);
    // The agent's own write must not count as an edit.
    this.#edits.watch([]);
    const result = await this.#writeValid(
      { get, finishedCandidate, keys: () => values.keys(), status: values.status },
      validate,
    );
    this.#edits.watch(this.#outputs.flatMap(({ paths }) => paths));
    if (!this.hasMarkedFile) this.#publishedBeneathCandidates.clear();
    return result;
  }

  /**
   * A file stays when its config is deleted. If the file holds a candidate at that time, it must return to the last
   * published value, so this method remembers that value and returns it for the deleted config.
   */
  #getOrLastPublished(values: AgentValues, key: string): AgentConfig | undefined {
    const config = values.get(key);
    if (!config) {
      const published = this.#publishedBeneathCandidates.get(key);
      return published && (findFinishedAfter(values, key, published) ?? published);
    }
    const { publishedText, version, hasSecrets } = config;
    if (publishedText !== undefined)
      this.#publishedBeneathCandidates.set(key, { text: publishedText, version, hasSecrets });
    else if (this.#publishedBeneathCandidates.has(key)) this.#publishedBeneathCandidates.set(key, config);
    return config;
  }

  async #writeValid(values: AgentValues, validate?: Validation): Promise<WriteResult> {
    if (!validate) return this.#writeAndValidate(values);
    // The first attempt includes the changes that were rejected before, because a later change may make them valid.
    // For example, a new certificate is valid only together with its new key.
    const result = await this.#writeAndRecord(values, validate);
    if (result.validationError === undefined) {
      this.#validated.keepRejected(0);
      return result;
    }
    const alternatives = this.#validated.reject(result.writtenConfigs, values);
    const partial = await this.#writeFirstValid(alternatives, validate);
    const { rejectedKeys } = this.#validated;
    const fallback = this.#validated.withoutEndedCandidates(values);
    const results = [result, partial, fallback && (await this.#writeAndRecord(fallback))];
    return {
      ...result,
      hasChanged: results.some((each) => each?.hasChanged),
      problems: [...new Set(results.flatMap((each) => each?.problems ?? []))],
      validationError: `Validation failed, so the files of the change stay as they were. ${result.validationError}`,
      rejectedKeys,
    };
  }

  /**
   * Tries the alternatives until one passes. Each holds back one more rejected change than the one before. That works
   * only if there are valid files or values to keep in place of those changes.
   */
  async #writeFirstValid(alternatives: readonly AgentValues[], validate: Validation): Promise<WriteResult | undefined> {
    if (this.#inheritedOutputs.size > 0 || (this.#validated.isEmpty && !this.allFilesExist)) return undefined;
    for (const [n, values] of alternatives.entries()) {
      const result = await this.#writeAndRecord(values, validate);
      if (result.validationError !== undefined) continue;
      const heldBackCount = n + 1;
      this.#validated.keepRejected(heldBackCount);
      return result;
    }
    return undefined;
  }

  async #writeAndRecord(values: AgentValues, validate?: Validation): Promise<RecordedWrite> {
    const writtenConfigs = new Map<string, AgentConfig>();
    const get = (key: string): AgentConfig | undefined => {
      const config = values.get(key);
      if (config) writtenConfigs.set(key, config);
      return config;
    };
    const result = await this.#writeAndValidate({ get, keys: () => values.keys(), status: values.status }, validate);
    if (result.validationError === undefined) this.#validated.remember(writtenConfigs, values);
    return { ...result, writtenConfigs };
  }

  async #writeAndValidate(values: AgentValues, validate?: Validation): Promise<WriteResult> {
    const restorable = validate ? this.#outputs.filter((output) => !this.#inheritedOutputs.has(output)) : [];
    const unsetMarkers = restorable
      .flatMap((output) => [output.reloadMarker, output.candidateMarker])
      .filter(({ isSet }) => !isSet);
    const { result, written } = await this.#writeOutputs(values, validate !== undefined);
    try {
      if (result.hasChanged || this.#hasUncheckedFiles) await validate?.();
    } catch (error) {
      const undoProblems = await this.#undo(restorable);
      // Files that could not be restored would otherwise look unchanged to the next write, and pass unchecked.
      if (undoProblems.length > 0) this.#hasUncheckedFiles = true;
      else this.#endUndoneTrial(unsetMarkers);
      return {
        ...result,
        hasChanged: false,
        problems: [...result.problems, ...undoProblems],
        hasMissingConfig: result.hasMissingConfig || !this.allFilesExist,
        validationError: (error as Error).message,
      };
    }
    this.#acceptWrite(written);
    return result;
  }

  /** Writes each output, even if another has failed. `written` has those that succeeded. */
  async #writeOutputs(
    values: AgentValues,
    isOnTrial: boolean,
  ): Promise<{ readonly result: WriteResult; readonly written: readonly Output[] }> {
    const problems: string[] = [];
    const unrenderableKeys: string[] = [];
    const outcomes = new Set<WriteOutcome>();
    const written: Output[] = [];
    for (const output of this.#outputs)
      try {
        outcomes.add(await this.#writeOutput(output, values, isOnTrial));
        written.push(output);
      } catch (error) {
        problems.push((error as Error).message);
        if (error instanceof RenderError) unrenderableKeys.push(error.key);
      }
    const result = {
      hasChanged: outcomes.has('changed') || this.#hasDeferredChange,
      problems,
      unrenderableKeys,
      hasMissingConfig: outcomes.has('missing'),
      hasKeptNewerFile: outcomes.has('kept'),
    };
    return { result, written };
  }

  /** Returns the markers to their state before the write, and removes the backups. */
  #endUndoneTrial(previouslyUnsetMarkers: readonly Marker[]): void {
    for (const marker of previouslyUnsetMarkers) marker.clear();
    for (const output of this.#outputs) output.endTrial();
  }

  /** Records that the files have passed validation, or needed none. */
  #acceptWrite(written: readonly Output[]): void {
    this.#hasUncheckedFiles = false;
    this.#hasDeferredChange = false;
    for (const output of this.#outputs) output.endTrial();
    for (const output of written)
      // A candidate that this agent wrote and validated replaces the inherited one.
      if (output.holdsCandidate) this.#inheritedOutputs.delete(output);
      else if (!this.#inheritedOutputs.has(output)) output.candidateMarker.clear();
  }

  async #writeOutput(output: Output, values: AgentValues, isOnTrial: boolean): Promise<WriteOutcome> {
    const missingKeys = new Set<string>();
    const get = (key: string): AgentConfig | undefined => {
      const config = values.get(key);
      if (!config) missingKeys.add(key);
      return config;
    };
    const outcome = await output.write({ get, keys: () => values.keys(), status: values.status }, isOnTrial);
    const lacksOnlyOptionalConfigs = [...missingKeys].every((key) => this.#optionalKeys.includes(key));
    if (outcome === 'missing' && lacksOnlyOptionalConfigs) return 'same';
    if (this.#inheritedOutputs.has(output)) this.#recordInheritedWrite(output, outcome, missingKeys);
    return outcome;
  }

  /** An output stops being inherited once it has published values. Without its config, the old content stays in it. */
  #recordInheritedWrite(output: Output, outcome: WriteOutcome, missingKeys: ReadonlySet<string>): void {
    this.#hasDeferredChange ||= outcome === 'changed';
    if (missingKeys.size > 0 && output.exists)
      for (const key of missingKeys)
        this.log.warnIfNew(`inherited ${key}`, [
          `The file of ${key} may hold the candidate of a halted rollout, and the config no longer exists. Create the config again, or correct the file.`,
        ]);
    else if (!output.holdsCandidate) this.#inheritedOutputs.delete(output);
  }

  /** Resolves with one error message for each output that could not be restored. */
  async #undo(outputs: readonly Output[]): Promise<readonly string[]> {
    const problems: string[] = [];
    for (const output of outputs) await output.undo().catch((error: Error) => problems.push(error.message));
    return problems;
  }
}
