import { Injectable, type OnModuleInit } from '@nestjs/common';
import { createWarning, maxWarningsPerCode, type Warning } from '@config-guardian/values';
import type { ConfigName } from '../../../common/config-name';
import { groupBy } from '../../../common/group-by';
import { describeProject } from '../../../content/configs/copies/copy.rules';
import type { WarningScope } from '../../../content/write-gate/warning-source';
import { termsOf, WriteWarnings } from '../../../content/write-gate/write-warnings';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { InstancesService } from '../../instances/instances.service';
import type { Audience } from '../../instances/receivers.rules';
import { ReadSurvey } from '../observation/read-survey';
import { fitIntoReport } from '../observation/window-offers';
import {
  findReceiversOf,
  findUndecidedKeys,
  judgeConfigDeletion,
  judgeProjectDeletion,
  noReads,
  type Reads,
} from './followed-configs.rules';

/** More processes are not asked, because each of them would send several reports. */
const maxAskedProcesses = 1_000;
/** Clients poll an open change request, and each response has its risks. */
const maxReviewedReportAgeMs = 60_000;

interface SurveyOptions {
  /** Lets earlier reports of the instances count. */
  readonly maxAgeMs?: number;
  /** Nothing may delay a recovery, so its instances are not asked what they have read. */
  readonly isRecovery?: boolean | undefined;
}

/** Finds the risk `deletes-followed-config`, on all nodes. */
@Injectable()
export class FollowedConfigs implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly instances: InstancesService,
    private readonly reads: ReadSurvey,
    private readonly warnings: WriteWarnings,
  ) {}

  onModuleInit(): void {
    this.warnings.register({
      riskSubject: 'instances that follow it',
      appliesTo: ({ before, after }) => before !== null && after === null,
      findInChange: (deletions, scope) => this.#findInChange(deletions, scope),
      // The check is slow only while a node or an instance does not respond, which proves nothing about their use.
      describeFailure: (deletion) =>
        createWarning(
          'deletes-followed-config',
          deletion,
          `This deletes ${deletion.key}. It may be followed, because not every node or instance responded in time.`,
        ),
    });
  }

  async findInConfigs(deletions: readonly ConfigName[], options: SurveyOptions = {}): Promise<readonly Warning[]> {
    const byProject = groupBy(deletions, ({ projectId }) => projectId);
    const warnings = await Promise.all(
      Array.from(byProject, ([projectId, configs]) => this.#findInProject(projectId, configs, options)),
    );
    return warnings.flat();
  }

  async findInProjects(projectIds: readonly string[]): Promise<readonly Warning[]> {
    const judge = async (projectId: string): Promise<Warning | undefined> => {
      const name = describeProject(this.consensus.state, projectId);
      return judgeProjectDeletion(projectId, name, await this.instances.findAudience(projectId));
    };
    const warnings = await Promise.all(projectIds.map(judge));
    return warnings.filter((warning) => warning !== undefined);
  }

  async #findInChange(deletions: readonly ConfigName[], scope: WarningScope): Promise<readonly Warning[]> {
    const { warningReport } = scope.context;
    const isDryRun = scope.includesHints;
    const { isRecovery } = termsOf(scope);
    // Only a route that writes has a report.
    if (!warningReport) return this.findInConfigs(deletions, { isRecovery, maxAgeMs: maxReviewedReportAgeMs });
    // A write that accepts the risk does not wait for nodes and instances.
    if (!isDryRun && warningReport.accepts('deletes-followed-config')) return [];
    return this.findInConfigs(deletions, { isRecovery });
  }

  async #findInProject(
    projectId: string,
    configs: readonly ConfigName[],
    { maxAgeMs = 0, isRecovery }: SurveyOptions,
  ): Promise<Warning[]> {
    const location = describeProject(this.consensus.state, projectId);
    const audience = await this.instances.findAudience(projectId);
    const keys = configs.map(({ key }) => key);
    const reads = isRecovery ? noReads : await this.#askForReads(projectId, audience, keys, maxAgeMs);
    return configs
      .values()
      .map((config) => judgeConfigDeletion(config, location, audience, reads))
      .filter((warning) => warning !== undefined)
      .take(maxWarningsPerCode)
      .toArray();
  }

  async #askForReads(projectId: string, audience: Audience, keys: readonly string[], maxAgeMs: number): Promise<Reads> {
    const askedKeys = fitIntoReport(findUndecidedKeys(audience, keys));
    const processes = findReceiversOf(audience, askedKeys).map(({ app, instance, client }) => ({
      app,
      instance,
      client,
    }));
    if (processes.length > maxAskedProcesses) return noReads;
    return { askedKeys, byProcess: await this.reads.survey({ projectId, processes, keys: askedKeys, maxAgeMs }) };
  }
}
