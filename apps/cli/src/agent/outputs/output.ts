import { chmod, stat } from 'node:fs/promises';
import { jsonText, parseStored, pointerOf, valueAt } from '@config-guardian/values';
import type { AgentLog } from '../agent-log';
import type { AgentValues } from '../agent-values';
import { FormatError } from '../../files/file-format';
import { describeTextOutput, isEnvFormat, outputFormats } from '../../files/output-formats';
import { systemErrorReason } from '../../files/system-error';
import { describeOmittedVariables, findUnsafeNames, withoutFields } from '../../processes/unsafe-variables';
import type { FileSettings } from '../settings/agent-settings';
import type { Marker } from './marker';

/**
 * The outcome of a write. `missing` means that the config does not exist and no earlier run left a file. `kept` means
 * that a file from an earlier run was not overwritten, because it may be newer than the values available now.
 */
export type WriteOutcome = 'changed' | 'same' | 'missing' | 'kept';

/** A single file, or a directory whose files change atomically. */
export interface Output {
  readonly reloadMarker: Marker;
  readonly candidateMarker: Marker;
  readonly exists: boolean;
  /** The files that the last write left in place. */
  readonly paths: readonly string[];
  /** Whether the last write used a candidate. */
  readonly holdsCandidate: boolean;
  /**
   * Writes any changes. On failure, leaves the previous or the new content, whole, and rejects with a user-facing
   * message. Sets the candidate marker before it writes a candidate, or anything that `isOnTrial`.
   */
  write(values: AgentValues, isOnTrial?: boolean): Promise<WriteOutcome>;
  /** Restores the content from before the last write, which must have been on trial. */
  undo(): Promise<void>;
  /** Removes the backup of a write on trial. Call this once the write has passed validation or was undone. */
  endTrial(): void;
  /**
   * Restores the backup that an agent left when it was killed during a trial, and clears the candidate marker: content
   * that is marked never becomes a backup.
   */
  recover(): void;
  /** Resolves once outdated files have been removed. They stay for a moment, for processes that are still reading them. */
  waitForCleanup?(): Promise<void>;
}

/** A config's value does not fit its file. Unlike a full disk, that is the fault of the config. */
export class RenderError extends Error {
  constructor(
    readonly key: string,
    message: string,
  ) {
    super(message);
  }
}

/** Renders the file's content, or returns undefined if the config does not exist. */
export function renderFile(file: FileSettings, values: AgentValues, log: AgentLog): string | undefined {
  const { key, tokens, path, format, allowedNames = [], isUnlisted } = file;
  const config = values.get(key);
  if (!config) return undefined;
  const source = tokens ? `${key}#${pointerOf(tokens)}` : key;
  const warnings: string[] = [];
  const warn = (message: string): void => void warnings.push(`${path}: ${message}`);
  let json = config.text;
  if (tokens || isEnvFormat(format)) {
    const value = valueAt(parseStored(json), tokens ?? []);
    if (value === undefined)
      throw new RenderError(key, `Cannot write ${source} to ${path}: the config has no such value.`);
    // A .env file becomes the environment of the program that loads it. Without --safe-env, `AcceptedConfigs` has
    // already rejected a config with such a field.
    const unsafeNames = isEnvFormat(format) ? findUnsafeNames(value, allowedNames) : [];
    const unsafeFields = unsafeNames.map((name) => `${key}#${pointerOf([...(tokens ?? []), name])}`);
    if (unsafeFields.length > 0) warn(describeOmittedVariables(unsafeFields));
    json = jsonText(withoutFields(value, unsafeNames));
  }
  const textHint = isUnlisted ? undefined : describeTextOutput(json, path, format);
  try {
    const text = outputFormats[format](json, warn);
    if (textHint !== undefined) warn(textHint);
    return text;
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    throw new RenderError(
      key,
      `Cannot write ${source} to ${path}: ${error.message} ${textHint ?? 'A .json file supports any value.'}`,
    );
  } finally {
    if (!isUnlisted) log.warnIfNew(`content of ${path}`, warnings);
  }
}

/**
 * Whether a file from an earlier run may be newer than the agent's current values. A partitioned node and the cache
 * can both serve stale values, which were last known to be current `status.ageMs` ago.
 */
export function mayBeNewer(writtenAt: number, { status }: AgentValues): boolean {
  const fileAgeMs = Date.now() - writtenAt;
  // A timestamp in the future only means that the clock was changed.
  return fileAgeMs >= 0 && status.ageMs > fileAgeMs;
}

/** Logs a change of file permissions, because it can lock out a service that reads the file as another user. */
export function logModeChange(log: AgentLog, path: string, previousMode: number, mode: number): void {
  const [from, to] = [previousMode, mode].map((bits) => (bits & 0o777).toString(8).padStart(4, '0'));
  if (from !== to) log.warn(`Changed the mode of ${path} from ${from} to ${to}.`);
}

/** Sets the mode of a file whose content is current. A failure is only logged, because the file is still usable. */
export async function correctMode(log: AgentLog, path: string, mode: number): Promise<void> {
  const previousMode = (await stat(path)).mode & 0o777;
  if (previousMode === mode) return;
  await chmod(path, mode).then(
    () => logModeChange(log, path, previousMode, mode),
    (error: Error) => log.warnIfNew(path, [`Cannot apply --mode to ${path}: ${systemErrorReason(error)}.`]),
  );
}

/** Formats a key and its version for messages: `checkout 12`. */
export function formatVersion(key: string, values: AgentValues): string {
  const { version, isCandidate } = values.get(key) ?? {};
  if (isCandidate) return `${key} (candidate)`;
  return version == null ? key : `${key} ${version}`;
}

/** Returns the operation's result, or undefined if the file does not exist. Other errors get a user-facing message. */
export async function unlessMissing<T>(path: string, operation: Promise<T>): Promise<T | undefined> {
  try {
    return await operation;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new Error(`Cannot read ${path}: ${systemErrorReason(error as Error)}.`, { cause: error });
  }
}
