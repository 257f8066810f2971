import { Injectable, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import type { Counter } from 'prom-client';
import { rolloutStartDelayMs } from '../../content/write-gate/change-request.rules';
import { changeRequestTimers } from '../../content/pending-changes/change-request.table';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import type { Rollout, RolloutEventEntity } from '../../content/pending-changes/rollout.entity';
import { isActive, publicStateOf } from '../../content/write-gate/rollout.rules';
import { rolloutEvents, rollouts } from '../../content/pending-changes/rollouts.table';
import { stageEndOf } from '../../safety/rollouts/rule/progress.rules';
import { Metrics } from './metrics';

const activeStates = ['running', 'paused'] as const;

/** A pause does not count as waiting. A rollout that is being published waits for nothing but that. */
function waitedMs(rollout: Rollout, now: number): number {
  if (rollout.state === 'paused') return 0;
  const changedAt = Date.parse(rollout.stateChangedAt);
  return now - (rollout.state === 'finishing' ? changedAt : Math.max(changedAt, stageEndOf(rollout)));
}

function* startDelaysMs(node: ConsensusNode): Generator<number> {
  if (!node.isStarted) return;
  const { state } = node.machine;
  const { now } = node.clock;
  for (const { at, requestId } of state.of(changeRequestTimers).all()) {
    if (Date.parse(at) > now) return;
    yield rolloutStartDelayMs(state, requestId, now);
  }
}

/** Derived from the replicated state, so every node reports these metrics and a leader change does not reset them. */
@Injectable()
export class RolloutMetrics implements OnModuleInit {
  readonly #halts: Counter;

  constructor(
    metrics: Metrics,
    private readonly node: ConsensusNode,
    private readonly logger: PinoLogger,
  ) {
    const active = () => (node.isStarted ? [...node.machine.state.of(rollouts).all()].filter(isActive) : []);
    metrics.gaugeBy('rollouts_active', 'Active rollouts, by state. The same on every node.', ['state'], () => {
      const states = active().map(publicStateOf);
      return activeStates.map((state) => [{ state }, states.filter((other) => other === state).length]);
    });
    metrics.gauge(
      'rollout_wait_seconds',
      'The longest time that a rollout has waited past its start time or the end of its stage. The same on every node.',
      () =>
        Math.max(0, ...active().map((rollout) => waitedMs(rollout, node.clock.now)), ...startDelaysMs(node)) / 1_000,
    );
    this.#halts = metrics.eventCounter('rollout_halts_total', 'Rollout halts applied on this node since it started.');
  }

  onModuleInit(): void {
    this.node.onApplied(({ changes }) => {
      for (const { table, after } of changes)
        if (table.name === rolloutEvents.name) this.#reportIfHalt(after as RolloutEventEntity);
    });
  }

  /** The reason is not logged, because it may quote a config value. */
  #reportIfHalt({ type, requestId, projectId, attempt, stage, actorId }: RolloutEventEntity): void {
    if (type !== 'halted') return;
    this.#halts.inc();
    this.logger.warn({ request: requestId, project: projectId, attempt, stage, actor: actorId }, 'rollout halted');
  }
}
