import { Injectable } from '@nestjs/common';
import type { RequestContext } from '../../common/http/request-context';
import { configs } from '../../content/configs/tables/configs.table';
import { type ChangedSecretsLookup, findChangedSecrets } from '../../content/secrets/changed-secrets';
import { keptValueOf } from '../../content/secret-values/secret.rules';
import { secrets } from '../../content/secret-values/secrets.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import type { ChangeInput } from '../changesets/change-input';
import { linkedConfigsField, omitIfCopy } from '../changesets/linked-configs';
import type { LinkedConfigDto } from '../changesets/linked-configs.dto';
import { type LastGoodConfig, LastGoodValues, type LastGoodVersion } from './last-good-values';
import { type Proposal, ProposedChanges } from './proposed-changes';
import type { ChangedSecretDto, RestorationDto, RestoreDto } from './restorations.dto';

/**
 * Previews the restore of the last good values of a project's worse apps (`last-good-values.ts` defines both terms).
 * The preview also names what the restore cannot bring back: secrets, linked copies, and pruned or erased contents.
 */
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
    const linkedVersions = versions.filter((version) => this.lastGood.isLinked(version));
    const linkedConfigs = await this.#findChangedCopies(linkedVersions, context);
    const skippedKeys = ownVersions.filter(({ isRemoved }) => isRemoved).map(({ key }) => key);
    const available = ownVersions.filter(({ key, isRemoved }) => !isRemoved && key > after);

    const changedSecrets = new Map<string, LastGoodConfig>();
    const changes = this.#generateChanges(available, changedSecrets, context);
    const asOrdinaryWrite = await this.proposals.propose(changes, context);
    // A complete restore may skip required stages, so it has other errors than a plain write. If `recognize` accepts
    // the items as complete, preview them again with the `planned` fields that it adds.
    const planned = await this.lastGood.recognize(asOrdinaryWrite.items, { isRollback: true }, context);
    const isRecognized = planned.some((item) => item.planned);
    const proposal = isRecognized ? await this.proposals.propose(planned, context) : asOrdinaryWrite;
    const secretDetails = await this.#describeSecrets(changedSecrets, context);
    return {
      ...proposal,
      hasMore: asOrdinaryWrite.hasMore,
      isRollback: true,
      worseApps,
      ...(changedSecrets.size > 0 && { changedSecrets: secretDetails.map(({ name }) => name), secretDetails }),
      ...(skippedKeys.length > 0 && { skippedKeys }),
      ...linkedConfigsField(linkedConfigs),
    };
  }

  /**
   * Yields the restoring changes. Secrets are not restored, so this also fills `changedSecrets`: it maps
   * each secret that has changed since to the oldest last good config that uses the secret.
   */
  async *#generateChanges(
    versions: readonly LastGoodVersion[],
    changedSecrets: Map<string, LastGoodConfig>,
    context: RequestContext,
  ): AsyncGenerator<ChangeInput, void> {
    for await (const { config, secretNames } of this.#compare(versions, context)) {
      for (const name of secretNames)
        if (config.index < (changedSecrets.get(name)?.index ?? Infinity)) changedSecrets.set(name, config);
      if (config.change) yield config.change;
    }
  }

  /** Yields each last good config with those of its secrets that have changed since. A copy uses its owner's secrets. */
  async *#compare(
    versions: readonly LastGoodVersion[],
    { deadline }: RequestContext,
  ): AsyncGenerator<{ readonly config: LastGoodConfig; readonly secretNames: readonly string[] }, void> {
    const lookups = new Map<string, ChangedSecretsLookup>();
    for await (const config of this.lastGood.compare(versions)) {
      const range = { projectId: config.sourceProjectId ?? config.projectId, after: config.index };
      const id = `${range.projectId} ${range.after}`;
      const changedSecretsIn =
        lookups.get(id) ?? (await findChangedSecrets(this.consensus, this.history, range, deadline));
      lookups.set(id, changedSecretsIn);
      yield { config, secretNames: changedSecretsIn(config.content) };
    }
  }

  /**
   * Tells for each secret whether an undo would restore its last good value. An undo reverses only the latest rotation,
   * so the secret must have changed only once, and its previous value must still be kept.
   */
  async #describeSecrets(
    changedSecrets: ReadonlyMap<string, LastGoodConfig>,
    { deadline }: RequestContext,
  ): Promise<readonly ChangedSecretDto[]> {
    const { state, now } = this.consensus;
    const details: ChangedSecretDto[] = [];
    for (const [name, { projectId, index, content }] of changedSecrets) {
      const { modIndex = 0, version = 0 } = state.of(secrets).get(projectId, name) ?? {};
      const beforeLatest = { projectId, after: index, upTo: modIndex - 1 };
      const changedEarlierIn = await findChangedSecrets(this.consensus, this.history, beforeLatest, deadline);
      const isKept = keptValueOf(state, { projectId, name }, now)?.version === version - 1;
      if (changedEarlierIn(content).includes(name)) details.push({ name, lastGoodValue: 'older' });
      else details.push({ name, lastGoodValue: isKept ? 'previous' : 'not-kept' });
    }
    return details.sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  /** Leaves out the copies that have their last good values, for example because the owner has restored them. */
  async #findChangedCopies(
    versions: readonly LastGoodVersion[],
    context: RequestContext,
  ): Promise<readonly LinkedConfigDto[]> {
    const available = versions.filter(({ isRemoved }) => !isRemoved);
    const unchangedKeys = new Set<string>();
    for await (const { config, secretNames } of this.#compare(available, context)) {
      const current = this.consensus.state.of(configs).get(config.projectId, config.key);
      if (config.content === (current?.content ?? null) && secretNames.length === 0) unchangedKeys.add(config.key);
    }
    return versions.filter(({ key }) => !unchangedKeys.has(key)).flatMap((past) => this.#describeCopy(past) ?? []);
  }

  #describeCopy(past: LastGoodVersion): LinkedConfigDto | undefined {
    const { state } = this.consensus;
    return omitIfCopy(state, state.of(configs).get(past.projectId, past.key)) ?? omitIfCopy(state, past, 'past');
  }
}
