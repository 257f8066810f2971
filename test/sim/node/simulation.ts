import type { Message } from '@config-guardian/raft';
import { PeerError } from '@config-guardian/raft-node';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RaftMetaEntity } from '../../../apps/server/src/storage/consensus/tables/raft-meta.entity';
import { createDataSource } from '../../../apps/server/src/storage/database/data-source';
import type { DataSource } from 'typeorm';
import { Checks } from './checks';
import { Computer } from './computer';
import type { NodeCounts } from './counts';
import { schemaOf } from './database/tables';
import { Leader } from './leader';
import { Nemesis } from './nemesis';
import { trackOpenFiles } from './open-files';
import { CorruptionInjector } from './corruption-injector';
import { aSimulatedRegistry, Commands } from './registry';
import { SimulationContext, type SimulationOptions } from './simulation-context';
import { WINDOW } from './settings';
import type { CrashCounts } from './steps';
import { ReferenceModel } from './reference-model';
import { Workload } from './workload';

export interface NodeOutcome {
  readonly seed: number;
  readonly events: number;
  readonly milliseconds: number;
  readonly counts: NodeCounts;
  readonly crashes: CrashCounts;
  readonly hash: string;
  readonly failure: { readonly invariant: string; readonly detail: string } | null;
}

/** How long the node has to catch up, including its database, after the faults stop. */
const RECOVERY_TIMEOUT_MS = 20_000;

/** Runs one node through many crashes and restarts. The result depends only on the options. */
export async function simulate(options: SimulationOptions): Promise<NodeOutcome> {
  const context = new SimulationContext(options);
  const parent = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();
  const directory = mkdtempSync(join(parent, 'node-simulation-'));
  try {
    await using _files = trackOpenFiles();
    await runScenario(context, await layouts(), directory);
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
  const { counts, crashes, hash, violation, time } = context;
  return {
    seed: options.seed,
    events: time.events,
    milliseconds: time.now,
    counts,
    crashes,
    hash,
    failure: violation ?? null,
  };
}

async function runScenario(context: SimulationContext, dataSource: DataSource, directory: string): Promise<void> {
  const { time, random } = context;
  const registry = aSimulatedRegistry();
  const schema = schemaOf(dataSource, registry.tables);
  const isSingleVoter = context.options.seed % 3 === 0;
  const model = new ReferenceModel(registry, schema, WINDOW);
  const checks = new Checks(context, model, isSingleVoter);
  const commands = new Commands(random.fork());
  const corruption = new CorruptionInjector(random.fork());
  const network = random.fork();
  const toNode = (message: Message): void => {
    if (network.happens(0.03)) return void (context.counts['messages-lost'] += 1);
    time.later(network.between(1, 8), () => workload.deliver(message));
  };
  const leader = isSingleVoter
    ? undefined
    : new Leader({ context, random: random.fork(), model, commands, send: toNode });
  const link = {
    send: (message: Message): void => {
      if (leader && message.type === 'append-response' && message.term === leader.term) {
        checks.promised(message, (index) => leader.termAt(index));
      }
      time.later(network.between(1, 8), () => leader?.receive(message));
    },
    request: (method: string, body: Uint8Array): Promise<Uint8Array> =>
      new Promise((resolve, reject) => {
        const isLost = network.happens(0.05);
        time.later(isLost ? 100 : network.between(1, 10), () => {
          if (isLost || leader === undefined) return reject(new PeerError('timeout', 'no answer'));
          try {
            resolve(leader.offer.serve(method, body));
          } catch (error) {
            reject(error as Error);
          }
        });
      }),
  };
  const beforeBoot = (bootingComputer: Computer): Promise<void> => corruption.tryOne(bootingComputer);
  const computer = new Computer({
    context,
    random: random.fork(),
    registry,
    layouts: dataSource,
    schema,
    checks,
    isSingleVoter,
    link,
    directory,
    beforeBoot,
  });
  const workload = new Workload({
    context,
    random: random.fork(),
    computer,
    leader,
    checks,
    commands,
    model,
  });
  const nemesis = new Nemesis(
    { context, random: random.fork(), computer, leader, corruption },
    random.between(60, 400),
  );
  void computer.boot();
  await time.until(context.options.milliseconds, () => context.violation !== undefined);
  nemesis.stop();
  workload.stop();
  if (!(await time.until(time.now + RECOVERY_TIMEOUT_MS, () => context.violation !== undefined || workload.isDone))) {
    context.reportViolation('Progress', workload.progressSummary);
  }
  checks.checkDatabase(computer.server);
  computer.nodeProcess.hasExited = true;
}

let cachedLayouts: Promise<DataSource> | undefined;

/** The table metadata, built once. */
function layouts(): Promise<DataSource> {
  return (cachedLayouts ??= (async () => {
    const unusedConnection = { url: 'postgres://nowhere/none', poolMax: 1, connectTimeoutMs: 1, statementTimeoutMs: 1 };
    const entities = [...aSimulatedRegistry().tables.map(({ entity }) => entity), RaftMetaEntity];
    const dataSource = createDataSource(unusedConnection, entities);
    await (dataSource as unknown as { buildMetadatas(): Promise<void> }).buildMetadatas();
    return dataSource;
  })());
}
