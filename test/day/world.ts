/**
 * The contract between the random day and a world that it plays in. A world runs one app in one project, with the
 * product's default settings. It performs actions, and returns both what really happened and what the product says.
 *
 * All times are milliseconds since the day began. At time 0, both configs are published and empty, and the planned
 * instances are ready and have served for a while.
 */

export const setupNames = [
  /** The SDK applies each value immediately, and counts requests. */
  'live-sdk',
  /** The SDK counts requests, but the app reads its configs only at startup. Only the day's actions restart it. */
  'startup-sdk',
  /** `cg agent --restart --max-unavailable --health --ready --ready-listen`. Nothing counts requests. */
  'agent',
  /** The same agent with `--metrics`. */
  'agent-metrics',
  /** The same agent without `--metrics`. Its service is a pool of workers, each with an SDK that only counts requests. */
  'agent-pool',
  /** The Spring starter counts requests, and exits in its turn. A supervisor starts it again. */
  'starter',
  /** The agent with `--count-requests`, as `cg init` sets it up. The counter is in one process, which is recycled. */
  'agent-counter',
] as const;
export type SetupName = (typeof setupNames)[number];

export const appName = 'web';
export const configKeys = ['checkout', 'limits'] as const;
export type ConfigKey = (typeof configKeys)[number];

/** Each instance that is ready gets one request in this time, as from a load balancer. */
export const requestIntervalMs = 1_000;
/** A supervisor without a back-off starts a process again this long after it exited by itself or failed to start. */
export const supervisorDelayMs = 5_000;
/** The operator makes the manual start that a stop needs within this time. */
export const maxManualStartDelayMs = 60_000;

export interface Plan {
  /** Seeds the world's own randomness, such as delays and the phases of timers. */
  readonly seed: number;
  readonly setup: SetupName;
  /** Instances are named `web-1`, `web-2` and so on. A new instance gets a number that was never used. */
  readonly instanceCount: number;
  /** The time from the start of a service until it is ready. */
  readonly startMs: number;
  /**
   * In this last part of `startMs`, an agent's service passes its health probe, but fails its readiness probe and every
   * request. A service whose values break the start exits when the warm-up would begin.
   */
  readonly warmUpMs: number;
  /** For this long after it is ready, a service fails every request although its health URL passes. Up to 15 s. */
  readonly coldMs: number;
  /**
   * Whether the project's safeguards require `requiredStages`. A `publish` without stages and an `undo` are then made as
   * emergency changes, which is how a bad value gets published there. A `restore` is never an emergency change.
   */
  readonly requiresStages: boolean;
  /** The limit of the set-ups with turns. */
  readonly maxUnavailable: '1' | '2' | '25%' | '50%';
  /** Whether the supervisor waits as a kubelet does: twice as long after each exit, up to five minutes. */
  readonly hasBackOff: boolean;
  /** Whether a sickness can also fail an instance's probes. */
  readonly hasProbeFaults: boolean;
}

/**
 * - `fails-requests`: every request gets a 500, while the health URL passes.
 * - `breaks-start`: a service that starts with it exits with code 1. A service that is already running is unharmed.
 */
export type Effect = 'harmless' | 'fails-requests' | 'breaks-start';

/** Unique within a day, such as `e7`. */
export type EditName = string;

/**
 * A config has one field for each edit that it contains, such as `{ "e1": "harmless", "e4": "fails-requests" }`.
 * Edits accumulate, so a harmless edit on top of a bad one is still bad. The app reads both configs.
 */
export type ConfigValue = Readonly<Record<EditName, Effect>>;

/** The edits in both configs together, in any order. A world should reuse the array while the values stay the same. */
export type Edits = readonly EditName[];

export interface Stage {
  readonly percent: number;
  readonly seconds: number;
}

export const requiredStages: readonly Stage[] = [
  { percent: 25, seconds: 60 },
  { percent: 100, seconds: 60 },
];

