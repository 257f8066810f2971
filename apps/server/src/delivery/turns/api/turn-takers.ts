import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { groupBy } from '../../../common/group-by';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import type { AppRestartsDto } from '../../instances/app-restarts.dto';
import { InstancesService } from '../../instances/instances.service';
import { currentValuesOf, loadProjectTurns } from '../log/stored-turns.rules';
import { describeRestarts, selectTakingTurns } from '../rule/progress.rules';
import type { ListedInstance } from '../rule/progress.rules';
import { noTurns } from '../rule/turn.rules';
import { AppWorks } from './app-works';

export type TakersByApp = ReadonlyMap<string, readonly ListedInstance[]>;

const groupTakers = (instances: readonly ListedInstance[]): TakersByApp =>
  groupBy(selectTakingTurns(instances), ({ app }) => app);

/** Relates the instance list to the turns in the log. */
@Injectable()
export class TurnTakers implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly instances: InstancesService,
    private readonly works: AppWorks,
  ) {}

  onModuleInit(): void {
    this.instances.provideRestarts((projectId, instances, keys) => this.#describe(projectId, instances, keys));
  }

  /** Returns the connected instances that take turns. Those of an unreachable node are missing. */
  async survey(projectId: string): Promise<TakersByApp> {
    return groupTakers(await this.instances.listItems(projectId));
  }

  #describe(projectId: string, instances: readonly ListedInstance[], keys?: readonly string[]): AppRestartsDto[] {
    const takers = groupTakers(instances);
    const turns = loadProjectTurns(this.consensus.state, projectId);
    const current = currentValuesOf(this.consensus.state, projectId);
    const describe = (app: string): AppRestartsDto | undefined => {
      const conditions = { work: this.works.of({ projectId, app }), now: this.consensus.now, current };
      return describeRestarts(app, turns.get(app) ?? noTurns, takers.get(app) ?? [], conditions);
    };
    return [...new Set([...turns.keys(), ...takers.keys()])]
      .sort()
      .flatMap((app) => describe(app) ?? [])
      .filter((restarts) => keys?.some((key) => restarts.keys.includes(key)) ?? true);
  }
}
