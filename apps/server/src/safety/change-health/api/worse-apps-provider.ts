import { Injectable, type OnModuleInit } from '@nestjs/common';
import { LastGoodValues, type WorseApps } from '../../../changes/undo/last-good-values';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { type Consumer, findConsumers, qualifyApp } from '../../instances/consumers.rules';
import { LoggedWindows } from '../log/logged-windows';
import { findSuspectKeys } from '../rule/last-good.rules';
import { findRestorableApps, findRestoreIndexes } from '../rule/restore.rules';

/** Reports to the restore of the last good values which apps are worse, from the logged windows alone. */
@Injectable()
export class WorseAppsProvider implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly windows: LoggedWindows,
    private readonly lastGood: LastGoodValues,
  ) {}

  onModuleInit(): void {
    this.lastGood.provideWorseApps((projectId) => {
      const consumers = findConsumers(this.consensus.state, projectId);
      const found = [this.#findIn(projectId), ...consumers.map((each) => this.#findIn(each.projectId, each))];
      return { names: found.flatMap(({ names }) => names), indexes: found.flatMap(({ indexes }) => indexes) };
    });
  }

  /** In a consumer, only the configs that it links from the owner count. */
  #findIn(readerId: string, consumer?: Consumer): WorseApps {
    const window = this.windows.openIn(readerId);
    if (!window) return { names: [], indexes: [] };
    const counts = (key: string): boolean => consumer?.keys.includes(key) ?? true;
    const apps = findRestorableApps(window).filter((app) => findSuspectKeys(window, app).some(counts));
    const indexes = Array.from(findRestoreIndexes(window, apps), ([key, index]) => ({ key, index, readerId }));
    return {
      names: apps.map((app) => qualifyApp(consumer?.name, app)),
      indexes: indexes.filter(({ key }) => counts(key)),
    };
  }
}
