import { readFile } from 'node:fs/promises';
import { decodeFile } from '../files/file-text';
import { systemErrorReason } from '../files/system-error';
import { abortCommand } from '../terminal/command-error';
import type { AgentLog } from './agent-log';
import { sleep } from './delays';

const pollIntervalMs = 200;

export const readApiKeyFile = async (path: string): Promise<string> => decodeFile(await readFile(path)).text;

/**
 * Waits while the file is empty, because a secret store may create the file before it has the key. An aborted signal
 * ends the wait, and with `--once` fails the command.
 */
export async function waitForApiKey(
  path: string,
  signal: AbortSignal,
  { once, log }: { readonly once: boolean; readonly log: AgentLog },
): Promise<void> {
  while (!(await hasApiKey(path))) {
    if (signal.aborted && once) abortCommand('failed', `The API key file ${path} is still empty.`);
    if (signal.aborted) return;
    log.warnIfNew(path, [`The API key file ${path} is empty. Waiting for the key.`]);
    await sleep(pollIntervalMs, signal);
  }
}

/**
 * Checks the API key file at startup, so that a wrong path gets a clear error. It is not checked later, because
 * the file may briefly be missing during key rotation.
 */
async function hasApiKey(path: string): Promise<boolean> {
  const text = await readApiKeyFile(path).catch((error: unknown) =>
    abortCommand('failed', `Cannot read the API key file ${path}: ${systemErrorReason(error as Error)}.`),
  );
  if (text.trim() === '') return false;
  if (!text.trim().startsWith('cfg_'))
    abortCommand('failed', `${path} does not contain a project API key. API keys start with cfg_.`);
  return true;
}
