import { isDeepStrictEqual } from 'node:util';
import { isStopSignal, toShellExitCode } from '../terminal/signals';
import {
  waitForExitCode,
  fitsInEnvironment,
  startProgram,
  environmentTooLargeMessage,
} from '../processes/child-program';
import { type ConfigVariables, describeTakeover } from '../processes/config-variables';
import type { ProcessTree } from '../processes/process-tree';
import type { AgentLog } from './agent-log';
import type { ReloadAction } from './reload/reload-scheduler';

const defaultStopTimeoutMs = 30_000;
const tooManyVariablesHint = 'Select only the configs that it needs with --keys KEY,KEY';

export type ServiceVariables = Pick<ConfigVariables, 'variables' | 'keyByVariable' | 'fieldsWithNul' | 'clashes'>;

/** One run of the service's command. */
interface Instance {
  readonly tree: ProcessTree;
  readonly variables: ServiceVariables['variables'];
  readonly keyByVariable: ServiceVariables['keyByVariable'];
  readonly startedAt: number;
  readonly exitCode: Promise<number>;
  /** Whether a file, or a config that the agent serves over HTTP, has changed since this instance started. */
  hasStaleValues: boolean;
  /**
   * - `running`: the agent exits when the command does.
   * - `replaced`: a restart has begun to stop the command. It stays in this phase if the restart cannot finish.
   * - `held-down`: the command has exited during its start, and the agent stays up to start it again.
   */
  phase: 'running' | 'replaced' | 'held-down';
  /** Set once a held-down instance has no process left. Its process IDs may then be reused, so nothing must be signaled. */
  isGone: boolean;
  /** Whether one of its processes needed SIGKILL. */
  wasKilled: boolean;
  /** The stop in progress. Resolves with the PIDs that survived it. */
  stopping?: Promise<readonly number[]> | undefined;
}

export interface ServiceListener {
  /** Called before each start. Returns the environment that the command gets. */
  prepareStart?(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv | undefined;
  onStarted(): void;
  /** Called before a restart stops the old processes. */
  onReplacing(): void;
  /** Called when the command fails without having been asked to stop. */
  onCrash(reason: string, exitCode: number): void;
  /** Whether an exit of the command that was started at this time is a failed start, which holds the service down. */
  isFailedStart(startedAt: number): boolean;
  /** Called in place of `onCrash` for such an exit, whatever its code. */
  onFailedStart(reason: string, exitCode: number): void;
}

/**
 * Runs and restarts the service, which is the command after `--`. The agent exits when the service exits, except
 * during a restart or after a failed start. The service is then held down until the agent starts it again.
 */
export class Service implements ReloadAction {
  /** Resolves with the agent's exit code when no process of the service is left. */
  readonly ended: Promise<number>;
  #resolveEnded: (code: number) => void = () => undefined;
  #instance: Instance | undefined;
  /** Set once the agent is shutting down, because of a stop signal or the command's exit. Nothing starts afterwards. */
  #isEnding = false;
  /** The signal that has caused the shutdown, if any. */
  #stopSignal: NodeJS.Signals | undefined;
  readonly #name: string;

