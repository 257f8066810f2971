import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../support/common/free-port';
import { Program } from '../tools/program';

/** Each instance has its own empty working directory, and a free port on 127.0.0.1. */
export interface InstanceAddress {
  readonly cwd: string;
  readonly port: number;
}

/**
 * A service that binds the config `greeting` with an SDK. Each unit of work sleeps for `delayMs`, fails with a chance
 * of `failPercent`, and otherwise returns `text`. The service's parser rejects a `delayMs` that is not a number.
 */
export interface SdkService {
  readonly name: string;
  /** Builds the service, and returns the folder that `script` finds in `$BUILD`. It is called once. */
  build(): Promise<string>;
  /** A Bash script that runs in the foreground. It gets `PORT`, `CG_URL`, `CG_API_KEY`, `CG_APP` and `CG_INSTANCE`. */
  readonly script: string;
  /** Submits one unit of work, and returns its result, or undefined after a failure. The default is `GET /`. */
  work?(address: InstanceAddress, signal: AbortSignal): Promise<string | undefined>;
}

interface StartOptions {
  readonly parent: string;
  readonly env: Readonly<Record<string, string>>;
}

const workIntervalMs = 500;
/** Callers are patient, so the SDK must notice a hang by itself. */
const workTimeoutMs = 120_000;
/** A service that fails half of its work passes this many in a row about once in 30,000 tries. */
const requiredResults = 15;

const nameAt = (port: number): string => `pod-${port}`;

async function getRoot({ port }: InstanceAddress, signal: AbortSignal): Promise<string | undefined> {
  // A new connection can reach any worker.
  const response = await fetch(`http://127.0.0.1:${port}/`, { signal, headers: { connection: 'close' } });
  const body = await response.text();
  return response.ok ? body : undefined;
}

/** One instance of a service, under steady work. */
export class RunningService {
  #results: (string | undefined)[] = [];
  readonly #traffic: NodeJS.Timeout;
  readonly #stopped = new AbortController();

  private constructor(
    readonly program: Program,
    readonly address: InstanceAddress,
    work: (signal: AbortSignal) => Promise<string | undefined>,
  ) {
    this.#traffic = setInterval(() => {
      void work(AbortSignal.any([this.#stopped.signal, AbortSignal.timeout(workTimeoutMs)]))
        .catch(() => undefined)
        .then((result) => this.#results.push(result));
    }, workIntervalMs);
  }

  static async start(
    { script, work = getRoot }: Pick<SdkService, 'script' | 'work'>,
    { parent, env }: StartOptions,
  ): Promise<RunningService> {
    const port = await freePort();
    const cwd = mkdtempSync(join(parent, 'instance-'));
    const variables = { ...env, PORT: String(port), CG_INSTANCE: nameAt(port), HOME: cwd, TMPDIR: cwd };
    const program = new Program('bash', ['-ec', script], { cwd, env: variables });
    return new RunningService(program, { cwd, port }, (signal) => work({ cwd, port }, signal));
  }

  get name(): string {
    return nameAt(this.address.port);
  }

  /** Waits for an unbroken run of new failures. */
  async untilFails(): Promise<void> {
    this.#results = [];
    await this.program.until(
      'it fails',
      () => this.#results.slice(-requiredResults).filter((result) => result === undefined).length === requiredResults,
    );
  }

  /** Waits for an unbroken run of new results with this text. */
  async untilServes(text: string, count = requiredResults): Promise<void> {
    this.#results = [];
    await this.program.until(
      `it serves ${text}`,
      () => this.#results.slice(-count).filter((result) => result?.includes(text)).length === count,
    );
  }

  async stop(): Promise<void> {
    clearInterval(this.#traffic);
    this.#stopped.abort();
    await this.program.stop();
  }
}
