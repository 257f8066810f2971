import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Command, DriverResponse } from './protocol';

const goDriver = '../../node_modules/.cache/conformance/go-driver';
/** Shell commands, which run in the root of the repository. */
const launchCommands: Readonly<Record<string, string>> = {
  node: `exec "${process.execPath}" -r ./test/sim/register.cjs test/conformance/drivers/node-driver.ts`,
  python: 'PYTHONPATH=libs/python exec python3 -B test/conformance/drivers/python_driver.py',
  go: `cd libs/go && go test -c -race -vet=off -o ${goDriver} >&2 && CONFORMANCE_DRIVER=1 GORACE=halt_on_error=1 exec ${goDriver}`,
  java: 'exec test/conformance/drivers/java-driver.sh',
};

/** A driver's process. */
export class Driver {
  readonly #process: ChildProcessWithoutNullStreams;
  readonly #exit: Promise<unknown[]>;
  readonly #pending = new Map<number, (response: DriverResponse) => void>();
  #lastId = 0;
  #stderr = '';
  #partialLine = '';

  /** `sdk` is the name of one of this project's SDKs, or a shell command. */
  constructor(sdk: string) {
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^CG_|_proxy$/i.test(name)));
    this.#process = spawn(launchCommands[sdk] ?? sdk, { shell: true, cwd: join(__dirname, '../..'), env });
    this.#exit = once(this.#process, 'close');
    // A write fails if the driver has exited, which `send` reports with the driver's output.
    this.#process.stdin.on('error', () => undefined);
    this.#process.stderr.on('data', (chunk) => (this.#stderr += String(chunk)));
    this.#process.stdout.setEncoding('utf8').on('data', (text: string) => this.#receive(text));
  }

  /** Rejects with an error that has the driver's `code`. */
  async send<Result = void>(command: Command): Promise<Result> {
    const id = ++this.#lastId;
    const responded = new Promise<DriverResponse>((resolve) => this.#pending.set(id, resolve));
    const line = JSON.stringify({ id, ...command }).replaceAll('\u2028', '\\u2028');
    this.#process.stdin.write(`${line}\n`);
    const response = await Promise.race([responded, this.#exit.then(() => undefined)]);
    if (!response) throw new Error(`The driver exited before it responded to ${command.command}:\n${this.#stderr}`);
    if (response.error) throw Object.assign(new Error(response.message), { code: response.error });
    return response.result as Result;
  }

  async stop(): Promise<void> {
    this.#process.stdin.end();
    const [code] = await this.#exit;
    if (code !== 0) throw new Error(`The driver exited with code ${String(code)}:\n${this.#stderr}`);
  }

  kill(): void {
    this.#process.kill('SIGKILL');
  }

  /** Node's `readline` is unsuitable, because it also ends a line at U+2028, which JSON strings may contain. */
  #receive(text: string): void {
    const lines = (this.#partialLine + text).split('\n');
    this.#partialLine = lines.pop() ?? '';
    for (const line of lines) {
      const response = JSON.parse(line) as DriverResponse;
      this.#pending.get(response.id)?.(response);
      this.#pending.delete(response.id);
    }
  }
}
