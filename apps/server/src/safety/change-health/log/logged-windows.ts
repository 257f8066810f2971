import { Injectable, Inject } from '@nestjs/common';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { formerClusters } from '../../../storage/consensus/succession/former-clusters.table';
import { closeWindow, type HealthWindow } from '../rule/window.rules';
import type { HealthWindowEntity } from './health.entity';
import { healthWindows } from './health.table';
import { windowOf } from './stored-window.rules';

/** Reads the windows in the replicated state. */
@Injectable()
export class LoggedWindows {
  constructor(
    private readonly consensus: ConsensusService,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'changeHealth'>,
  ) {}

  get isEnabled(): boolean {
    return this.settings.changeHealth;
  }

  /** Returns the window that is not yet in the history. An interrupted one is closed, even before the leader logs that. */
  currentIn(projectId: string): HealthWindow | undefined {
    const row = this.consensus.state.of(healthWindows).get(projectId);
    if (row?.state !== 'open') return undefined;
    return this.#isInterrupted(row) ? closeWindow(windowOf(row), this.consensus.now) : windowOf(row);
  }

  openIn(projectId: string): HealthWindow | undefined {
    const window = this.currentIn(projectId);
    return window?.closedAt === null ? window : undefined;
  }

  /** A restore, a recovery or a database failover may have lost changes and verdicts. */
  #isInterrupted({ modIndex }: HealthWindowEntity): boolean {
    const { state, lastLostIndex } = this.consensus;
    const isInherited = [...state.of(formerClusters).all()].some(({ nextIndex }) => modIndex < nextIndex);
    return isInherited || modIndex < lastLostIndex || !this.isEnabled;
  }
}
