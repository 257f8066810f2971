import { fork, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { patienceMs } from './eventually';
import { preloaded } from './node-process';

type Variables = Readonly<Record<string, string>>;

export interface RefusedBoot {
  readonly code: number | null;
  readonly stderr: string;
}

const environmentOf = (dataDir: string, variables: Variables): NodeJS.ProcessEnv => {
  const { PATH, HOME } = process.env;
  return { PATH, HOME, DATA_DIR: dataDir, PORT: '0', LOG_LEVEL: 'silent', ...variables };
};

/** Starts the built server, expecting startup to fail, and returns the exit code and stderr. */
export async function refusedBoot(
  dataDir: string,
  variables: Variables = {},
  words: readonly string[] = [],
): Promise<RefusedBoot> {
  const entry = join(process.cwd(), 'dist', 'apps', 'server', 'src', 'main.js');
  const child = spawn(process.execPath, [entry, ...words], {
    env: environmentOf(dataDir, variables),
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let stderr = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  const late = setTimeout(() => child.kill('SIGKILL'), patienceMs);
  const [code] = (await once(child, 'close')) as [number | null];
  clearTimeout(late);
  return { code, stderr };
}

/**
 * Like `startAndFail`, for many invalid settings. One process serves them all, because a failed start leaves no state
 * behind.
 */
export async function refusedSettings(dataDir: string, each: readonly Variables[]): Promise<readonly RefusedBoot[]> {
  const child = fork(join(__dirname, 'refused-settings.cjs'), { execArgv: [...preloaded()], stdio: 'inherit' });
  const ends: RefusedBoot[] = [];
  try {
    for (const variables of each) {
      child.send(environmentOf(dataDir, variables));
      const [end] = (await once(child, 'message')) as [RefusedBoot];
      ends.push(end);
    }
  } finally {
    child.kill('SIGKILL');
  }
  return ends;
}
