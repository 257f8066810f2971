/** One option in its three forms. The file has the name of the member. */
export interface AgentOption {
  readonly flag: string;
  readonly variable: string;
  readonly help: string;
  /** Whether the flag can be given several times. The variable and the file may have several values too. */
  readonly isList?: true;
}

/** All options, in the order in which `cg agent --help` shows them. */
export const agentOptions = {
  url: {
    flag: '--url <urls>',
    variable: 'CG_URL',
    help: 'the nodes, with commas between them, or a balancer in front of them',
  },
  apiKeyFile: {
    flag: '--api-key-file <file>',
    variable: 'CG_AGENT_API_KEY_FILE',
    help: 'has the API key of the project. Read again when the key is refused',
  },
  app: { flag: '--app <name>', variable: 'CG_AGENT_APP', help: 'the name of the service' },
  instance: {
    flag: '--instance <name>',
    variable: 'CG_AGENT_INSTANCE',
    help: 'tells the instances of the service apart; by default the name of the host',
  },
  keys: {
    flag: '--keys <keys>',
    variable: 'CG_AGENT_KEYS',
    help: 'only these configs, with commas between them; by default the whole project',
  },
  cacheDir: {
    flag: '--cache-dir <folder>',
    variable: 'CG_AGENT_CACHE_DIR',
    help: 'keeps the values for a start without any node',
  },
  write: {
    flag: '--write <key=path>',
    variable: 'CG_AGENT_WRITE',
    help: 'write a config to a file: .json, .yaml, .env or .properties. May be repeated',
    isList: true,
  },
  writeDir: {
    flag: '--write-dir <folder>',
    variable: 'CG_AGENT_WRITE_DIR',
    help: 'write files that change together: those of --write without a folder, or every config as KEY.json',
  },
  mode: {
    flag: '--mode <mode>',
    variable: 'CG_AGENT_MODE',
    help: 'the permissions of the files; by default 0600, for their owner only',
  },
  signal: {
    flag: '--signal <signal:process>',
    variable: 'CG_AGENT_SIGNAL',
    help: 'after a change, send a signal to the processes of this name: HUP:nginx. May be repeated',
    isList: true,
  },
  reload: {
    flag: '--reload <command>',
    variable: 'CG_AGENT_RELOAD',
    help: 'after a change, run a command in the shell. May be repeated',
    isList: true,
  },
  reloadTimeout: {
    flag: '--reload-timeout <duration>',
    variable: 'CG_AGENT_RELOAD_TIMEOUT',
    help: 'end a command that takes longer; by default 60s',
  },
  spread: {
    flag: '--spread <duration>',
    variable: 'CG_AGENT_SPREAD',
    help: 'the longest random pause before a signal, command or restart, so that not all instances do it at once; by default 5s',
  },
  restart: {
    flag: '--restart',
    variable: 'CG_AGENT_RESTART',
    help: 'give COMMAND the configs as variables, and start it anew after a change',
  },
  safeEnv: {
    flag: '--safe-env',
    variable: 'CG_AGENT_SAFE_ENV',
    help: 'leave variables that control how programs start, such as PATH, out of the environment and .env files',
  },
  stopTimeout: {
    flag: '--stop-timeout <duration>',
    variable: 'CG_AGENT_STOP_TIMEOUT',
    help: 'the time between SIGTERM and SIGKILL for COMMAND; by default 30s, and unlimited when the agent itself is stopped',
  },
  listen: {
    flag: '--listen <address>',
    variable: 'CG_AGENT_LISTEN',
    help: 'answer programs on this machine, and OpenFeature: 127.0.0.1:8016, [::1]:8016 or unix:/run/cg/agent.sock',
  },
  allowRemote: {
    flag: '--allow-remote',
    variable: 'CG_AGENT_ALLOW_REMOTE',
    help: 'listen at any address. Whoever reaches it reads all values, without a key',
  },
  once: {
    flag: '--once',
    variable: 'CG_AGENT_ONCE',
    help: 'write the files, run --signal and --reload if they have changed, and exit',
  },
  wait: {
    flag: '--wait <duration>',
    variable: 'CG_AGENT_WAIT',
    help: 'how long --once waits for the nodes; by default 30s',
  },
  ca: { flag: '--ca <file>', variable: 'CG_CA', help: 'an authority to trust, as PEM' },
  cert: { flag: '--cert <file>', variable: 'CG_CERT', help: 'the certificate of the agent, as PEM' },
  certKey: { flag: '--cert-key <file>', variable: 'CG_CERT_KEY', help: 'the key of that certificate, as PEM' },
  log: {
    flag: '--log <format>',
    variable: 'CG_AGENT_LOG',
    help: 'text or json: one line for each thing that happened',
  },
} as const satisfies Readonly<Record<string, AgentOption>>;

export type OptionName = keyof typeof agentOptions;

/** The file with all of these, and with `projects`. */
export const fileOption: AgentOption = {
  flag: '--config <file>',
  variable: 'CG_AGENT_CONFIG',
  help: 'a YAML file with these options; flags and variables count more',
};