  constructor(
    private readonly command: readonly string[],
    private readonly getVariables: () => ServiceVariables,
    /**
     * If undefined, `defaultStopTimeoutMs` applies, except during the agent's own shutdown, which then waits for the
     * command indefinitely.
     */
    private readonly stopTimeoutMs: number | undefined,
    private readonly log: AgentLog,
    private readonly listener?: ServiceListener,
  ) {
    this.#name = command[0] ?? '';
    this.ended = new Promise((resolve) => (this.#resolveEnded = resolve));
  }

  get isStarted(): boolean {
    return this.#instance !== undefined;
  }

  /** Whether the service has exited permanently, or was asked to. */
  get isEnding(): boolean {
    return this.#isEnding;
  }

  /** Whether the last start has failed, and the service waits for the next one. */
  get isHeldDown(): boolean {
    return this.#instance?.phase === 'held-down' && !this.#isEnding;
  }

  /** Whether the command has been started, and has neither exited nor been asked to. */
  get isRunning(): boolean {
    return this.#instance?.phase === 'running' && !this.#isEnding;
  }

  /** The `performance.now()` time of the last start. */
  get startedAt(): number | undefined {
    return this.#instance?.startedAt;
  }

  hasStartedSince(time: number): boolean {
    return this.#instance !== undefined && this.#instance.startedAt > time;
  }

  markOutdated(): void {
    if (this.#instance) this.#instance.hasStaleValues = true;
  }

  /** Call this once the files and ports have returned to the values that the service was started with. */
  markCurrent(): void {
    if (this.#instance && !this.isHeldDown) this.#instance.hasStaleValues = false;
  }

  /** Whether `run` has work to do: the values have changed since the last start, or a restart is unfinished. */
  needsRestart(): boolean {
    if (!this.#instance) return false;
    return this.hasOutdatedVariables() || this.#instance.hasStaleValues || this.#instance.phase === 'replaced';
  }

  /** Whether a held-down service is worth starting early, because it would get other, valid values. */
  hasNewValues(): boolean {
    return this.#haveValuesChanged() && this.findProblemWithNewValues() === undefined;
  }

  /** Returns why a restart would reject the values that have changed since the last start. */
  findProblemWithNewValues(): string | undefined {
    return this.#haveValuesChanged() ? this.#validate(this.getVariables()) : undefined;
  }

  /** Ignores files and ports. A field with a NUL character cannot become a variable, so it counts as a difference. */
  hasOutdatedVariables(): boolean {
    if (!this.#instance) return false;
    const { variables, fieldsWithNul } = this.getVariables();
    return fieldsWithNul.length > 0 || !isDeepStrictEqual(variables, this.#instance.variables);
  }

  /** Starts the command. The argument defaults to the current variables. */
  start({ variables, keyByVariable } = this.getVariables()): void {
    const environment = { ...process.env, ...variables };
    const tree = startProgram(
      this.#name,
      this.command.slice(1),
      this.listener?.prepareStart?.(environment) ?? environment,
      tooManyVariablesHint,
    );
    const { pid } = tree.child;
    // If the command cannot be spawned at all, the agent exits instead of holding the service down.
    let wasExecuted = true;
    tree.child.once('error', () => (wasExecuted = false));
    const exitCode = waitForExitCode(tree, this.#name);
    const instance: Instance = {
      tree,
      variables,
      keyByVariable,
      exitCode,
      startedAt: performance.now(),
      hasStaleValues: false,
      phase: 'running',
      isGone: false,
      wasKilled: false,
    };
    this.#instance = instance;
    this.listener?.onStarted();
    this.log.info(`Started ${this.#name}${pid === undefined ? '' : ` (${pid})`}.`, { pid });
    void exitCode.then((code) => {
      if (instance.phase === 'replaced' || this.#isEnding) return;
      if (wasExecuted && this.listener?.isFailedStart(instance.startedAt)) this.#holdDown(instance, code);
      else void this.#finish(instance);
    });
  }

  /** Stops the processes that a failed start has left running. Resolves with whether all have exited. */
  async stopLeftovers(): Promise<boolean> {
    const instance = this.#instance;
    if (instance?.phase !== 'held-down') return true;
    const survivors = await this.#stop(instance);
    if (survivors.length > 0) return false;
    instance.isGone = true;
    await instance.tree.release();
    return true;
  }

  /** Forwards a signal. A stop signal also cancels a restart. */
  forwardSignal(signal: NodeJS.Signals): void {
    const instance = this.#instance;
    if (!instance) return;
    if (instance.phase === 'running') instance.tree.forward(signal);
    if (isStopSignal(signal) && !this.#stopSignal) this.#beginShutdown(instance, signal);
  }

  #beginShutdown(instance: Instance, signal: NodeJS.Signals): void {
    this.#stopSignal = signal;
    if (instance.phase === 'held-down') return void this.#finishHeldDown(signal);
    this.log.info(`${signal}: waiting for ${this.#name} to exit.`);
    // By default, the service manager decides how long a graceful shutdown may take.
    if (this.stopTimeoutMs !== undefined || instance.phase === 'replaced') void this.#stop(instance);
    void this.#finish(instance);
  }

  /**
   * The reload action: restarts the service with the current values, and resolves with the message to log. If the
   * values cannot be passed to the service, rejects before stopping anything.
   */
  async run(): Promise<string> {
    const instance = this.#instance;
    if (this.#isEnding) return `${this.#name} has exited.`;
    if (this.isHeldDown) return `${this.#name} is down, and gets the current values at its next start.`;
    if (!instance || !this.needsRestart()) return `${this.#name} has the current values, so it needs no restart.`;
    const validatedVariables = this.getVariables();
    const problem = this.#validate(validatedVariables);
    if (problem !== undefined) throw new Error(`${this.#name} keeps running with its current values. ${problem}`);
    instance.phase = 'replaced';
    this.listener?.onReplacing();
    const survivors = await this.#stop(instance);
    if (survivors.length > 0) throw new Error(`${this.#name} is not restarted while its old processes are running.`);
    await instance.tree.release();
    if (this.#isEnding) return `${this.#name} has exited.`;
    const latestVariables = this.getVariables();
    // The values may have become invalid while the old processes were stopping.
    const areLatestValid = this.#validate(latestVariables) === undefined;
    this.start(areLatestValid ? latestVariables : validatedVariables);
    return `Restarted ${this.#name}.`;
  }

  /** Whether the variables, files or served configs differ from those of the last start. They may be invalid. */
  #haveValuesChanged(): boolean {
    const instance = this.#instance;
    if (!instance) return false;
    return instance.hasStaleValues || !isDeepStrictEqual(this.getVariables().variables, instance.variables);
  }

  #validate({ variables, fieldsWithNul, clashes }: ServiceVariables): string | undefined {
    if (fieldsWithNul.length > 0)
      return `A variable cannot contain a NUL character: correct ${fieldsWithNul.join(', ')}.`;
    if (!fitsInEnvironment(this.command, { ...process.env, ...variables }))
      return `${environmentTooLargeMessage} ${tooManyVariablesHint}.`;
    return this.#instance && describeTakeover(this.#instance, { variables, clashes });
  }

  /** Records a failed start. The agent keeps running, and the service stays down until `start` is called again. */
  #holdDown(instance: Instance, code: number): void {
    instance.phase = 'held-down';
    const reason = `${this.#name} exited with code ${code}.`;
    this.log.info(reason, { exitCode: code });
    this.listener?.onFailedStart(reason, code);
  }

  async #finishHeldDown(signal: NodeJS.Signals): Promise<void> {
    this.#isEnding = true;
    this.log.info(`Received ${signal}, shutting down.`);
    await this.stopLeftovers();
    this.#resolveEnded(0);
  }

  /** Waits for the command to exit, stops any processes that it left running, and resolves `ended`. */
  async #finish(instance: Instance): Promise<void> {
    if (this.#isEnding) return;
    this.#isEnding = true;
    const code = await instance.exitCode;
    this.log.info(`${this.#name} exited with code ${code}.`, { exitCode: code });
    if (code !== 0 && !this.#stopSignal) this.listener?.onCrash(`${this.#name} exited with code ${code}.`, code);
    // A command that exits successfully and leaves a daemon behind did so on purpose.
    const sparesDaemons = code === 0 && !this.#stopSignal;
    const survivors = await this.#stop(instance, sparesDaemons);
    const daemons = sparesDaemons ? instance.tree.pids().filter((pid) => !survivors.includes(pid)) : [];
    if (daemons.length > 0)
      this.log.warn(
        `${this.#name} left a daemon running (${daemons.join(', ')}), which the agent cannot supervise. Run the service in the foreground.`,
      );
    await instance.tree.release();
    this.#resolveEnded(this.#toAgentExitCode(instance, code));
  }

  /** Exiting on a requested SIGTERM is a clean stop, but service managers count exit code 143 as a failure. */
  #toAgentExitCode({ wasKilled }: Instance, code: number): number {
    const isRequestedStop = this.#stopSignal === 'SIGTERM' && code === toShellExitCode(null, 'SIGTERM');
    if (!isRequestedStop) return code;
    return wasKilled ? toShellExitCode(null, 'SIGKILL') : 0;
  }

  #stop(instance: Instance, sparesDaemons = false): Promise<readonly number[]> {
    if (instance.isGone) return Promise.resolve([]);
    const timeoutMs = this.stopTimeoutMs ?? defaultStopTimeoutMs;
    const onTimeout = (): void => {
      instance.wasKilled = true;
      this.log.warn(`${this.#name} did not exit within ${timeoutMs / 1_000} s. Sending SIGKILL to its processes.`);
    };
    instance.stopping ??= instance.tree.stop({ timeoutMs, sparesDaemons, onTimeout }).then((survivors) => {
      instance.stopping = undefined;
      if (survivors.length > 0) this.log.warn(`Cannot kill these processes of ${this.#name}: ${survivors.join(', ')}.`);
      return survivors;
    });
    return instance.stopping;
  }
}
