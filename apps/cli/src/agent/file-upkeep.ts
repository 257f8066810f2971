import { isJsonObject, parseStored } from '@config-guardian/values';
import { describeUnsafeVariables, isUnsafeVariable } from '../programs/unsafe-variables';
import type { AgentLog } from './agent-log';
import type { AgentValues } from './agent-values';
import type { Output } from './files/output';
import { WrittenFile } from './files/written-file';
import { WrittenFolder } from './files/written-folder';
import type { AgentSettings } from './settings/agent-settings';

/** The combined result of writing all outputs. */
export interface WriteResult {
  readonly hasChanged: boolean;
  /** One error message for each output that failed. All other outputs are up to date. */
  readonly problems: readonly string[];
  /** Whether a config is missing and no earlier run left a file for it. */
  readonly isMissing: boolean;
  /** Whether a file from an earlier run was kept because it may be newer than the values available now. */
  readonly isKept: boolean;
}

/** Manages all files that the agent writes. */
export class FileUpkeep {
  readonly #outputs: readonly Output[];

  constructor(
    private readonly settings: Pick<AgentSettings, 'files' | 'folder' | 'app' | 'mode' | 'safeEnv'>,
    isReloaded: boolean,
    private readonly log: AgentLog,
  ) {
    const { files, folder, app, mode } = settings;
    this.#outputs = [
      ...files.map((file) => new WrittenFile(file, mode, isReloaded, log)),
      ...(folder ? [new WrittenFolder(folder, app, mode, isReloaded, log)] : []),
    ];
  }

  /** Whether files from an earlier run can be used while no node is reachable. */
  get areThere(): boolean {
    return this.#outputs.every(({ isThere }) => isThere);
  }

  /** Whether a written file has since been deleted. */
  get areGone(): boolean {
    return this.#outputs.some(({ isGone }) => isGone);
  }

  /** Whether an earlier agent stopped between writing a change and reloading. */
  get isReloadLeft(): boolean {
    return this.#outputs.some(({ reminder }) => reminder.isSet);
  }

  /** Call this once everything that was written has been reloaded. */
  forgetReload(): void {
    for (const { reminder } of this.#outputs) reminder.clear();
  }

  async cleanedUp(): Promise<void> {
    for (const output of this.#outputs) await output.cleanedUp?.();
  }

  async write(values: AgentValues): Promise<WriteResult> {
    this.#warnOfUnsafeVariables(values);
    const problems: string[] = [];
    const done = new Set<string>();
    for (const output of this.#outputs)
      try {
        done.add(await output.write(values));
      } catch (error) {
        problems.push((error as Error).message);
      }
    return { hasChanged: done.has('changed'), problems, isMissing: done.has('missing'), isKept: done.has('kept') };
  }

  /** A .env file becomes the environment of the program that loads it. */
  #warnOfUnsafeVariables(values: AgentValues): void {
    const { files, folder, safeEnv } = this.settings;
    const messages = [...files, ...(folder?.files ?? [])].flatMap(({ key, path, format }) => {
      const content = format === 'env' ? parseStored(values.get(key)?.text ?? '{}') : {};
      const fields = (isJsonObject(content) ? Object.keys(content) : [])
        .filter(isUnsafeVariable)
        .map((name) => `${key}#/${name}`);
      return fields.length > 0 ? [`${path}: ${describeUnsafeVariables(fields, safeEnv)}`] : [];
    });
    this.log.warnOfNew('env files', messages);
  }
}
