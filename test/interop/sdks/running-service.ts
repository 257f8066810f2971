import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../support/common/free-port';
import { Program } from '../../support/processes/program';
import { SupervisedProgram, type SupervisionOptions } from '../../support/processes/supervised-program';
import { getRoot, Traffic, type WorkResult } from '../../support/processes/traffic';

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

interface StartOptions extends Pick<SupervisionOptions, 'restartDelayMs'> {
  readonly parent: string;
  readonly env: Readonly<Record<string, string>>;
  /** Defaults to a free port. */
  readonly port?: number;
  readonly workIntervalMs?: number;
}

/** A service that fails half of its work passes this many in a row about once in 30,000 tries. */
const requiredResults = 15;

const nameAt = (port: number): string => `pod-${port}`;

/** One instance of a service, under steady work. */
export class RunningService {
  private constructor(
    readonly program: SupervisedProgram,
    readonly address: InstanceAddress,
    /** The environment of its script. */
    readonly variables: Readonly<Record<string, string>>,
    private readonly traffic: Traffic,
  ) {}

  static async start(
    { script, work = ({ port }, signal) => getRoot(port, signal) }: Pick<SdkService, 'script' | 'work'>,
    { parent, env, restartDelayMs, workIntervalMs = 500, ...options }: StartOptions,
  ): Promise<RunningService> {
    const port = options.port ?? (await freePort());
    const cwd = mkdtempSync(join(parent, 'instance-'));
    const variables = { ...env, PORT: String(port), CG_INSTANCE: nameAt(port), HOME: cwd, TMPDIR: cwd };
    const launch = (): Program => new Program('bash', ['-ec', script], { cwd, env: variables });
    const program = new SupervisedProgram(launch, { restartDelayMs });
    program.start();
    const traffic = new Traffic(workIntervalMs, (signal) => work({ cwd, port }, signal));
    return new RunningService(program, { cwd, port }, variables, traffic);
  }

  get name(): string {
    return nameAt(this.address.port);
  }

  /** Waits for an unbroken run of new failures. */
  untilFails(): Promise<void> {
    return this.untilResults('it fails', requiredResults, (results) => results.every(({ body }) => body === undefined));
  }

  /** Waits for an unbroken run of new results with this text. */
  untilServes(text: string, count = requiredResults): Promise<void> {
    return this.untilResults(`it serves ${text}`, count, (results) =>
      results.every(({ body }) => body?.includes(text)),
    );
  }

  /** Waits until there are `count` new results, and the latest `count` are as expected. */
  async untilResults(
    description: string,
    count: number,
    areExpected: (results: readonly WorkResult[]) => boolean,
    timeoutMs?: number,
  ): Promise<void> {
    const { results } = this.traffic;
    const neededLength = results.length + count;
    const isReached = (): boolean => results.length >= neededLength && areExpected(results.slice(-count));
    await this.program.until(description, isReached, timeoutMs);
  }

  async stop(): Promise<void> {
    this.traffic.stop();
    await this.program.kill();
  }
}
