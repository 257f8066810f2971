/**
 * An option that can be set by flag, environment variable or config file. Its key in `agentOptions` is its name in the
 * file.
 */
export interface AgentOption {
  readonly flag: string;
  readonly variable: string;
  readonly help: string;
  /** Whether the flag can be repeated. The variable and the file then accept several values too. */
  readonly isList?: true;
}

/** All options, in the order of `cg agent --help`. */
export const agentOptions = {
  url: {
    flag: '--url <urls>',
    variable: 'CG_URL',
    help: 'Comma-separated node URLs, or the URL of a load balancer',
  },
  apiKeyFile: {
    flag: '--api-key-file <file>',
    variable: 'CG_AGENT_API_KEY_FILE',
    help: "File with the project's API key, read again if the key is rejected",
  },
  app: { flag: '--app <name>', variable: 'CG_AGENT_APP', help: 'Name of the service' },
  instance: {
    flag: '--instance <name>',
    variable: 'CG_AGENT_INSTANCE',
    help: 'Name of this instance of the service; defaults to the host name',
  },
  group: {
    flag: '--group <label>',
    variable: 'CG_AGENT_GROUP',
    help: 'Zone or build of this instance, such as eu-1/v42; a rollout tries every group in its first stage',
  },
  keys: {
    flag: '--keys <keys>',
    variable: 'CG_AGENT_KEYS',
    help: 'Comma-separated config keys to watch and wait for. Required to pass variables; otherwise defaults to all that the agent can deliver',
  },
  optionalKeys: {
    flag: '--optional-keys <keys>',
    variable: 'CG_AGENT_OPTIONAL_KEYS',
    help: 'Like --keys, for configs that need not exist',
  },
  cacheDir: {
    flag: '--cache-dir <folder>',
    variable: 'CG_AGENT_CACHE_DIR',
    help: 'Directory for cached values, used at startup if no node is reachable',
  },
  fallback: {
    flag: '--fallback <file>',
    variable: 'CG_AGENT_FALLBACK',
    help: 'Saved response of GET /v1/read, used at startup if no node is reachable and there are no cached values',
  },
  overrides: {
    flag: '--overrides <file>',
    variable: 'CG_OVERRIDES',
    help: 'JSON file with local changes to configs, for development',
  },
  write: {
    flag: '--write <key=path>',
    variable: 'CG_AGENT_WRITE',
    help: 'Write a config, or the value at KEY#/POINTER, to a file. The file name or PATH:FORMAT sets the format; repeatable',
    isList: true,
  },
  writeDir: {
    flag: '--write-dir <folder>',
    variable: 'CG_AGENT_WRITE_DIR',
    help:
      'Directory whose files are updated atomically. It holds the --write files given as bare names, or else every ' +
      'config as KEY.json',
  },
  mode: {
    flag: '--mode <mode>',
    variable: 'CG_AGENT_MODE',
    help: 'Permissions of the written files; defaults to those of an existing file, or else 0600',
  },
  watchesFiles: {
    flag: '--watches-files',
    variable: 'CG_AGENT_WATCHES_FILES',
    help: 'The service rereads its files by itself, so a candidate counts as tried once it is written',
  },
  validate: {
    flag: '--validate <command>',
    variable: 'CG_AGENT_VALIDATE',
    help: 'Check changed files with a shell command, such as nginx -t, and restore them if it fails; repeatable',
    isList: true,
  },
  signal: {
    flag: '--signal <signal:process>',
    variable: 'CG_AGENT_SIGNAL',
    help: 'After a change, signal the processes with this name, such as HUP:nginx; repeatable',
    isList: true,
  },
  reload: {
    flag: '--reload <command>',
    variable: 'CG_AGENT_RELOAD',
    help: 'After a change, run a shell command; repeatable',
    isList: true,
  },
  reloadTimeout: {
    flag: '--reload-timeout <duration>',
    variable: 'CG_AGENT_RELOAD_TIMEOUT',
    help: 'Timeout for each --reload or --validate command; defaults to 60s',
  },
  spread: {
    flag: '--spread <duration>',
    variable: 'CG_AGENT_SPREAD',
    help: 'Maximum random delay before a signal, reload or restart, unless it waits for a turn; defaults to 5s',
  },
  maxUnavailable: {
    flag: '--max-unavailable <count>',
    variable: 'CG_AGENT_MAX_UNAVAILABLE',
    help: "How many of the app's instances restart or reload at a time, such as 2, or off for all. Defaults to 25% with COMMAND, --health or --ready",
  },
  readyListen: {
    flag: '--ready-listen <address>',
    variable: 'CG_AGENT_READY_LISTEN',
    help: 'Serve /ready and /live for probes on an address such as 0.0.0.0:8017, and retry a failed start of COMMAND instead of exiting. Requires --health or --ready',
  },
  unreadyFor: {
    flag: '--unready-for <duration>',
    variable: 'CG_AGENT_UNREADY_FOR',
    help: 'How long /ready fails before a restart or reload; defaults to 10s',
  },
  restart: {
    flag: '--restart',
    variable: 'CG_AGENT_RESTART',
    help: 'Pass the configs of --keys to COMMAND as environment variables, and restart it after a change',
  },
  allowEnv: {
    flag: '--allow-env <names>',
    variable: 'CG_AGENT_ALLOW_ENV',
    help: 'Let configs set these variables although they control how programs start, such as JAVA_OPTS; repeatable',
    isList: true,
  },
  safeEnv: {
    flag: '--safe-env',
    variable: 'CG_AGENT_SAFE_ENV',
    help: 'Omit other such variables from the environment and .env files, instead of rejecting their config',
  },
  keepEnv: {
    flag: '--keep-env',
    variable: 'CG_AGENT_KEEP_ENV',
    help: 'Let environment variables that are already set win over the configs',
  },
  stopTimeout: {
    flag: '--stop-timeout <duration>',
    variable: 'CG_AGENT_STOP_TIMEOUT',
    help: 'Time between SIGTERM and SIGKILL for COMMAND; defaults to 30s, or no limit when the agent itself is stopped',
  },
  health: {
    flag: '--health <url>',
    variable: 'CG_AGENT_HEALTH',
    help: "The service's liveness check. A change counts as applied once it passes, and a rollout halts if it fails",
  },
  ready: {
    flag: '--ready <url>',
    variable: 'CG_AGENT_READY',
    help: "The service's readiness check. It must pass too before /ready does, a turn ends, or a change counts as applied",
  },
  healthTimeout: {
    flag: '--health-timeout <duration>',
    variable: 'CG_AGENT_HEALTH_TIMEOUT',
    help: 'How long the service may take to pass --health and --ready after a start or restart; defaults to 60s',
  },
  drainTimeout: {
    flag: '--drain-timeout <duration>',
    variable: 'CG_AGENT_DRAIN_TIMEOUT',
    help: 'How long --health may refuse connections, as during a shutdown, before a rollout halts; defaults to 30s',
  },
  countRequests: {
    flag: '--count-requests',
    variable: 'CG_AGENT_COUNT_REQUESTS',
    help: 'Load a request counter into COMMAND, a Node or Python service, so that a rollout halts if its requests fail or slow down',
  },
  metrics: {
    flag: '--metrics <url>',
    variable: 'CG_AGENT_METRICS',
    help: "The service's Prometheus page. A rollout halts if its requests fail or slow down",
  },
  outcome: {
    flag: '--outcome <selector>',
    variable: 'CG_AGENT_OUTCOME',
    help: 'Another counter of --metrics and its bad series, such as jobs_total{result="error"}; repeatable',
    isList: true,
  },
  listen: {
    flag: '--listen <address>',
    variable: 'CG_AGENT_LISTEN',
    help: 'Serve configs over HTTP and OFREP (OpenFeature) on 127.0.0.1:8016, [::1]:8016 or unix:/run/cg/agent.sock',
  },
  consul: {
    flag: '--consul <address>',
    variable: 'CG_AGENT_CONSUL',
    help: 'Serve configs to Consul KV clients on an address such as 127.0.0.1:8500',
  },
  consulUpstream: {
    flag: '--consul-upstream <url>',
    variable: 'CG_AGENT_CONSUL_UPSTREAM',
    help: 'Consul that gets all other requests to --consul, such as service discovery, locks and other keys',
  },
  allowRemote: {
    flag: '--allow-remote',
    variable: 'CG_AGENT_ALLOW_REMOTE',
    help: 'Allow a non-loopback --listen or --consul address. Anyone who can reach it can read all configs without authentication',
  },
  once: {
    flag: '--once',
    variable: 'CG_AGENT_ONCE',
    help: 'Run COMMAND once with the variables of --keys, as for a cron job. Without COMMAND, write the files, reload if they changed, and exit',
  },
  wait: {
    flag: '--wait <duration>',
    variable: 'CG_AGENT_WAIT',
    help: 'How long --once waits for a node; defaults to 30s',
  },
  ca: { flag: '--ca <file>', variable: 'CG_CA', help: 'CA certificate to trust, in PEM format' },
  cert: { flag: '--cert <file>', variable: 'CG_CERT', help: 'Client certificate, in PEM format' },
  certKey: {
    flag: '--cert-key <file>',
    variable: 'CG_CERT_KEY',
    help: 'Private key of the client certificate, in PEM format',
  },
  log: {
    flag: '--log <format>',
    variable: 'CG_AGENT_LOG',
    help: 'Log format: text or json',
  },
} as const satisfies Readonly<Record<string, AgentOption>>;

export type OptionName = keyof typeof agentOptions;

/** The config file accepts all of the options above, plus `projects` and `consulKeys`. */
export const fileOption: AgentOption = {
  flag: '--config <file>',
  variable: 'CG_AGENT_CONFIG',
  help: 'YAML file with these options. Flags and environment variables take precedence',
};
