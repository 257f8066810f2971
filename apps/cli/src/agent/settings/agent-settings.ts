import type { LogFormat } from '../agent-log';
import type { OutputFormat } from '../files/output-formats';
import type { PortSettings } from '../port/open-port.later';

export interface ProjectSettings {
  readonly urls: readonly string[];
  readonly apiKeyFile: string;
  /** Only these configs; undefined for the whole project. */
  readonly keys: readonly string[] | undefined;
}

/** A file that has a config. */
export interface FileSettings {
  readonly key: string;
  readonly path: string;
  readonly format: OutputFormat;
  /** Set for a .env file that leaves out unsafe variables. */
  readonly safeEnv?: true;
}

/** A folder whose files change together. The paths are names in it. */
export interface FolderSettings {
  readonly path: string;
  /** Undefined: every config there is, as KEY.json. */
  readonly files: readonly FileSettings[] | undefined;
}

export interface SignalSettings {
  readonly signal: NodeJS.Signals;
  readonly process: string;
}

/** What the agent does, whoever said it: flags, variables and the file have become the same. */
export interface AgentSettings {
  readonly projects: readonly ProjectSettings[];
  readonly app: string;
  readonly instance: string | undefined;
  readonly cacheDir: string | undefined;
  readonly tls: { readonly ca?: string; readonly cert?: string; readonly key?: string };
  readonly files: readonly FileSettings[];
  readonly folder: FolderSettings | undefined;
  readonly mode: number;
  readonly signals: readonly SignalSettings[];
  readonly commands: readonly string[];
  /** The longest random pause between a change and what follows it. */
  readonly spreadMs: number;
  /** A command that takes longer is ended. */
  readonly reloadTimeoutMs: number;
  /** Where the agent answers requests; undefined for nowhere. */
  readonly port: PortSettings | undefined;
  readonly once: boolean;
  /** How long `once` waits for the nodes. */
  readonly waitMs: number;
  /** The service that the agent starts, with its arguments. */
  readonly service: readonly string[] | undefined;
  /** Whether the service gets the configs as variables, and starts anew when they change. */
  readonly restart: boolean;
  /** Whether variables that control how programs start are left out of the environment and of .env files. */
  readonly safeEnv: boolean;
  /** How long the service may take to exit before it is killed; undefined if the option is not set. */
  readonly stopTimeoutMs: number | undefined;
  readonly log: LogFormat;
}
