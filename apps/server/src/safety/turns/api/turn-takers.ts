import { Injectable, type OnModuleInit } from '@nestjs/common';
import { groupBy } from '../../../common/group-by';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import type { AppRestartsDto, ExpectedRestartDto } from '../../instances/app-restarts.dto';
import type { ListedInstance } from '../../instances/connections.rules';
import type { InstanceDto } from '../../instances/instances.dto';
import { InstancesService } from '../../instances/instances.service';
import { currentValuesOf, loadProjectTurns } from '../log/stored-turns.rules';
import type { Survey } from '../rule/availability.rules';
import { describeExpectedRestart } from '../rule/expected-restart.rules';
import { describeRestarts, selectTakingTurns } from '../rule/progress.rules';
import { noTurns } from '../rule/turn.rules';
import { AppWorks } from './app-works';

const groupTakers = <Listed extends ListedInstance>(
  instances: readonly Listed[],
): ReadonlyMap<string, readonly Listed[]> => groupBy(selectTakingTurns(instances), ({ app }) => app);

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
    this.instances.provideExpectedRestarts((projectId, instances) => this.#describeExpected(projectId, instances));
  }

  /** Asks all nodes for the project's instances, and returns a function that selects those of an app. */
  async survey(projectId: string): Promise<(app: string) => Survey> {
    const { items, isComplete } = await this.instances.survey(projectId);
    const takers = groupTakers(items);
    return (app) => ({ connected: takers.get(app) ?? [], isComplete });
  }

  #describeExpected(projectId: string, instances: readonly InstanceDto[]): readonly ExpectedRestartDto[] {
    const turns = loadProjectTurns(this.consensus.state, projectId);
    return Array.from(groupTakers(instances), ([app, takers]) =>
      describeExpectedRestart(app, takers, (turns.get(app) ?? noTurns).round),
    );
  }

  #describe(projectId: string, instances: readonly ListedInstance[], keys?: readonly string[]): AppRestartsDto[] {
    const takers = groupTakers(instances);
    const turns = loadProjectTurns(this.consensus.state, projectId);
    const current = currentValuesOf(this.consensus.state, projectId);
    const describe = (app: string): AppRestartsDto | undefined => {
      const conditions = { work: this.works.of({ projectId, app }), now: this.consensus.now, current };
      return describeRestarts(app, turns.get(app) ?? noTurns, takers.get(app) ?? [], conditions);
    };
    // An instance that has failed lacks every config that its app reads.
    const concerns = ({ app, keys: restartKeys, blockers = [] }: AppRestartsDto, key: string): boolean =>
      restartKeys.includes(key) || (takers.has(app) && blockers.some(({ reason }) => reason === 'failed'));
    return [...new Set([...turns.keys(), ...takers.keys()])]
      .sort()
      .flatMap((app) => describe(app) ?? [])
      .filter((restarts) => keys?.some((key) => concerns(restarts, key)) ?? true);
  }
}
