import type { SimulatedDisk } from '@config-guardian/raft-node/testing';
import { type CommittedEntry, openRaftLog, type RaftLog, singleNodeLog } from '@config-guardian/raft-node';
import type { DataSource } from 'typeorm';
import { Deadline } from '../../apps/server/src/common/deadline';
import type { RequestContext } from '../../apps/server/src/common/http/request-context';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { updateConfig } from '../../apps/server/src/content/configs/commands/update-config.command';
import { configs } from '../../apps/server/src/content/configs/tables/configs.table';
import type { ConsensusNode } from '../../apps/server/src/storage/consensus/consensus-node';
import { ConsensusService } from '../../apps/server/src/storage/consensus/consensus.service';
import { Persister } from '../../apps/server/src/storage/consensus/persister/persister';
import { restoreState } from '../../apps/server/src/storage/consensus/restore-state';
import { LogClock } from '../../apps/server/src/storage/consensus/log/log-clock';
import { type AppliedEntry, StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { createSchema } from '../../apps/server/src/content/schemas/commands/create-schema.command';
import { createFirstAdmin } from '../../apps/server/src/access/users/commands/create-first-admin.command';
import { createRegistry } from '../support/node/every-feature';

const silent = { warn: () => undefined, error: () => undefined };
/** Small enough that the log is compacted in every incarnation. */
const keptEntries = 5;

export const clients = ['a', 'b', 'c', 'd'] as const;

export interface AcknowledgedWrite {
  readonly index: number;
  readonly commandId: string;
  readonly key: string;
  readonly version: number;
}

/**
 * One incarnation of a node between two crashes: the real log on a simulated disk, with the state machine, service and
 * persister.
 */
export class NodeIncarnation {
  readonly acknowledged: AcknowledgedWrite[] = [];
  /** The entries applied in this incarnation. Without a database, that is the whole log. */
  readonly applied: AppliedEntry[] = [];
  readonly #fatal: Error[];
  readonly #service: ConsensusService;

  private constructor(
    readonly machine: StateMachine,
    readonly log: RaftLog<AppliedEntry>,
    readonly persister: Persister | undefined,
    fatal: Error[],
  ) {
    this.#fatal = fatal;
    const applied = {
      get value() {
        return machine.position.index;
      },
    };
    const clock = new LogClock(() => undefined);
    const node = { machine, log, applied, clock, persister: { findUnstorable: () => undefined } };
    this.#service = new ConsensusService(node as unknown as ConsensusNode);
  }

  static async begin(disk: SimulatedDisk, dataSource?: DataSource): Promise<NodeIncarnation> {
    const fatal: Error[] = [];
    const onFatal = (error: Error): number => fatal.push(error);
    const limits = { segmentBytes: 32 << 10, keptEntries };
    const log = await openRaftLog<AppliedEntry>({
      directory: '/log',
      nodeId: 'node-1',
      initialLog: { ...singleNodeLog('node-1'), startIndex: 0 },
      fileSystem: disk,
      onFatal,
      limits,
    });
    const registry = createRegistry();
    const machine = dataSource
      ? await restoreState(dataSource, registry, log.identity, log.status())
      : new StateMachine(registry);
    const onDurable = (index: number): void => log.release(index);
    const options = {
      windowLength: machine.window.length,
      syncIntervalMs: 2,
      stopTimeoutMs: 0,
      onFatal,
      onDurable,
      log: silent,
    };
    const persister = dataSource && new Persister(dataSource, registry.tables, options);
    persister?.start(machine.position);
    const incarnation = new NodeIncarnation(machine, log, persister, fatal);
    await log.start({
      get appliedIndex() {
        return machine.position.index;
      },
      get membership() {
        return machine.membership;
      },
      apply: (entries) => incarnation.#apply(entries),
      ready: () => persister?.ready() ?? Promise.resolve(),
    });
    return incarnation;
  }

  #apply(entries: readonly CommittedEntry[]): readonly AppliedEntry[] {
    const applied = entries.map((entry) => this.machine.apply(entry));
    this.applied.push(...applied);
    this.persister?.enqueue(applied, this.machine.position, this.machine.membership);
    return applied;
  }

  /** Creates the data that the clients need. Call this in the first incarnation only. */
  async prepare(): Promise<void> {
    const root = this.#context('root', 'prepare');
    const key = { apiKeyHash: 'key', apiKeyHint: 'hint' };
    const schema = {
      schemaId: 'any',
      name: 'any',
      description: null,
      content: '{}',
      draft: '2020-12',
      schemaUri: null,
    };
    await this.#service.executeAsSystem(createFirstAdmin, {
      userId: 'root',
      email: 'root@example.com',
      passwordHash: '-',
    });
    await this.#service.execute(
      createProject,
      { projectId: 'p', name: 'p', description: null, ...key },
      root('project'),
    );
    await this.#service.execute(createSchema, { ...schema, references: [], closure: [] }, root('schema'));
    for (const config of clients) {
      await this.#service.execute(createConfig, { ...this.#validated(config), content: '0' }, root(config));
    }
  }

  /** Runs all clients, each writing one command at a time, until the disk fails. */
  async writeUntilCrash(incarnation: number): Promise<void> {
    await Promise.all(clients.map((key) => this.#client(key, incarnation)));
    if (this.#fatal.length === 0) throw new Error('the clients stopped although the log did not fail');
  }

  async #client(key: string, incarnation: number): Promise<void> {
    for (let n = 1; ; n += 1) {
      const current = this.machine.state.of(configs).get('p', key);
      const commandId = `${incarnation} ${key} ${n}`;
      const payload = { ...this.#validated(key), content: JSON.stringify(commandId), namesSchema: false };
      const precondition = { expectedVersion: current?.version ?? 0, ifMatch: null };
      try {
        const context = this.#context('root', '')(commandId);
        const { index, result } = await this.#service.execute(updateConfig, { ...payload, ...precondition }, context);
        this.acknowledged.push({ index, commandId, key, version: result.version });
      } catch (error) {
        // After a log failure the command is simply unacknowledged. Any other error is a bug.
        if (this.#fatal.length === 0) throw error;
        return;
      }
    }
  }

  #validated = (key: string) => ({ projectId: 'p', key, schemaId: 'any', closure: [{ schemaId: 'any', version: 1 }] });

  #context =
    (actorId: string, prefix: string) =>
    (name: string): RequestContext => {
      const commandId = `${prefix}${name}`;
      const identity = { requestId: commandId, trace: null, commandId, fingerprint: commandId };
      return { ...identity, actorId, deadline: Deadline.after(60_000) } as RequestContext;
    };
}
