import { createHash, randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { poll } from '../../support/common/poll';
import { replyText } from '../clients/request';
import { hasEnded } from '../clients/rollout';
import type { App } from './apps';
import type { Deployment } from './deployment';
import { type Drill, type DrillResult, formatSeconds } from './drill';
import type { SupervisedService } from './supervised-service';

interface BadChange {
  readonly name: string;
  readonly description: string;
  readonly app: App;
  readonly fields: object;
  readonly checks?: readonly object[];
  /** How long the instances must have been healthy before the rollout starts. */
  readonly warmUpMs?: number;
  readonly maxHaltMs: number;
  /** Returns text that the reason for the halt must contain, given the picked instance. */
  readonly reason: (instance: string) => string;
  readonly summary: string;
  /** Whether the instance must return to the published value without a restart. */
  readonly staysUp?: true;
}

/** Shorter than most halts take, so a stage that passed on time alone would fail the drill. */
const stageSeconds = 15;
const maxRecoveryMs = 45_000;
/** A drill waits this long beyond its limit, to tell a late halt on a busy machine from a missing rule. */
const graceMs = 15_000;
const errorRate = 'sum(rate(errors_total{pod=~"$holders"}[10s])) / sum(rate(requests_total{pod=~"$holders"}[10s]))';

const rejected = (cause: string) => (instance: string) => `${instance} rejected the change: ${cause}`;
const lost = (instance: string): string => ` without: ${instance}.`;

const badChanges: readonly BadChange[] = [
  {
    name: 'listener',
    description: 'makes a listener throw (Node)',
    app: 'api',
    fields: { fault: 'throw' },
    maxHaltMs: 5_000,
    reason: rejected('api: A listener failed'),
    summary: 'halted: rejected',
    staysUp: true,
  },
  {
    name: 'nginx',
    description: 'fails `nginx -t`',
    app: 'edge',
    fields: { maxBodySize: 'huge' },
    maxHaltMs: 5_000,
    reason: () => '"client_max_body_size" directive invalid value',
    summary: 'halted: `--validate`',
    staysUp: true,
  },
  {
    name: 'crash',
    description: 'crashes the process after each start (Node)',
    app: 'api',
    fields: { fault: 'crash' },
    maxHaltMs: 45_000,
    reason: lost,
    summary: 'halted: two restarts',
  },
  {
    name: 'agent-crash',
    description: 'crashes the process after each start (Python)',
    app: 'billing',
    fields: { fault: 'crash' },
    maxHaltMs: 45_000,
    reason: rejected('billing: python3 exited with code 1'),
    summary: "halted: the agent's child exited",
  },
  {
    name: 'late-crash',
    description: `crashes it after 12 s of a ${stageSeconds} s stage (Node)`,
    app: 'api',
    fields: { fault: 'late-crash', afterMs: 12_000 },
    maxHaltMs: 60_000,
    reason: lost,
    summary: 'halted: two restarts',
  },
  {
    name: 'endless-loop',
    description: 'blocks the event loop forever (Node)',
    app: 'search',
    fields: { fault: 'loop' },
    maxHaltMs: 45_000,
    reason: lost,
    summary: 'halted: silence',
  },
  {
    name: 'cut-off',
    description: 'cuts the instance off from the nodes (Node)',
    app: 'search',
    fields: { fault: 'firewall' },
    maxHaltMs: 45_000,
    reason: lost,
    summary: 'halted: silence',
    staysUp: true,
  },
  {
    name: 'health',
    description: 'makes a live process return 500 (Python)',
    app: 'billing',
    fields: { fault: 'errors' },
    // Until its first good probe, an agent treats the service as starting, and waits for the whole --health-timeout.
    warmUpMs: 5_000,
    maxHaltMs: 45_000,
    reason: rejected('billing: The health check failed'),
    summary: 'halted: `--health`',
    staysUp: true,
  },
  {
    name: 'prometheus',
    description: 'makes a live process return 500 (Node)',
    app: 'api',
    fields: { fault: 'errors' },
    checks: [{ name: 'errors', query: errorRate, max: 0.05 }],
    maxHaltMs: 75_000,
    reason: () => 'The check "errors" failed',
    summary: 'halted: Prometheus check',
    staysUp: true,
  },
];

/** Applies the documented rank instead of asking the server. A tenth of each app, rounded up, is one instance. */
function pickedBy(rolloutId: string, app: App, services: readonly SupervisedService[]): SupervisedService {
  const rankOf = ({ name }: SupervisedService): number => {
    const hash = createHash('sha256').update(JSON.stringify([rolloutId, app, name]));
    return Number.parseInt(hash.digest('hex').slice(0, 12), 16);
  };
  return services.reduce((lowest, service) => (rankOf(service) < rankOf(lowest) ? service : lowest));
}

async function rollOut(deployment: Deployment, change: BadChange): Promise<DrillResult> {
  const { app, fields, checks = [], warmUpMs = 0, maxHaltMs } = change;
  await wait(warmUpMs);
  const [before, services, revision] = [await deployment.config(app), deployment.servicesOf([app]), randomUUID()];
  const restartsBefore = services.map(({ restarts }) => restarts);
  const started = await deployment.startRollout({ apps: [app], revision, fields }, { seconds: stageSeconds, checks });
  const picked = pickedBy(started.id, app, services);
  const failures = new Set<string>();
  const checkCaches = (): void => {
    for (const service of services)
      if (service.hasOnDisk('cache', revision)) failures.add(`${service.name} cached the candidate`);
  };
  const readRollout = () => started.get().finally(checkCaches);
  const rollout = await poll(readRollout, hasEnded, maxHaltMs + graceMs);
  const touched = (): readonly SupervisedService[] => services.filter((service) => service.hasLoaded(revision));
  const startedAt = Date.parse(rollout.startedAt);
  const haltMs = Date.parse(rollout.endedAt ?? '') - startedAt;
  if (rollout.state !== 'halted') {
    const failure = `no halt within ${formatSeconds(maxHaltMs + graceMs)}: ${rollout.state} in stage ${rollout.stage}`;
    // Release the config for the next drill.
    if (rollout.endedAt === null) await started.control('halt');
    return { touched: touched().length, summary: '', failures: [failure] };
  }
  if (haltMs > maxHaltMs) failures.add(`took more than ${formatSeconds(maxHaltMs)} to halt`);
  if (rollout.stage !== 1) failures.add(`halted only in stage ${rollout.stage}`);
  if (!rollout.reason?.includes(change.reason(picked.name))) failures.add(`unexpected reason: ${rollout.reason}`);

  const findUnrecovered = async (): Promise<readonly SupervisedService[]> => {
    const responses = await Promise.all(services.map((service) => service.probe()));
    return services.filter(
      (service, n) => responses[n] !== `200 ${before.content.revision}` || service.hasOnDisk('config', revision),
    );
  };
  const unrecovered = await poll(findUnrecovered, ({ length }) => length === 0, maxRecoveryMs);
  const recoveryMs = Date.now() - startedAt;
  checkCaches();
  for (const { name } of unrecovered) failures.add(`${name} did not return to the published value`);
  if (!picked.hasLoaded(revision)) failures.add(`${picked.name} was picked but never loaded the candidate`);
  for (const [n, service] of services.entries()) {
    if (service !== picked && service.hasLoaded(revision))
      failures.add(`${service.name} is above the cut but loaded the candidate`);
    if ((service !== picked || change.staysUp) && service.restarts !== restartsBefore[n])
      failures.add(`${service.name} was restarted`);
  }
  if ((await deployment.config(app)).version !== before.version) failures.add('the published value changed');
  return {
    touched: touched().length,
    haltMs,
    ...(unrecovered.length === 0 && { recoveryMs }),
    summary: change.summary,
    failures: [...failures],
  };
}

const sizeGuard: Drill = {
  name: 'size-guard',
  description: 'empties or doubles a list',
  apps: ['api'],
  async run(deployment) {
    const { cluster } = deployment;
    const [before, revision] = [await deployment.config('api'), randomUUID()];
    const { hosts = [] } = before.content;
    const failures: string[] = [];
    for (const [label, list] of Object.entries({ doubled: [...hosts, ...hosts], empty: [] })) {
      const items = await deployment.itemsOf({ apps: ['api'], revision, fields: { hosts: list } });
      // The guard holds even if the writer accepts the risk.
      const reply = await cluster.admin.send(
        (await cluster.leader()).url,
        'POST',
        '/v1/changesets?accept=config-shrunk',
        {
          body: { title: 'Drill', items },
        },
      );
      if (reply.type === 'response' && reply.status < 300) failures.push(`the ${label} list was accepted`);
      else if (!/^409 .*suspicious-change/.test(replyText(reply))) throw new Error(replyText(reply));
    }
    // An accepted change would reach the instances within this time.
    await wait(2_000);
    const touched = deployment.servicesOf(['api']).filter((service) => service.hasLoaded(revision)).length;
    if (touched > 0) failures.push('instances loaded the change');
    if ((await deployment.config('api')).version !== before.version) failures.push('the published value changed');
    return { touched, summary: 'rejected by the size guard', failures };
  },
};

export const badChangeDrills: readonly Drill[] = [
  ...badChanges.map((change): Drill => ({
    name: change.name,
    description: change.description,
    apps: [change.app],
    run: (deployment) => rollOut(deployment, change),
  })),
  sizeGuard,
];
