import { Injectable, type OnModuleDestroy } from '@nestjs/common';
import { Readiness } from '../../../common/readiness';
import type { ReadLevel } from '../../../common/http/request-context';
import type { ConfigEntity } from '../../../content/configs/tables/config.entity';
import { configs } from '../../../content/configs/tables/configs.table';
import { ConsensusNode } from '../../../storage/consensus/consensus-node';
import { DomainEvents } from '../../../storage/consensus/domain-events';
import { observeRound } from '../../../storage/consensus/observation/observed-barrier';
import type { AppliedEntry } from '../../../storage/consensus/state-machine';
import type { StateView } from '../../../storage/consensus/state/state';
import { encodeKey } from '../../../storage/consensus/state/table-definition';
import { TableWalk } from '../../../storage/consensus/state/table-walk';
import type { ApiKeyEntity } from '../../../access/projects/api-key.entity';
import { projectDeleted, projectRestored } from '../../../access/projects/project.events';
import { apiKeys } from '../../../access/projects/projects.table';
import { ServedConfigs } from '../served-configs';
import { encodeFrame } from './frames';
import { type ConfigState, type Freshness, monotonicMs, type NodeMessage } from './messages';
import { PendingChanges, type ServedRows, toServedConfig } from './pending-changes';
import type { WorkerChannel } from './worker-channel';

/** A new worker receives the state in batches of at most about this many characters or rows. */
const maxBatchCharacters = 128 * 1024;
const maxBatchRows = 1_000;
const freshnessIntervalMs = 50;

/**
 * Sends changes and confirmations to the read workers. A confirmation is sent after all changes applied before it. A
 * new worker receives the full state in batches while the log keeps advancing. Each row is sent as it is at that moment
 * and followed by any later changes, so nothing is missing or stale at the end.
 */
