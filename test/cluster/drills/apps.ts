export interface AppSpec {
  /** Python and nginx run as children of an agent. A `pod` is the Python service with an agent as its sidecar. */
  readonly runtime: 'node' | 'python' | 'nginx' | 'pod';
  /** The number of instances before the drills start. */
  readonly size: number;
  readonly framework?: 'express' | 'fastify';
  /** Whether instances report their zone as their group. The first two are in zone `b`, and the rest in `a`. */
  readonly hasGroups?: true;
  readonly restartsUnderNewName?: true;
  /** Another app's config, which this one follows but never reads. */
  readonly follows?: string;
  /** How each process ends after a few seconds, whatever its config. */
  readonly ending?: 'return' | 'exit' | 'crash';
  /** Runs `workload.cjs`, whose work is separate from the supervisor's probes. */
  readonly workload?: 'http' | 'grpc' | 'jobs';
  readonly isNeverRestarted?: true;
  readonly hasMetrics?: true;
  /** Whether the agent passes the config as environment variables instead of a file. */
  readonly readsVariables?: true;
  readonly skipsValidation?: true;
}

const httpPair = { runtime: 'node', size: 2, workload: 'http' } as const;

const specs = {
  api: { runtime: 'node', size: 6 },
  search: { runtime: 'node', size: 6 },
  billing: { runtime: 'python', size: 4 },
  edge: { runtime: 'nginx', size: 4 },
  feed: { runtime: 'node', size: 10 },
  maps: { runtime: 'node', size: 10, hasGroups: true },
  chat: { runtime: 'node', size: 10 },
  ledger: { runtime: 'pod', size: 4, hasGroups: true },
  queue: { runtime: 'node', size: 4, restartsUnderNewName: true },
  shop: { runtime: 'node', size: 3, framework: 'express' },
  cart: { runtime: 'node', size: 3, framework: 'fastify' },
  media: { runtime: 'node', size: 3, framework: 'express' },
  tickets: { runtime: 'node', size: 1 },
  mail: { runtime: 'node', size: 2, framework: 'fastify' },
  digest: { runtime: 'node', size: 0, follows: 'mail', ending: 'return', restartsUnderNewName: true },
  files: { runtime: 'node', size: 2 },
  cleanup: { runtime: 'node', size: 0, follows: 'files', ending: 'exit', restartsUnderNewName: true },
  stock: { runtime: 'node', size: 2 },
  export: { runtime: 'node', size: 0, follows: 'stock', ending: 'exit', restartsUnderNewName: true },
  users: { runtime: 'node', size: 2 },
  legacy: { runtime: 'node', size: 0, follows: 'users', ending: 'crash' },
  prices: { runtime: 'node', size: 2 },
  ads: { runtime: 'node', size: 2, follows: 'prices' },
  payroll: { runtime: 'pod', size: 2 },
  invoices: { runtime: 'python', size: 2, hasMetrics: true },
  reports: { runtime: 'python', size: 2, readsVariables: true },
  proxy: { runtime: 'nginx', size: 2, skipsValidation: true },
  errors: httpPair,
  unready: httpPair,
  'unknown-probes': httpPair,
  'hung-probes': httpPair,
  hangs: httpPair,
  timeouts: httpPair,
  resets: httpPair,
  unauthorized: httpPair,
  forbidden: httpPair,
  throttled: httpPair,
  redirects: httpPair,
  slow: httpPair,
  fallback: httpPair,
  overload: httpPair,
  blip: httpPair,
  redeploy: httpPair,
  scanner: httpPair,
  'long-polls': httpPair,
  grpc: { runtime: 'node', size: 2, workload: 'grpc' },
  jobs: { runtime: 'node', size: 2, workload: 'jobs' },
  consumer: { runtime: 'node', size: 1, workload: 'jobs', isNeverRestarted: true },
} as const;

export type App = keyof typeof specs;
/** Each app reads the config that has its name. */
export const apps: Readonly<Record<App, AppSpec>> = specs;
