import { readFile } from 'node:fs/promises';
import { type Fallback, parseProject, parseUnavailable } from '../../../../libs/client/src/connect';
import { decodeFile } from '../files/file-text';
import { systemErrorReason } from '../files/system-error';
import type { AgentLog } from './agent-log';
import type { ProjectSettings } from './settings/agent-settings';

/**
 * Reads the project's `--fallback` file, a response of `GET /v1/read`. It is read even if a node responds, so that an
 * unusable file is reported before an outage. Such a file is never an error, because the agent can wait for a node.
 */
export async function readFallback(project: ProjectSettings, log: AgentLog): Promise<Fallback | undefined> {
  const { fallbackFile: path, keys = [], optionalKeys = [] } = project;
  const requiredKeys = keys.filter((key) => !optionalKeys.includes(key));
  if (path === undefined) return undefined;
  try {
    return { path, configs: parseFallback(await readFile(path), requiredKeys) };
  } catch (error) {
    log.warnIfNew(path, [`Ignoring the fallback file ${path}: ${systemErrorReason(error as Error)}.`]);
    return undefined;
  }
}

/** Throws unless the file is complete, because a service must not start without some of its values. */
function parseFallback(bytes: Buffer, keys: readonly string[]): Fallback['configs'] {
  const { configs, unavailable } = parseResponse(bytes);
  const absentKeys = keys.filter((key) => !configs.some((config) => config.key === key));
  const missingKeys = new Set([...unavailable, ...absentKeys]);
  if (missingKeys.size > 0) throw new Error(`it does not include ${[...missingKeys].join(', ')}`);
  if (configs.length === 0) throw new Error('it has no configs');
  return configs;
}

function parseResponse(bytes: Buffer): { configs: Fallback['configs']; unavailable: readonly string[] } {
  try {
    const { text } = decodeFile(bytes);
    return { configs: parseProject(text), unavailable: parseUnavailable(text) };
  } catch {
    // The parser's message would quote the file, which holds secrets.
    throw new Error('it is not a complete response of GET /v1/read');
  }
}
