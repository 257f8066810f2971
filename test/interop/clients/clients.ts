import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Program } from '../../support/processes/program';
import { type SkipReason, withoutTools } from '../../support/runner/skip-reasons';
import { fastJvmStart, install, installJava } from '../tools/install';
import { withoutJava } from '../tools/spring-config-server';

/** A small program around real client libraries. It prints what it reads as lines of JSON. */
export interface Client {
  readonly skipReason: SkipReason;
  start(...args: readonly string[]): Promise<Program>;
}

export const goClient: Client = {
  skipReason: withoutTools('go', 'flock'),
  async start(...args) {
    const folder = await install('go-clients', 'go build -o clients .', join(__dirname, 'go'));
    return new Program(join(folder, 'clients'), args);
  },
};

export const pythonClient: Client = {
  skipReason: withoutTools('python3', 'flock'),
  async start(...args) {
    const script = 'python3 -m pip install --quiet --target . -r requirements.txt';
    const cwd = await install('python-clients', script, join(__dirname, 'python'));
    return new Program('python3', ['clients.py', ...args], { cwd });
  },
};

export const npmClient: Client = {
  skipReason: withoutTools('npm', 'flock'),
  async start(...args) {
    const script =
      'npm install --prefix . --ignore-scripts --no-audit --no-fund cloud-config-client@1.6.2 consul@2.0.1';
    const cwd = await install('npm-clients', script, join(__dirname, 'npm'));
    return new Program(process.execPath, ['clients.cjs', ...args], { cwd });
  },
};

export const javaOfrepClient: Client = {
  skipReason: withoutJava,
  async start(_protocol, ...args) {
    const classPath = await installJava('ofrep-java', join(__dirname, 'ofrep-java'));
    return new Program('java', [...fastJvmStart, '-cp', classPath, 'Flags', ...args]);
  },
};

/** Returns the complete lines of JSON that the client has printed. */
export function reportsOf(client: Program): readonly unknown[] {
  const lines = client.output.split('\n').slice(0, -1);
  return lines.filter((line) => line.startsWith('{')).map((line): unknown => JSON.parse(line));
}

export const firstReport = (client: Program): Promise<unknown> =>
  client.until('the client reports', () => reportsOf(client)[0]);

export async function untilReported(client: Program, expected: unknown): Promise<void> {
  const text = JSON.stringify(expected);
  await client.until(`the client reports ${text}`, () => isDeepStrictEqual(reportsOf(client).at(-1), expected));
}
