import { type ChildProcess, spawn, type SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { toShellExitCode } from '../../../apps/cli/src/terminal/signals';
import { runInWarmProcess } from './warm-cg';
import type { TestProject, World } from '../node/world';

/** `TEST_CG` selects another executable to test, such as the output of `npm run build:standalone`. */
const program = (): readonly [string, ...string[]] => {
  const { TEST_CG: executable } = process.env;
  return executable === undefined
    ? [process.execPath, join(process.cwd(), 'dist', 'apps', 'cli', 'cg.js')]
    : [executable];
};

export interface CommandOutput {
  /** The exit code as a shell reports it: 130 after Ctrl-C. */
  readonly code: number;
  /** Stdout. On a terminal it includes stderr. */
  readonly out: string;
  readonly err: string;
}

interface TerminalOutput extends CommandOutput {
  /** The raw output, including progress messages that were later erased. */
  readonly written: string;
}

/** An asymmetric matcher for a string that matches the pattern, typed as a string for use in `toMatchObject`. */
export const like = (pattern: RegExp): string => expect.stringMatching(pattern) as string;

type Variables = Readonly<Record<string, string>>;

/** `cg run` and `cg agent` manage their process, and Node reads these variables only when it starts. */
const needsNewProcess = (args: readonly string[], variables: Variables): boolean =>
  process.env['TEST_CG'] !== undefined ||
  args.some((arg) => arg === 'run' || arg === 'agent') ||
  Object.keys(variables).some((name) => /^(NODE_|LANG|LC_)/.test(name));

/** A user who runs `cg` in an empty folder, with only the given environment variables. */
export class CommandLine {
  readonly folder = mkdtempSync(join(tmpdir(), 'cg-'));

  constructor(private readonly variables: Variables = {}) {}

  /** A user who is logged in as the node's administrator with a token. */
  static in(world: World, project?: TestProject): CommandLine {
    const projectVariable = project && { CG_PROJECT: project.name };
    return new CommandLine({ CG_URL: world.url, CG_TOKEN: world.admin.accessToken, ...projectVariable });
  }

  cg(...args: readonly string[]): Promise<CommandOutput> {
    return this.with({}, '', ...args);
  }

  /** Runs `cg` with extra variables and piped stdin. */
  with(variables: Variables, input: string, ...args: readonly string[]): Promise<CommandOutput> {
    if (!needsNewProcess(args, { ...this.variables, ...variables }))
      return runInWarmProcess({ args, input, ...this.#options(variables) });
    const child = this.start(args, variables);
    child.stdin?.end(input);
    return waitForExit(child);
  }

  /** Starts `cg` without waiting for it to exit. With `detached` it has no terminal, even if the tests have one. */
  start(args: readonly string[], variables: Variables = {}, detached = false): ChildProcess {
    const [name, ...programArgs] = program();
    return spawn(name, [...programArgs, ...args], { ...this.#options(variables), stdio: 'pipe', detached });
  }

  /** The command and spawn options of `cg`, for tests that start it through another program. */
  invocation(args: readonly string[]): { readonly command: readonly string[]; readonly options: SpawnOptions } {
    return { command: [...program(), ...args], options: this.#options({}) };
  }

  /** Runs `cg` in a pseudo-terminal. When each prompt appears, types its answer or calls its callback. */
  async onTerminal(
    args: readonly string[],
    answers: readonly (readonly [prompt: string, typed: string | ((seen: string) => void)])[] = [],
    variables: Variables = {},
  ): Promise<TerminalOutput> {
    const words = [...program(), ...args].map((word) => `'${word.replaceAll("'", `'\\''`)}'`);
    const child = spawn('script', ['-qec', `exec ${words.join(' ')}`, '/dev/null'], {
      ...this.#options({ SHELL: '/bin/sh', TERM: 'xterm-256color', ...variables }),
      stdio: 'pipe',
    });
    const pendingAnswers = [...answers];
    let outputSincePrompt = '';
    child.stdout.on('data', (text: Buffer) => {
      outputSincePrompt += text.toString();
      const [next] = pendingAnswers;
      if (next === undefined || !outputSincePrompt.includes(next[0])) return;
      const [, typed] = next;
      if (typeof typed === 'string') child.stdin.write(typed);
      else typed(outputSincePrompt);
      outputSincePrompt = '';
      pendingAnswers.shift();
    });
    const { code, out, err } = await waitForExit(child);
    const rawOutput = out.replaceAll('\r\n', '\n');
    return { code, out: rawOutput.replace(/\r\x1b\[K(?:[^\r\n]* …)?/g, ''), err, written: rawOutput };
  }

  /** Runs a script in `bash`. `programs` are extra shell scripts to put on its PATH next to `cg`. */
  bash(script: string, variables: Variables, programs: Variables = {}): Promise<CommandOutput> {
    const bin = join(this.folder, '.bin');
    mkdirSync(bin, { recursive: true });
    const all = { cg: `exec '${program().join("' '")}' "$@"`, ...programs };
    for (const [name, text] of Object.entries(all))
      writeFileSync(join(bin, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
    const { cwd, env } = this.#options(variables);
    return waitForExit(
      spawn('bash', ['-eo', 'pipefail', '-c', script], { cwd, env: { ...env, PATH: `${bin}:${env['PATH']}` } }),
    );
  }

  write(path: string, text: string | Buffer): void {
    writeFileSync(join(this.folder, path), text);
  }

  read(path: string): string {
    return readFileSync(join(this.folder, path), 'utf8');
  }

  async git(...args: readonly string[]): Promise<string> {
    const gitOptions = ['-c', 'user.name=Ada', '-c', 'user.email=ada@example.com', '-c', 'init.defaultBranch=main'];
    const { code, out, err } = await waitForExit(spawn('git', [...gitOptions, ...args], this.#options({})));
    if (code !== 0) throw new Error(`git ${args.join(' ')}: ${err}`);
    return out.trim();
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  #options(variables: Variables): { readonly cwd: string; readonly env: NodeJS.ProcessEnv } {
    const path = `${dirname(process.execPath)}:${process.env['PATH']}`;
    const defaults = { PATH: path, HOME: this.folder, TMPDIR: this.folder };
    return { cwd: this.folder, env: { ...defaults, ...this.variables, ...variables } };
  }
}

export async function waitForExit(child: ChildProcess): Promise<CommandOutput> {
  let [out, err] = ['', ''];
  child.stdout?.setEncoding('utf8').on('data', (text: string) => (out += text));
  child.stderr?.setEncoding('utf8').on('data', (text: string) => (err += text));
  const [code, signal] = (await once(child, 'close')) as Parameters<typeof toShellExitCode>;
  return { code: toShellExitCode(code, signal), out, err };
}
