import { isJsonObject, parseStored } from '@config-guardian/values';
import { describeUnsafeVariables, isUnsafeVariable } from '../processes/unsafe-variables';
import type { AgentLog } from './agent-log';
import type { AgentValues } from './agent-values';
import type { Output } from './outputs/output';
import { WrittenFile } from './outputs/written-file';
import { WrittenFolder } from './outputs/written-folder';
import type { AgentSettings } from './settings/agent-settings';

/** The combined result of writing all outputs. */
export interface WriteResult {
  readonly hasChanged: boolean;
  /** One error message for each output that failed. All other outputs are up to date. */
  readonly problems: readonly string[];
  /** Whether a config is missing and no earlier run left a file for it. */
  readonly hasMissingConfig: boolean;
  /** Whether a file from an earlier run was kept because it may be newer than the values available now. */
  readonly hasKeptNewerFile: boolean;
}

/** Manages all files that the agent writes. */
export class FileSync {
  readonly #outputs: readonly Output[];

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
  }

  /** Whether files from an earlier run can be used while no node is reachable. */
  get allFilesExist(): boolean {
    return this.#outputs.every(({ exists }) => exists);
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

  async write(values: AgentValues): Promise<WriteResult> {
    this.#warnAboutUnsafeVariables(values);
    const problems: string[] = [];
    const outcomes = new Set<string>();
    for (const output of this.#outputs)
      try {
        outcomes.add(await output.write(values));
      } catch (error) {
        problems.push((error as Error).message);
      }
    return {
      hasChanged: outcomes.has('changed'),
      problems,
      hasMissingConfig: outcomes.has('missing'),
      hasKeptNewerFile: outcomes.has('kept'),
    };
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
