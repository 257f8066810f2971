import { chmod, stat } from 'node:fs/promises';
import { jsonText, parseStored } from '@config-guardian/values';
import type { AgentLog } from '../agent-log';
import type { AgentValues } from '../agent-values';
import { Mistake } from '../../files/file-format';
import { reasonOf } from '../../files/system-error';
import { withoutUnsafeVariables } from '../../programs/unsafe-variables';
import type { FileSettings } from '../settings/agent-settings';
import { outputFormats } from './output-formats';
import type { Reminder } from './reminder';

/**
 * What became of a file. `missing`: there is neither a config for it nor a file of an earlier run. `kept`: the file of an
 * earlier run may be newer than what the nodes can tell now.
 */
export type Written = 'changed' | 'same' | 'missing' | 'kept';

/** A file, or a folder whose files change together. */
export interface Output {
  readonly reminder: Reminder;
  readonly isThere: boolean;
  /** Whether somebody has removed a file that is there since the last write. Asked every few seconds. */
  readonly isGone: boolean;
  /** Writes what is new. Rejects with a reason for people; whatever was there before is still there then. */
  write(values: AgentValues): Promise<Written>;
  /** Resolves when outdated files that were kept for current readers are removed. */
  cleanedUp?(): Promise<void>;
}

/** The text that the file has to have; undefined if there is no such config. */
export async function textFor(
  { key, path, format, safeEnv }: FileSettings,
  values: AgentValues,
): Promise<string | undefined> {
  const held = values.get(key);
  if (!held) return undefined;
  try {
    return await outputFormats[format](safeEnv ? jsonText(withoutUnsafeVariables(parseStored(held.text))) : held.text);
  } catch (error) {
    if (!(error instanceof Mistake)) throw error;
    throw new Error(`${key} cannot be written to ${path}: ${error.message} Files that end in .json hold everything.`);
  }
}

/**
 * Whether the file of an earlier run may be newer than the values: a node that has lost the others tells old ones, and so does
 * the cache. The values were complete `ageMs` ago.
 */
export function mayBeNewer(writtenAt: number, { status }: AgentValues): boolean {
  const sinceMs = Date.now() - writtenAt;
  // A time in the future says only that the clock was set.
  return sinceMs >= 0 && status.ageMs > sinceMs;
}

/** A service that reads the file as another user loses access when its mode changes, so the log has to say why. */
export function logModeChange(log: AgentLog, path: string, before: number, mode: number): void {
  const [from, to] = [before, mode].map((bits) => (bits & 0o777).toString(8).padStart(4, '0'));
  if (from !== to) log.warn(`Changed the mode of ${path} from ${from} to ${to}. To keep it, use --mode ${from}.`);
}

/** Sets the mode of a file whose content is current. A failure is only logged, because the file is still usable. */
export async function correctMode(log: AgentLog, path: string, mode: number): Promise<void> {
  const before = (await stat(path)).mode & 0o777;
  if (before === mode) return;
  await chmod(path, mode).then(
    () => logModeChange(log, path, before, mode),
    (error: Error) => log.warnOfNew(path, [`Cannot apply --mode to ${path}: ${reasonOf(error)}.`]),
  );
}

/** For messages: `checkout 12`. */
export function versionOf(key: string, values: AgentValues): string {
  const version = values.get(key)?.version;
  return version == null ? key : `${key} ${version}`;
}

/** What an operation gives, or undefined if there is no such file. Other errors have a reason for people. */
export async function unlessMissing<T>(path: string, operation: Promise<T>): Promise<T | undefined> {
  try {
    return await operation;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new Error(`${path} cannot be read: ${reasonOf(error as Error)}.`, { cause: error });
  }
}
