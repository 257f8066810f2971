import { join, resolve } from 'node:path';
import type { CommandLine, CommandOutput } from './command-line';

export interface RecordedRun extends CommandOutput {
  /** Such as `GET /v1/projects?limit=200`. */
  readonly requests: readonly string[];
}

/** Runs `cg` in a new process, and records the requests that it sends. */
export async function recordRequests(shell: CommandLine, ...args: readonly string[]): Promise<RecordedRun> {
  const variables = {
    NODE_OPTIONS: `--require ${JSON.stringify(resolve('test/support/preloads/record-requests.cjs'))}`,
    REQUEST_LOG: join(shell.folder, '.requests.json'),
  };
  const output = await shell.with(variables, '', ...args);
  return { ...output, requests: JSON.parse(shell.read('.requests.json')) as string[] };
}
