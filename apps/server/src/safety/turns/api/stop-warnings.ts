import { Injectable, type OnModuleInit } from '@nestjs/common';
import { createWarning, type Warning } from '@config-guardian/values';
import type { CheckedWrite } from '../../../content/write-gate/warning-source';
import { WriteWarnings } from '../../../content/write-gate/write-warnings';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { findConsumers, qualifyApp } from '../../instances/consumers.rules';
import { loadProjectTurns } from '../log/stored-turns.rules';
import { withoutEndedOutage } from '../rule/gate.rules';
import { describeCause } from '../rule/progress.rules';
import { type AppTurns, type Change, isPublished } from '../rule/turn.rules';
import { AppWorks } from './app-works';

interface StoppedApp {
  readonly app: string;
  /** The changes that the restarts first stopped for. */
  readonly changes: readonly Change[];
  readonly cause: string;
  readonly kind: 'failed' | 'gone' | 'outage';
}

function findStop(app: string, { turns, round: { outage } }: AppTurns): StoppedApp | undefined {
  const turn = turns.find(({ stop }) => stop !== undefined);
  if (!turn?.stop)
    return outage && { app, changes: outage.changes, cause: 'its requests or jobs failed', kind: 'outage' };
  const cause = `${turn.instance} ${describeCause(turn.stop)}`;
  return { app, changes: turn.changes, cause, kind: turn.stop.kind === 'gone' ? 'gone' : 'failed' };
}

/** The way out depends on the kind of the change and on later writes, which `cg wait` checks. */
function describeWayOut({ kind, changes: [change] }: StoppedApp): string {
  if (kind === 'outage') return 'Unless this write fixes that, run: cg restore --last-good';
  const rule = 'They continue only once an instance has started healthy with the current values.';
  if (kind === 'gone') return `${rule} If that instance is lost, restart any instance.`;
  return change ? `${rule} Unless this write is the fix, see the advice of: cg wait ${change.key}` : rule;
}

function describeStop(stopped: StoppedApp): string {
  const { app, changes, cause } = stopped;
  const indexes = [...new Set(changes.filter(isPublished).map(({ index }) => index))];
  const after = indexes.length === 0 ? '' : ` after ${indexes.map((index) => `change ${index}`).join(' and ')}`;
  return `The restarts of ${app} have stopped${after}: ${cause}. ${describeWayOut(stopped)}`;
}

/** Warns that a write will not reach the instances of an app whose restarts have stopped. */
@Injectable()
export class StopWarnings implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly works: AppWorks,
    private readonly warnings: WriteWarnings,
  ) {}

  onModuleInit(): void {
    this.warnings.register({
      appliesTo: (write, { isRollback }) =>
        !isRollback && write.targetVersion === undefined && this.#findAffectedApps(write).length > 0,
      findInChange: async (writes) => this.#warnOncePerApp(writes),
    });
  }

  #warnOncePerApp(writes: readonly CheckedWrite[]): readonly Warning[] {
    const warnings = new Map<string, Warning>();
    for (const write of writes) {
      const { projectId } = write;
      for (const stopped of this.#findAffectedApps(write))
        warnings.set(
          JSON.stringify([projectId, stopped.app]),
          createWarning('restarts-stopped', { projectId }, describeStop(stopped)),
        );
    }
    return [...warnings.values()];
  }

  /** The owner of a shared config learns only of the consumers' stops that this config has caused. */
  #findAffectedApps({ projectId, key }: CheckedWrite): readonly StoppedApp[] {
    const consumerApps = findConsumers(this.consensus.state, projectId, [key]).flatMap((consumer) =>
      this.#findStoppedApps(consumer.projectId).flatMap((stopped) => {
        const changes = stopped.changes.filter((change) => change.key === key);
        return changes.length === 0 ? [] : { ...stopped, app: qualifyApp(consumer.name, stopped.app), changes };
      }),
    );
    return [...this.#findStoppedApps(projectId), ...consumerApps];
  }

  #findStoppedApps(projectId: string): readonly StoppedApp[] {
    return [...loadProjectTurns(this.consensus.state, projectId)].flatMap(([app, stored]) => {
      const appTurns = stored.round.outage ? withoutEndedOutage(stored, this.works.of({ projectId, app })) : stored;
      return findStop(app, appTurns) ?? [];
    });
  }
}
