import { Injectable, type OnModuleInit } from '@nestjs/common';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { type LeaderTask, LeaderTasks } from '../../storage/consensus/leader-tasks';
import type { RefreshFamilyEntity } from '../users/refresh-family.entity';
import { refreshFamilies } from '../users/refresh-families.table';
import { purgeExpiredSessions } from './commands/purge-expired-sessions.command';
import { TableWalk } from '../../storage/consensus/state/table-walk';

/**
 * At two batches per second, scanning 100,000 sessions takes under two minutes. Expired sessions are rejected in the
 * meantime anyway.
 */
const batchSize = 500;

/** Deletes expired sessions in batches. Runs on the leader. */
@Injectable()
export class ExpiredSessionPurge implements LeaderTask, OnModuleInit {
  readonly name = 'purge expired sessions';
  readonly #walk = new TableWalk<RefreshFamilyEntity>(batchSize, ({ id }) => id);

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
  }

  async perform(): Promise<void> {
    const now = new Date(this.consensus.now).toISOString();
    const familyIds = this.#walk
      .next(this.consensus.state.of(refreshFamilies))
      .filter(({ expiresAt }) => expiresAt <= now)
      .map(({ id }) => id);
    if (familyIds.length > 0) await this.consensus.executeAsSystem(purgeExpiredSessions, { familyIds });
  }
}
