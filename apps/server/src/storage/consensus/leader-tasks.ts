import { Injectable } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';

/**
 * Background work that the leader does for the cluster by proposing commands, such as expiry, purging or creating the
 * first administrator.
 */
export interface LeaderTask {
  readonly name: string;
  /** Set only on the tasks that raise the cluster to `clusterVersionFloor`. All others wait until it is there. */
  readonly runsBelowFloor?: true;
  /** Called repeatedly while this node is the leader. Must propose only if there is work to do. */
  perform(): Promise<void>;
}

const roundIntervalMs = 500;
/**
 * How long a round waits for the state to catch up with the log. The state may fall behind, for example, while the
 * database is unavailable.
 */
const confirmTimeoutMs = 5_000;
/**
 * How long shutdown waits for a running task. The task may be blocked on the log, which is closed only after the tasks
 * stop, and closing it unblocks the task.
 */
const stopTimeoutMs = 1_000;

/** Runs the registered tasks in rounds, one task at a time, while this node is the leader. */
@Injectable()
export class LeaderTasks {
  readonly #tasks: LeaderTask[] = [];
  #timer: NodeJS.Timeout | undefined;
  #round: Promise<void> | undefined;
  #isRoundRequested = false;
  #isStopped = true;
  #isLeader: () => boolean = () => false;
  #isBelowFloor: () => boolean = () => false;
  #confirmState: () => Promise<unknown> = () => Promise.resolve();
  /** Cancels the wait for a confirmation. */
  #cancelConfirmation: () => void = () => undefined;

  constructor(private readonly logger: PinoLogger) {}

  register(task: LeaderTask): void {
    this.#tasks.push(task);
  }

  /**
   * Resolves after the first round. `confirm` must resolve once the state includes everything that earlier leaders
   * committed, or a new leader would repeat their work.
   */
  async start(isLeader: () => boolean, confirm: () => Promise<unknown>, isBelowFloor: () => boolean): Promise<void> {
    this.#isBelowFloor = isBelowFloor;
    this.#isLeader = isLeader;
    this.#confirmState = confirm;
    this.#isStopped = false;
    this.wake();
    await this.#round;
  }

  /** Starts a round immediately, because there may be work to do. */
  wake(): void {
    this.#isRoundRequested = true;
    if (this.#isStopped || this.#round) return;
    clearTimeout(this.#timer);
    this.#round = this.#runRounds().then(() => {
      this.#round = undefined;
      if (this.#isStopped) return;
      this.#timer = setTimeout(() => this.wake(), roundIntervalMs);
      this.#timer.unref();
    });
  }

  /** Prevents further tasks from starting. Does not wait for a task that hangs. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    this.#cancelConfirmation();
    const timeout = new Promise<void>((resolve) => setTimeout(resolve, stopTimeoutMs).unref());
    await Promise.race([this.#round, timeout]);
  }

  async #runRounds(): Promise<void> {
    while (this.#isRoundRequested && !this.#isStopped) {
      this.#isRoundRequested = false;
      await this.#runTasks();
    }
  }

  async #runTasks(): Promise<void> {
    // If the confirmation fails, this node has lost leadership, cannot prove that it has it, or has not yet applied all
    // committed entries.
    if (!this.#isLeader() || !(await this.#isConfirmed())) return;
    for (const task of this.#tasks) {
      if (!this.#isLeader() || this.#isStopped) return;
      if (this.#isBelowFloor() && !task.runsBelowFloor) continue;
      try {
        await task.perform();
      } catch (error) {
        // The next round retries. Nothing is left half done, because a task proposes one command at a time.
        this.logger.warn({ err: error, task: task.name }, 'leader task failed');
      }
    }
  }

  #isConfirmed(): Promise<boolean> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => resolve(false), confirmTimeoutMs);
      const settle = (isConfirmed: boolean) => (): void => {
        clearTimeout(timer);
        resolve(isConfirmed);
      };
      this.#cancelConfirmation = settle(false);
      this.#confirmState().then(settle(true), settle(false));
    });
  }
}
