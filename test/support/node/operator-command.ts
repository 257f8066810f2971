import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { preloadArgs } from './node-process';

export interface CommandExit {
  readonly code: number | null;
  readonly output: string;
}

/** Runs a built operator command in its own process, with only the given environment variables. */
export class OperatorCommand {
  readonly ended: Promise<CommandExit>;
  readonly #child: ChildProcess;

  constructor(
    entry: 'backup-command' | 'migration-command' | 'recover' | 'reset-password' | 'restore',
    args: readonly string[],
    variables: object,
    input = '',
  ) {
    const { PATH, HOME, TMPDIR } = process.env;
    const file = join(process.cwd(), 'dist', 'apps', 'server', 'src', `${entry}.js`);
    this.#child = spawn(process.execPath, [...preloadArgs(), file, ...args], {
      env: { PATH, HOME, ...(TMPDIR !== undefined && { TMPDIR }), ...variables },
      stdio: 'pipe',
    });
    this.#child.stdin?.end(input);
    let output = '';
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream?.setEncoding('utf8').on('data', (text: string) => (output += text));
    this.ended = once(this.#child, 'close').then(([code]) => ({ code: code as number | null, output }));
  }

  /** Closes stdout, as `| head -1` does after the first line. */
  closeOutput(): this {
    this.#child.stdout?.destroy();
    return this;
  }

  kill(): Promise<CommandExit> {
    this.#child.kill('SIGKILL');
    return this.ended;
  }
}
