import {
  type FailureCause,
  type InstanceEvent,
  type Plan,
  type Probe,
  requestIntervalMs,
  type ServedRequest,
  type SetupName,
  supervisorDelayMs,
} from '../../world';
import type { Scheduler, Timer, VirtualProcess } from '../system/scheduler';
import { AgentProgram } from './agent-program';
import { CrashBackOff } from './crash-back-off';
import { SdkService } from './sdk-service';
import type { Host, Listener, Program, StartProgram, Values } from './service';
import { StarterService } from './starter-service';

const programs: Readonly<Record<SetupName, StartProgram>> = {
  'live-sdk': (host) => new SdkService(host, 'each-request'),
  'startup-sdk': (host) => new SdkService(host, 'at-startup'),
  agent: (host) => new AgentProgram(host),
  'agent-metrics': (host) => new AgentProgram(host),
  'agent-pool': (host) => new AgentProgram(host),
  'agent-counter': (host) => new AgentProgram(host),
  starter: (host) => new StarterService(host),
};

/** The state that all instances share. */
export interface Environment {
  readonly scheduler: Scheduler;
  readonly plan: Plan;
  readonly apiKey: string;
  readonly nodeUrls: readonly string[];
  /** The scheduler's time at which the day begins. */
  readonly dayStartsAt: number;
  readonly requests: ServedRequest[];
  readonly instanceEvents: InstanceEvent[];
  incidentEndsAt: number;
}

/** One instance of the app, with its supervisor and its place in the load balancer. */
export class Instance implements Host {
  /** Whether the supervisor keeps the instance running. */
  isWanted = false;
  /** Whether the balancer's last probe passed. */
  isInRotation = false;
  readonly #supervisor: VirtualProcess;
  #program: Program | undefined;
  #backOff = new CrashBackOff();
  #restartTimer: Timer | undefined;
  #sickUntil = -Infinity;
  #failedProbe: Probe | undefined;
  #listener: Listener | undefined;
  #listeningSince = 0;
  /** The time of the balancer's next request and probe. */
  #nextRequestAt: number;

  constructor(
    private readonly environment: Environment,
    readonly instance: string,
  ) {
    this.#supervisor = this.scheduler.spawn(`${instance} supervisor`);
    this.#nextRequestAt = this.scheduler.now + this.scheduler.random.below(requestIntervalMs);
  }

  get scheduler(): Scheduler {
    return this.environment.scheduler;
  }

  get plan(): Plan {
    return this.environment.plan;
  }

  get apiKey(): string {
    return this.environment.apiKey;
  }

  get nodeUrls(): readonly string[] {
    return this.environment.nodeUrls;
  }

  get isRunning(): boolean {
    return this.#program !== undefined;
  }

  /** If the instance is still shutting down, it starts afterwards. */
  start(): void {
    this.isWanted = true;
    this.#startIfWanted();
  }

  /** Takes the instance out of the balancer, and sends SIGTERM. */
  stop(): void {
    if (this.isWanted) this.record({ kind: 'stopped' });
    this.isWanted = false;
    this.isInRotation = false;
    // The next start is that of a new pod.
    this.#backOff = new CrashBackOff();
    if (this.#restartTimer) this.#restartTimer.isCancelled = true;
    const program = this.#program;
    program?.process.after(0, () => program.terminate());
  }

  sicken(durationMs: number, failedProbe: Probe | undefined): void {
    this.#sickUntil = this.scheduler.now + durationMs;
    this.#failedProbe = failedProbe;
  }

  failsProbe(probe: Probe): boolean {
    return this.scheduler.now < this.#sickUntil && (this.#failedProbe === probe || this.#failedProbe === 'health');
  }

  record(step: Parameters<Host['record']>[0]): void {
    const { instanceEvents, dayStartsAt } = this.environment;
    instanceEvents.push({ at: this.scheduler.now - dayStartsAt, instance: this.instance, ...step });
    this.#supervisor.log(JSON.stringify(step));
  }

  setListener(listener: Listener | undefined): void {
    this.#listener = listener;
    this.#listeningSince = this.scheduler.now;
    if (listener) this.record({ kind: 'ready' });
  }

  #startIfWanted(): void {
    if (!this.isWanted || this.#program) return;
    const program = programs[this.plan.setup](this);
    this.#program = program;
    program.process.onExit(() => {
      this.#program = undefined;
      if (this.isInRotation) this.#scheduleTraffic(this.#supervisor, undefined);
      if (!this.isWanted) return;
      const delayMs = this.plan.hasBackOff ? this.#backOff.nextDelayMs(program.process.uptimeMs) : supervisorDelayMs;
      this.#restartTimer = this.#supervisor.after(delayMs, () => this.#startIfWanted());
    });
    this.#scheduleTraffic(program.process, program);
  }

  /** A request runs in the program's process, because reading a value can start the SDK's timers. */
  #scheduleTraffic(process: VirtualProcess, program: Program | undefined): void {
    const { now } = this.scheduler;
    while (this.#nextRequestAt <= now) this.#nextRequestAt += requestIntervalMs;
    process.after(this.#nextRequestAt - now, () => {
      if (this.isInRotation) this.#serve();
      this.isInRotation = this.isWanted && (program?.isReady() ?? false);
      if (program) this.#scheduleTraffic(process, program);
    });
  }

  #serve(): void {
    const { requests, dayStartsAt } = this.environment;
    const values = this.#listener?.read();
    const failure = this.#findFailure(values);
    this.#listener?.count(failure !== undefined);
    const request = { at: this.scheduler.now - dayStartsAt, instance: this.instance, edits: values?.edits ?? [] };
    requests.push(failure ? { ...request, failure } : request);
  }

  #findFailure(values: Values | undefined): FailureCause | undefined {
    const { now } = this.scheduler;
    if (!values) return 'down';
    if (values.failsRequests) return 'value';
    if (now < this.environment.incidentEndsAt) return 'incident';
    if (now < this.#sickUntil) return 'sick';
    return now - this.#listeningSince < this.plan.coldMs ? 'cold-start' : undefined;
  }
}