/** Adds the field `edit` to the published value of `key`. With stages, it starts a rollout as `cg` does. */
export interface Publish {
  readonly kind: 'publish';
  readonly key: ConfigKey;
  readonly edit: EditName;
  readonly effect: Effect;
  /** The fields of `key` that the same write deletes, which makes it a fix. */
  readonly removes?: Edits;
  readonly stages?: readonly Stage[];
}

/** A service that fails its health probe fails its readiness probe too. */
export type Probe = 'readiness' | 'health';

/** The instance fails every request for this long, also across restarts. */
export interface Sicken {
  readonly kind: 'sicken';
  readonly instance: string;
  readonly durationMs: number;
  /** If absent, both probes pass, so the instance keeps getting requests. */
  readonly failedProbe?: Probe;
}

export type Action =
  | Publish
  /** The product's undo of the change with this log index. */
  | { readonly kind: 'undo'; readonly index: number }
  /** Presses what the banner offers to end the failure: Restore, or else the undo of the most likely change. */
  | { readonly kind: 'restore' }
  /** Replaces the instances one by one: a new name starts, and once it is ready, an old one stops cleanly. */
  | { readonly kind: 'deploy' }
  | { readonly kind: 'scale-out'; readonly count: number }
  /** Stops these instances cleanly and permanently. */
  | { readonly kind: 'scale-in'; readonly instances: readonly string[] }
  | Sicken
  /** A dependency is down: all instances fail every request for this long. Their health URLs pass. */
  | { readonly kind: 'incident'; readonly durationMs: number }
  /** Sends SIGTERM to every instance (to its agent, if it has one), and cancels a deployment or restart under way. */
  | { readonly kind: 'stop-app' }
  /** Starts the stopped instances together, under the same names. */
  | { readonly kind: 'start-app' }
  /**
   * Stops these instances cleanly and starts them under the same names. Each waits until the one before is ready.
   * `isAdvised` marks the manual start that a stop needs if its holder is gone.
   */
  | { readonly kind: 'restart'; readonly instances: readonly string[]; readonly isAdvised?: true }
  /** The leader fails and loses its memory. Another node takes over, and the clients reconnect. */
  | { readonly kind: 'change-leader' };

export interface Outcome {
  /** Why the product rejected the action, or offered nothing to press. The day goes on. */
  readonly refusal?: string;
  /** The `id` of the rollout that the action started, if any. This may also be the result of an undo or a Restore. */
  readonly rollout?: string;
  /** The log index of the change that the action published immediately, if any. */
  readonly index?: number;
}

/** If several causes apply, the first of this list counts. `down` means that the service had ended, or had yet to be ready. */
export type FailureCause = 'down' | 'value' | 'incident' | 'sick' | 'cold-start';

export interface ServedRequest {
  readonly at: number;
  readonly instance: string;
  /** The edits that the serving process ran with, including candidates. Empty if the instance was `down`. */
  readonly edits: Edits;
  /** Absent if the request succeeded. */
  readonly failure?: FailureCause;
}

/** A step in the life of an instance's service, which is the agent's child if there is an agent. */
export type InstanceEvent = { readonly at: number; readonly instance: string } & (
  | { readonly kind: 'started'; readonly edits: Edits }
  | { readonly kind: 'ready' }
  /** A running service switched to other values, which only `live-sdk` does. */
  | { readonly kind: 'applied'; readonly edits: Edits }
  /** `turn`: the product restarts it. `stop`: an action stopped it cleanly. `crash`: its values broke the start. */
  | { readonly kind: 'ended'; readonly cause: 'turn' | 'stop' | 'crash' }
  /** An action stopped the instance, whether its service was running or not. Only another action starts it again. */
  | { readonly kind: 'stopped' }
);

/** A change of the published values: by a publish, an undo, a Restore or a rollout that finished. */
export interface Publication {
  readonly at: number;
  /** The index that the product's statements use for this change. */
  readonly index: number;
  /** All published edits after the change. */
  readonly edits: Edits;
  /** The `id` of the rollout that published it, if any. */
  readonly rollout?: string;
}

