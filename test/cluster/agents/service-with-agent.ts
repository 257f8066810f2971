import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Set `AGENT_ENTRY` to test another build of cg, such as a mutant. */
const entry = process.env['AGENT_ENTRY'] ?? join(process.cwd(), 'dist', 'apps', 'cli', 'cg.js');

export interface ServiceOptions {
  readonly language: 'py' | 'sh';
  readonly folder: string;
  readonly urls: readonly string[];
  readonly keyFile: string;
  /** The key of the service's config. */
  readonly key: string;
}

/** A non-Node service with its sidecar agent, and the values that the service has read from its file. */
export class ServiceWithAgent {
  #agent: ChildProcess | undefined;
  #service: ChildProcess | undefined;
  /** The number of log lines at the time of the restore. After that line, the value may go backwards once. */
  #restoreLineIndex = Infinity;
  readonly #name: string;
  readonly #file: string;
  readonly #log: string;

  constructor(private readonly options: ServiceOptions) {
    const { language, folder } = options;
    // The agent signals by process name, so it must be unique on this machine.
    this.#name = `cg-${process.pid}-${options.key}.${language}`;
    this.#file = join(folder, language === 'py' ? 'one.json' : 'two.env');
    this.#log = join(folder, `${language}.log`);
  }

  startAgent(): void {
    const { urls, keyFile, key, language, folder } = this.options;
    const reload = `kill -USR1 $(cat ${join(folder, 'sh.pid')})`;
    this.#agent = spawn(
      process.execPath,
      [
        entry,
        'agent',
        '--url',
        urls.join(),
        '--api-key-file',
        keyFile,
        '--app',
        language,
        '--spread',
        '500ms',
        '--write',
        `${key}=${this.#file}`,
        ...(language === 'py' ? ['--signal', `HUP:${this.#name}`] : ['--reload', reload]),
      ],
      { stdio: ['ignore', 'ignore', 'pipe'] },
    );
    this.#agent.stderr?.on('data', (text: Buffer) => writeFileSync(`${this.#log}.agent`, text, { flag: 'a' }));
  }

  get isWritten(): boolean {
    return existsSync(this.#file);
  }

  startService(): void {
    const { language, folder } = this.options;
    const script = join(folder, this.#name);
    copyFileSync(join(__dirname, `service.${language}`), script);
    this.#service = spawn(language === 'py' ? 'python3' : 'sh', [script, this.#file, this.#log], { stdio: 'ignore' });
  }

  async killAgent(): Promise<void> {
    if (!this.#agent) return;
    const exited = once(this.#agent, 'exit');
    this.#agent.kill('SIGKILL');
    await exited;
  }

  /** Call this before restoring a backup. It allows the value to go backwards once. */
  expectRestore(): void {
    this.#restoreLineIndex = this.#lines.length;
  }

  /** The value that the service loaded last. */
  get loadedValue(): number {
    return Number(this.#lines.findLast((line) => line.startsWith('loaded '))?.slice(7) ?? -1);
  }

  get seenCount(): number {
    return this.#lines.filter((line) => line.startsWith('saw ')).length;
  }

  /** Partial files and stale values that the service has seen. */
  get failures(): readonly string[] {
    const failures: string[] = [];
    let [newest, mayGoBack] = [-1, true];
    for (const [index, line] of this.#lines.entries()) {
      const [event, text] = line.split(' ');
      if (event === 'failed') failures.push(line);
      if (event !== 'saw') continue;
      const value = Number(text);
      if (value < newest && index >= this.#restoreLineIndex && mayGoBack) mayGoBack = false;
      else if (value < newest) failures.push(`${this.options.language}: ${value} came after ${newest}`);
      newest = value;
    }
    return failures;
  }

  /** The tail of the agent's log, for failure messages. */
  get agentLog(): string {
    const path = `${this.#log}.agent`;
    return existsSync(path) ? readFileSync(path, 'utf8').slice(-3_000) : '';
  }

  async stop(): Promise<void> {
    await this.killAgent();
    this.#service?.kill('SIGKILL');
  }

  get #lines(): readonly string[] {
    return existsSync(this.#log) ? readFileSync(this.#log, 'utf8').split('\n').slice(0, -1) : [];
  }
}
