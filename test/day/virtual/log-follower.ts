import { ConfigRevisionEntity } from '../../../apps/server/src/content/configs/tables/config-revision.entity';
import { RolloutEventEntity } from '../../../apps/server/src/content/pending-changes/rollout.entity';
import { HealthEventEntity } from '../../../apps/server/src/safety/change-health/log/health.entity';
import type { AppRestartsDto } from '../../../apps/server/src/safety/instances/app-restarts.dto';
import { RestartStopEntity } from '../../../apps/server/src/safety/turns/log/turn.entity';
import type { AppliedEntry } from '../../../apps/server/src/storage/consensus/state-machine';
import type { Announcement, ConfigValue, Publication } from '../world';
import type { StatementReader } from './statement-reader';

const announcedRolloutSteps: readonly string[] = ['started', 'halted', 'finished'];

const toRestartsEvent = ({ summary }: RestartStopEntity): string =>
  (JSON.parse(summary) as AppRestartsDto).state === 'stopped' ? 'restarts.stopped' : 'restarts.blocked';

/** Finds the publications in the log, and the rows from which webhooks get their events. */
export class LogFollower {
  readonly publications: Publication[] = [];
  readonly announcements: Announcement[] = [];
  readonly #published = new Map<string, ConfigValue>();

  constructor(private readonly statements: StatementReader) {}

  /** `at` is in the day's time. */
  record({ index, changes }: AppliedEntry, at: number): void {
    const rowsOf = <Row>(entity: new () => Row): readonly Row[] =>
      changes.flatMap(({ table, after }) => (table.entity === entity ? (after as Row) : []));
    const rolloutEvents = rowsOf(RolloutEventEntity).filter(({ type }) => announcedRolloutSteps.includes(type));
    const types = [
      ...rolloutEvents.map(({ type }) => `rollout.${type}`),
      ...rowsOf(HealthEventEntity).map(({ type }) => `health.${type}`),
      ...rowsOf(RestartStopEntity).map(toRestartsEvent),
    ];
    for (const type of types) this.announcements.push({ at, type });
    for (const { type, requestId } of rolloutEvents) if (type === 'started') this.statements.addRollout(requestId);

    const revisions = rowsOf(ConfigRevisionEntity);
    if (!revisions[0]) return;
    for (const { key, content } of revisions) this.#published.set(key, JSON.parse(content ?? '{}') as ConfigValue);
    const edits = [...this.#published.values()].flatMap((value) => Object.keys(value));
    const rollout = rolloutEvents.find(({ type }) => type === 'finished')?.requestId;
    this.publications.push({ at, index, edits, ...(rollout !== undefined && { rollout }) });
    this.statements.addChange({ index, createdAt: revisions[0].createdAt, visibleItems: revisions });
  }
}
