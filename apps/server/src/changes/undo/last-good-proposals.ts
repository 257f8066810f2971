import { Injectable } from '@nestjs/common';
import type { RequestContext } from '../../common/http/request-context';
import { configs } from '../../content/configs/tables/configs.table';
import { findChangedSecrets } from '../../content/secrets/changed-secrets';
import type { ChangedSecretsLookup } from '../../content/secrets/changed-secrets';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import type { ChangeInput } from '../changesets/change-input';
import { linkedConfigsField, omitIfCopy } from '../changesets/linked-configs';
import type { LinkedConfigDto } from '../changesets/linked-configs.dto';
import { LastGoodValues } from './last-good-values';
import type { LastGoodVersion } from './last-good-values';
import { ProposedChanges } from './proposed-changes';
import type { Proposal } from './proposed-changes';
import type { RestorationDto, RestoreDto } from './restorations.dto';

/** Previews the restore of the last good values of a project's worse apps. */
@Injectable()
export class LastGoodProposals {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly lastGood: LastGoodValues,
    private readonly proposals: ProposedChanges,
  ) {}

  async propose(
    projectId: string,
    { after = '' }: Pick<RestoreDto, 'after'>,
    context: RequestContext,
  ): Promise<Proposal & Omit<RestorationDto, keyof Proposal>> {
    const { worseApps, versions } = await this.lastGood.find(projectId, context);
    const ownVersions = versions.filter((version) => !this.lastGood.isLinked(version));
    const linkedConfigs = versions.flatMap((version) => this.#describeCopy(version) ?? []);
    const skippedKeys = ownVersions.filter(({ isRemoved }) => isRemoved).map(({ key }) => key);
    const available = ownVersions.filter(({ key, isRemoved }) => !isRemoved && key > after);

    const changedSecrets = new Set<string>();
    const changes = this.#generateChanges(available, changedSecrets, context);
    const asOrdinaryWrite = await this.proposals.propose(changes, context);
    // The preview must show the errors of the write itself, which is recognized only if it is complete.
    const planned = await this.lastGood.recognize(asOrdinaryWrite.items, { isRollback: true }, context);
    const isRecognized = planned.some((item) => item.planned);
    const proposal = isRecognized ? await this.proposals.propose(planned, context) : asOrdinaryWrite;
    return {
      ...proposal,
      hasMore: asOrdinaryWrite.hasMore,
      isRollback: true,
      worseApps,
      ...(changedSecrets.size > 0 && { changedSecrets: [...changedSecrets].sort() }),
      ...(skippedKeys.length > 0 && { skippedKeys }),
      ...linkedConfigsField(linkedConfigs),
    };
  }

  /** Secrets are not restored, so this also collects those that the last good contents use and that have changed. */
  async *#generateChanges(
    versions: readonly LastGoodVersion[],
    changedSecrets: Set<string>,
    { deadline }: RequestContext,
  ): AsyncGenerator<ChangeInput, void> {
    const lookupsByIndex = new Map<number, ChangedSecretsLookup>();
    for await (const { projectId, index, content, change } of this.lastGood.compare(versions)) {
      const changedSecretsIn =
        lookupsByIndex.get(index) ??
        (await findChangedSecrets(this.consensus, this.history, { projectId, after: index }, deadline));
      lookupsByIndex.set(index, changedSecretsIn);
      for (const name of changedSecretsIn(content)) changedSecrets.add(name);
      if (change) yield change;
    }
  }

  #describeCopy(past: LastGoodVersion): LinkedConfigDto | undefined {
    const { state } = this.consensus;
    return omitIfCopy(state, state.of(configs).get(past.projectId, past.key)) ?? omitIfCopy(state, past, 'past');
  }
}
