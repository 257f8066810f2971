import type { LogFormat } from '../agent-log';
import type { ConsulSettings } from '../consul/consul-port';
import type { OutputFormat } from '../../files/output-formats';
import type { EnvPolicy } from '../../processes/unsafe-variables';
import type { PortSettings } from '../http/listener';
import type { Selector } from '../metrics/selector';

export interface ProjectSettings {
  readonly urls: readonly string[];
  readonly apiKeyFile: string;
  /** The configs to watch, or undefined for all that the agent can deliver. */
  readonly keys: readonly string[] | undefined;
  /** The entries of `keys` that need not exist. */
  readonly optionalKeys?: readonly string[];
  /** The values to start with if neither a node nor the cache has any. */
  readonly fallbackFile?: string | undefined;
}

/** A file that a config is written to. */
export interface FileSettings {
  readonly key: string;
  /** The reference tokens of a JSON Pointer, if the file holds only one value of the config. */
  readonly tokens?: readonly string[];
  readonly path: string;
  readonly format: OutputFormat;
  /** The unsafe variables that a .env file may hold. */
  readonly allowedNames?: readonly string[];
  /** Set if the user did not list this file: it is a KEY.json in a directory that holds all configs. */
  readonly isUnlisted?: true;
}

/** A directory whose files change atomically. The paths in `files` are relative to it. */
export interface FolderSettings {
  readonly path: string;
  /** If undefined, every config is written as KEY.json. */
  readonly files: readonly FileSettings[] | undefined;
  /** The configs that must exist if `files` is undefined: the `--keys` of all projects. */
  readonly keys?: readonly string[];
}

export interface SignalSettings {
  readonly signal: NodeJS.Signals;
  readonly process: string;
}

/** Has at least one of the two URLs. */
export interface HealthSettings {
  /** The liveness URL of `--health`. */
  readonly url: string | undefined;
  readonly readyUrl?: string | undefined;
  /** How long the service may take to become ready after a start or restart. */
  readonly timeoutMs: number;
  /** How long a service that was up may refuse connections before it counts as unhealthy. */
  readonly drainTimeoutMs: number;
}

export interface TurnSettings {
  /** A count or a percentage, such as `25%`. Undefined for an agent that drains, but takes no turns. */
  readonly maxUnavailable: string | undefined;
  /** The address of the port that serves `/ready` and `/live`, or undefined if it is disabled. */
  readonly readyListen: string | undefined;
  /** How long `/ready` fails before a restart. */
  readonly drainMs: number;
}

export interface MetricsSettings {
  readonly url: string;
  /** Further counters to report. Each selector matches the series that count failures. */
  readonly outcomes: readonly Selector[];
}

/** The agent's settings, merged from flags, environment variables and the config file. */
export interface AgentSettings {
  readonly projects: readonly ProjectSettings[];
  readonly app: string;
  readonly instance: string | undefined;
  readonly group?: string | undefined;
  readonly cacheDir: string | undefined;
  readonly overridesFile?: string | undefined;
  readonly tls: { readonly ca?: PemFile; readonly cert?: PemFile; readonly key?: PemFile };
  readonly files: readonly FileSettings[];
  readonly folder: FolderSettings | undefined;
  /** Undefined without `--mode`: an existing file then keeps its mode. */
  readonly fileMode: number | undefined;
  /** Whether the service rereads its files without being told to. */
  readonly watchesFiles: boolean;
  readonly signals: readonly SignalSettings[];
  readonly reloadCommands: readonly string[];
  /** Commands that check the files after a change, before any reload. */
  readonly validateCommands: readonly string[];
  readonly health: HealthSettings | undefined;
  /** Whether the agent loads a request counter into the service. */
  readonly countsRequests: boolean;
  readonly metrics: MetricsSettings | undefined;
  /** Undefined if the agent neither takes turns nor drains. */
  readonly turns: TurnSettings | undefined;
  /** The maximum random delay between a change and the reload. */
  readonly spreadMs: number;
  /** A reload or validation command is terminated after this time. */
  readonly reloadTimeoutMs: number;
  /** The agent's HTTP server, or undefined if it is disabled. */
  readonly port: PortSettings | undefined;
  /** The port that serves Consul KV, or undefined if it is disabled. */
  readonly consul: ConsulSettings | undefined;
  /** Whether the agent reads the configs only once. With a `service`, that is a job. */
  readonly once: boolean;
  /** How long `--once` waits for a node. */
  readonly waitMs: number;
  /** The service that the agent starts, with its arguments. */
  readonly service: readonly string[] | undefined;
  /** Whether the service gets the configs as environment variables and is restarted when they change. */
  readonly restart: boolean;
  /** Applies to the environment and to .env files. */
  readonly envPolicy: EnvPolicy;
  /** Whether the agent's own environment variables win over the configs. */
  readonly keepEnv: boolean;
  /** How long the service may take to exit before it is killed; undefined if the option is not set. */
  readonly stopTimeoutMs: number | undefined;
  readonly log: LogFormat;
}

/** Whether the command gets the configs as environment variables. */
export function passesVariables({ once, restart, service }: Partial<AgentSettings>): boolean {
  return once ? service !== undefined : restart === true;
}

export interface PemFile {
  readonly path: string;
  readonly textAtStart: string;
}