@Injectable()
export class ReadFeed implements OnModuleDestroy {
  readonly #channels = new Set<WorkerChannel>();
  readonly #pending: PendingChanges;
  #sentIndex = 0;
  #isSendScheduled = false;
  #needsFullSync = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly node: ConsensusNode,
    private readonly readiness: Readiness,
    events: DomainEvents,
    private readonly servedConfigs: ServedConfigs,
  ) {
    this.#pending = new PendingChanges(servedConfigs);
    node.onApplied((applied) => {
      if (this.#channels.size === 0) return;
      this.#pending.add(applied);
      this.#handleProjectEvents(applied.events);
      this.#scheduleSend();
    });
    events.onReplaced(() => this.#syncAll());
    readiness.onChange(() => this.#sendFreshness());
  }

  add(channel: WorkerChannel): void {
    this.#sendChanges();
    this.#channels.add(channel);
    this.#timer ??= setInterval(() => this.#sendFreshness(), freshnessIntervalMs).unref();
    // A node that is still starting emits a `replaced` event once its state is loaded.
    if (this.node.isStarted) void this.#sync(channel);
  }

  remove(channel: WorkerChannel): void {
    this.#channels.delete(channel);
    // Changes are not recorded while there are no workers. Sending the stale ones later could revive a rotated API key.
    if (this.#channels.size === 0) this.#pending.clear();
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
    this.#channels.clear();
  }

  /**
   * Replies to a worker's confirmation request, using the read barrier that all reads on the node share. A `local`
   * read needs no barrier round: the reply only has to follow everything that the node or another worker has already
   * served.
   */
  confirm(channel: WorkerChannel, requestId: number, level: ReadLevel): void {
    const sendUnconfirmed = (): void => channel.send({ type: 'unconfirmed', question: requestId });
    if (!this.node.isStarted || this.readiness.reason !== null) return sendUnconfirmed();
    const sendConfirmed = (): void => {
      if (this.readiness.reason !== null) return sendUnconfirmed();
      this.#sendChanges();
      channel.send({ type: 'confirmed', question: requestId, ...this.#freshness });
    };
    if (level === 'local') sendConfirmed();
    else observeRound(this.node.observation, this.node.barrier.confirm()).then(sendConfirmed, sendUnconfirmed);
  }

  get #freshness(): Freshness {
    const isConfirmed = this.node.isStarted && this.node.barrier.wasConfirmed;
    // Read the clock first, so that any delay between the two readings overstates the age instead of understating it.
    const now = monotonicMs();
    return {
      isServing: this.readiness.reason === null,
      isDraining: this.readiness.isDraining,
      confirmedAt: isConfirmed ? now - this.node.barrier.ageMs : null,
    };
  }

  /**
   * The rows of a deleted project stay in the state for a while, so its API keys are invalidated explicitly, which
   * makes workers forward its reads. Workers that started after the deletion never received those rows, so restoring a
   * project syncs all workers again.
   */
  #handleProjectEvents(events: AppliedEntry['events']): void {
    for (const { type, payload } of events) {
      if (type !== projectDeleted.type) continue;
      const { projectId } = payload as ReturnType<typeof projectDeleted>['payload'];
      for (const { hash } of this.node.machine.state.withDeleted(apiKeys).list('byProject', [projectId]))
        this.#pending.invalidateKey(hash);
    }
    this.#needsFullSync ||= events.some(({ type }) => type === projectRestored.type);
  }

  #scheduleSend(): void {
    if (this.#isSendScheduled) return;
    this.#isSendScheduled = true;
    setImmediate(() => {
      this.#isSendScheduled = false;
      this.#sendChanges();
    });
  }

  #sendChanges(): void {
    const index = this.node.applied.value;
    if (this.#channels.size === 0 || index === this.#sentIndex) return;
    this.#sentIndex = index;
    if (this.#needsFullSync) return this.#syncAll();
    this.#send({
      type: 'changes',
      index,
      firstOwnIndex: this.node.issuedIndexes.firstOwnIndex,
      ...this.#pending.drain(),
    });
  }

  #sendFreshness(): void {
    if (this.#channels.size === 0) return;
    this.#sendChanges();
    this.#send({ type: 'fresh', ...this.#freshness });
  }

  #send(message: NodeMessage): void {
    const bytes = encodeFrame(message);
    for (const channel of this.#channels) channel.sendFrame(bytes);
  }

  #syncAll(): void {
    this.#needsFullSync = false;
    this.#pending.clear();
    for (const channel of this.#channels) void this.#sync(channel);
  }

  async #sync(channel: WorkerChannel): Promise<void> {
    const isCurrent = channel.beginSync();
    for (const rows of batchesOf(() => this.node.machine.state, this.servedConfigs)) {
      const { applied, issuedIndexes } = this.node;
      const position = { index: applied.value, firstOwnIndex: issuedIndexes.firstOwnIndex };
      channel.send({ type: 'changes', ...position, configs: [], apiKeys: [], ...rows });
      await channel.waitForDrain();
      if (!isCurrent()) return;
    }
    this.#sendChanges();
    // Sending these changes may have started another sync.
    if (!isCurrent()) return;
    channel.send({ type: 'fresh', ...this.#freshness });
    channel.send({ type: 'filled' });
  }
}

/**
 * Yields the rows that reads need, in batches. Each batch reflects the state at that moment, so it must be sent before
 * the next entry is applied.
 */
function* batchesOf(state: () => StateView, servedConfigs: ServedConfigs): Generator<Partial<ServedRows>> {
  const keyWalk = new TableWalk<ApiKeyEntity>(maxBatchRows, ({ hash }) => hash);
  do {
    const rows = keyWalk.next(state().of(apiKeys));
    yield { apiKeys: rows.map(({ hash, projectId }) => [hash, projectId]) };
  } while (keyWalk.isInProgress);
  const configWalk = new TableWalk<ConfigEntity>(maxBatchRows, ({ projectId, key }) => encodeKey([projectId, key]));
  do {
    const served: ConfigState[] = [];
    let characters = 0;
    configWalk.next(state().of(configs), (row) => {
      const config = toServedConfig(row, servedConfigs);
      served.push([row.projectId, row.key, config]);
      // Count the resolved content, which may be much longer than the references.
      return (characters += config === 'unresolved' ? 0 : config.content.length) >= maxBatchCharacters;
    });
    yield { configs: served };
  } while (configWalk.isInProgress);
}
