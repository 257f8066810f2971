import { type ChildProcess, spawn } from 'node:child_process';

const separator = '\x1e';

/** The operator's shell: one long-lived bash that exits when a command fails. */
export class OperatorShell {
  readonly #child: ChildProcess;
  #output = '';
  #onOutput: () => void = () => undefined;

  constructor(
    cwd: string,
    /** Rewrites the manual's addresses and paths for this test. */
    private readonly localize: (commands: string) => string,
  ) {
    const { PATH } = process.env;
    const child = spawn('bash', ['-s'], { cwd, env: { PATH, HOME: cwd }, stdio: 'pipe' });
    this.#child = child;
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => {
        this.#output += text;
        this.#onOutput();
      });
    child.once('close', () => this.#onOutput());
    child.stdin.write('set -euo pipefail\n');
  }

  /** Runs the commands, and returns their combined stdout and stderr. */
  async run(commands: string): Promise<string> {
    this.#output = '';
    this.#child.stdin?.write(`${this.localize(commands)}\nprintf '${separator}'\n`);
    while (!this.#output.endsWith(separator)) {
      if (this.#child.exitCode !== null) throw new Error(`failed:\n${commands}\n${this.#output}`);
      await new Promise<void>((resolve) => (this.#onOutput = resolve));
    }
    return this.#output.slice(0, -separator.length);
  }

  close(): void {
    this.#child.stdin?.end();
  }
}