/** Each list is in the order of time. The first truth of a day has `started` and `ready` for the planned instances. */
export interface Truth {
  readonly requests: readonly ServedRequest[];
  readonly instanceEvents: readonly InstanceEvent[];
  readonly publications: readonly Publication[];
}

/** The fields of `ChangeHealthDto`, with the index of the change. */
export interface ChangeStatement {
  readonly index: number;
  readonly state: 'worse' | 'recovered' | 'failing-before' | 'watching' | 'unknown' | 'no-harm-seen';
  readonly reason?: string;
  /** When the watch ends or ended, in the day's time. */
  readonly until: number;
  readonly suspects: readonly number[];
  readonly lessLikely?: readonly number[];
  readonly message: string;
}

/** The fields of `AppRestartsDto`. */
export interface RestartsStatement {
  readonly state: 'restarting' | 'stopped';
  readonly changes: readonly number[];
  readonly laterChanges?: readonly number[];
  readonly doneCount: number;
  readonly waitingCount?: number;
  readonly totalCount: number;
  /** The instances that are in a turn. */
  readonly instances?: readonly string[];
  readonly stop?: { readonly instance: string; readonly kind: string };
  readonly blockers?: readonly { readonly instance: string; readonly reason: 'unready' | 'failed' | 'left' }[];
  readonly text: string;
}

/** The fields of `RolloutDto`. */
export interface RolloutStatement {
  readonly id: string;
  readonly state: 'running' | 'paused' | 'finished' | 'halted';
  /** Starts at 1. */
  readonly stage: number;
  readonly reason: string | null;
  readonly waitingFor: string | null;
  readonly untested?: string | null;
  readonly recovery: { readonly state: string; readonly final?: boolean; readonly gone?: readonly string[] } | null;
  /** The exit code of the `cg` command that follows the rollout. Absent while it still waits. */
  readonly exitCode?: number;
  /** The sum of `apps[].total`. */
  readonly instanceCount?: number;
  /** The messages of `assessments` and `untried`, such as the one about an app that restarts too often to compare. */
  readonly notes?: readonly string[];
}

/** Everything that the product says now. A world should reuse the objects and arrays that have not changed. */
export interface Statements {
  /** The result of the console's `healthOf` for the project. Green is `working`. */
  readonly home: { readonly state: 'failing' | 'working' | 'connected' | 'key-used' | 'unused'; readonly text: string };
  /** `ConnectionsDto.instanceCount`. */
  readonly instanceCount: number;
  /** The changes that have a health. One may be left out after it was returned with its watch over, unless `worse`. */
  readonly changes: readonly ChangeStatement[];
  readonly restarts?: RestartsStatement;
  /** The rollouts. One may be left out after it was returned as finished, or with a `final` recovery. */
  readonly rollouts: readonly RolloutStatement[];
}

/** An event that a webhook gets, such as `health.worsened`, `health.recovered` or `restarts.stopped`. */
export interface Announcement {
  readonly at: number;
  readonly type: string;
}

export interface Observation {
  readonly at: number;
  /** The events since the previous observation. */
  readonly truth: Truth;
  readonly announcements: readonly Announcement[];
  /** Absent while no node responds. */
  readonly statements?: Statements;
}

export interface World {
  now(): Promise<number>;
  /** Returns once the action has begun. Deployments, restarts and rollouts go on while time advances. */
  perform(action: Action): Promise<Outcome>;
  advance(ms: number): Promise<void>;
  /** The player calls this about every two seconds. */
  observe(): Promise<Observation>;
  close(): Promise<void>;
}

/** `virtual/virtual-world.ts` exports one as `openVirtualWorld`, and `real/real-world.ts` as `openRealWorld`. */
export type OpenWorld = (plan: Plan) => Promise<World>;
