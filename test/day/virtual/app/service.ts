// The parts that the services of all set-ups share.
import {
  appName,
  configKeys,
  type ConfigValue,
  type Edits,
  type Effect,
  type InstanceEvent,
  type Plan,
  type Probe,
} from '../../world';
import type { Scheduler, VirtualProcess } from '../system/scheduler';

/** The values that a service runs with. */
export interface Values {
  readonly edits: Edits;
  readonly failsRequests: boolean;
  readonly breaksStart: boolean;
}

export function toValues(...configs: readonly ConfigValue[]): Values {
  const fields = configs.flatMap((config) => Object.entries(config));
  const has = (wanted: Effect): boolean => fields.some(([, effect]) => effect === wanted);
  return {
    edits: fields.map(([edit]) => edit),
    failsRequests: has('fails-requests'),
    breaksStart: has('breaks-start'),
  };
}

type Step<Event> = Event extends InstanceEvent ? Omit<Event, 'at' | 'instance'> : never;

/** The services of an instance for the program that its supervisor starts. */
export interface Host {
  readonly scheduler: Scheduler;
  readonly plan: Plan;
  readonly instance: string;
  readonly apiKey: string;
  readonly nodeUrls: readonly string[];
  record(step: Step<InstanceEvent>): void;
  /** Whether a sickness fails this probe now. */
  failsProbe(probe: Probe): boolean;
  /** Called when a service is ready, and with undefined when it stops. */
  setListener(listener: Listener | undefined): void;
}

/** A service that accepts requests. */
export interface Listener {
  /** Returns the values for the next request. */
  read(): Values;
  count(hasFailed: boolean): void;
}

/** One run of an instance's command. The supervisor watches `process`. */
export interface Program {
  readonly process: VirtualProcess;
  /** Answers the balancer's probe. It runs in `process`. */
  isReady(): boolean;
  /** Handles SIGTERM. It runs in `process`. */
  terminate(): void;
}

export type StartProgram = (host: Host) => Program;

/** The time from SIGTERM until a service exits. */
export const drawShutdownMs = ({ scheduler }: Host): number => scheduler.random.between(50, 1_500);

export const connectOptionsOf = ({ instance, apiKey, nodeUrls }: Host, process: VirtualProcess) => ({
  urls: nodeUrls,
  apiKey,
  app: appName,
  instance,
  keys: configKeys,
  // It has no cache, so it must outwait a node that restarts.
  waitMs: 60_000,
  group: null,
  overrides: null,
  proxy: null,
  warn: (message: string) => process.log(message),
});
