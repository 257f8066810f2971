import { Injectable, type OnModuleInit } from '@nestjs/common';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { type LeaderTask, LeaderTasks } from '../../storage/consensus/leader-tasks';
import { keptValueOf } from '../secret-values/secret.rules';
import { keptSecrets } from '../secret-values/secrets.table';
import { purgeKeptSecret } from './commands/purge-kept-secret.command';

const maxPurgesPerRound = 20;

@Injectable()
export class KeptSecretPurge implements LeaderTask, OnModuleInit {
  readonly name = 'purge obsolete values of secrets';

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
  }

  async perform(): Promise<void> {
    const { state, now } = this.consensus;
    const obsolete = [...state.withDeleted(keptSecrets).all()].filter((kept) => !keptValueOf(state, kept, now));
    for (const { projectId, name } of obsolete.slice(0, maxPurgesPerRound))
      await this.consensus.executeAsSystem(purgeKeptSecret, { projectId, name });
  }
}
