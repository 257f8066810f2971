import { fork, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { waitTimeoutMs } from '../common/eventually';
import { preloadArgs } from './node-process';

type Variables = Readonly<Record<string, string>>;

export interface FailedStart {
  readonly code: number | null;
  readonly stderr: string;
}

const buildEnv = (dataDir: string, variables: Variables): NodeJS.ProcessEnv => {
  const { PATH, HOME } = process.env;
  return { PATH, HOME, DATA_DIR: dataDir, PORT: '0', LOG_LEVEL: 'silent', ...variables };
};

/** Starts the built server, expecting startup to fail, and returns the exit code and stderr. */
export async function startAndFail(
  dataDir: string,
  variables: Variables = {},
  args: readonly string[] = [],
): Promise<FailedStart> {
  const entry = join(process.cwd(), 'dist', 'apps', 'server', 'src', 'main.js');
  const child = spawn(process.execPath, [entry, ...args], {
    env: buildEnv(dataDir, variables),
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let stderr = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  const timer = setTimeout(() => child.kill('SIGKILL'), waitTimeoutMs);
  const [code] = (await once(child, 'close')) as [number | null];
  clearTimeout(timer);
  return { code, stderr };
}

/**
 * Like `startAndFail`, for many invalid settings. One process serves them all, because a failed start leaves no state
 * behind.
 */
export async function startWithInvalidSettings(
  dataDir: string,
  variants: readonly Variables[],
): Promise<readonly FailedStart[]> {
  const child = fork(join(__dirname, 'start-with-each-settings.cjs'), {
    execArgv: [...preloadArgs()],
    stdio: 'inherit',
  });
  const results: FailedStart[] = [];
  try {
    for (const variables of variants) {
      child.send(buildEnv(dataDir, variables));
      const [result] = (await once(child, 'message')) as [FailedStart];
      results.push(result);
    }
  } finally {
    child.kill('SIGKILL');
  }
  return results;
}
