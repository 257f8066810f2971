import { Inject, Injectable } from '@nestjs/common';
import { hash, timingSafeEqual } from 'node:crypto';
import { actorName } from '../../access/roles/actor-name.rules';
import type { ConfigName } from '../../common/config-name';
import { decodeCursor, type Page, toPage } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import { encodeKey } from '../../storage/consensus/state/table-definition';
import { validateAndPropose } from '../../storage/consensus/validate-and-propose';
import { requireConfig } from '../configs/config.rules';
import { copyOfShare, isCopy, labelProject } from '../configs/copies/copy.rules';
import type { ConfigShareEntity } from '../configs/tables/config-share.entity';
import type { ConfigEntity } from '../configs/tables/config.entity';
import { configs, configShares } from '../configs/tables/configs.table';
import { SecretValues } from '../secret-values/secret-values';
import { changeRequestsOf } from '../write-gate/change-request.rules';
import { rolloutOfConfig } from '../write-gate/rollout.rules';
import { expiryOf } from '../write-gate/temporary-values.rules';
import { linkConfig, type LinkConfig } from './commands/link-config.command';
import { shareConfig } from './commands/share-config.command';
import { needsRenewal } from './link-protection.rules';
import { labelDeletedProject, nameEditingTeams, requireShare, type ShareName } from './share.rules';
import type { LinkDto, ShareDto, ShareMetadataDto, SharesQuery } from './shares.dto';

const itemsOfKeySql = 'SELECT index FROM request_items WHERE index = ANY ($1) AND project_id = $2 AND key = $3';

/** Lists and creates shares and links. Their deletions are in `lifecycle/deletions/`, because they ask for instances. */
@Injectable()
export class SharesService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly secrets: SecretValues,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  listShares(projectId: string, { key, limit, cursor }: SharesQuery, context: RequestContext): Page<ShareDto> {
    const shares = this.consensus.state.withDeleted(configShares);
    const after = cursor === undefined ? undefined : encodeKey([projectId, ...decodeCursor(cursor, 2)]);
    return toPage(
      key === undefined
        ? shares.list('byProject', [projectId], { after })
        : shares.list('byConfig', [projectId, key], { after }),
      { limit, maxBytes: this.settings.maxResponseBytes },
      (share) => this.#toShareDto(share, context),
      (share) => [share.key, share.consumerId],
    );
  }

  listLinks(consumerId: string, { key, limit, cursor }: SharesQuery, context: RequestContext): Page<LinkDto> {
    const after = cursor === undefined ? undefined : encodeKey([...decodeCursor(cursor, 2), consumerId]);
    const shares = [...this.consensus.state.of(configShares).list('byConsumer', [consumerId], { after })];
    return toPage(
      shares.filter((share) => key === undefined || share.key === key),
      { limit, maxBytes: this.settings.maxResponseBytes },
      (share) => this.#toLinkDto(share, context),
      (share) => [share.projectId, share.key],
    );
  }

  async share(name: ShareName, context: RequestContext): Promise<ShareDto> {
    await this.consensus.execute(shareConfig, name, context);
    return this.#toShareDto(requireShare(this.consensus.state, name), context);
  }

  async link({ projectId, key }: ConfigName, sourceProjectId: string, context: RequestContext): Promise<LinkDto> {
    const name = { projectId: sourceProjectId, key, consumerId: projectId };
    await this.#requireNoPendingRequest({ projectId, key }, context);
    const prepare = async (): Promise<LinkConfig> => ({
      projectId,
      key,
      sourceProjectId,
      isSameValue: this.#isSameValue(name),
      checkedIndex: this.consensus.appliedIndex,
    });
    await validateAndPropose(this.consensus, linkConfig, prepare, context);
    return this.#toLinkDto(requireShare(this.consensus.state, name), context);
  }

  /** A link would make such a change request fail. Its items are in PostgreSQL, which `apply` cannot read. */
  async #requireNoPendingRequest({ projectId, key }: ConfigName, { deadline }: RequestContext): Promise<void> {
    const { state, appliedIndex } = this.consensus;
    // The command itself handles an existing copy and a rollout.
    if (isCopy(state.of(configs).get(projectId, key)) || rolloutOfConfig(state, projectId, key)) return;
    const pending = [...changeRequestsOf(state, projectId)].filter((request) => request.state === 'open');
    if (pending.length === 0) return;
    const parameters = [pending.map(({ contentIndex }) => contentIndex), projectId, key];
    const items = await this.history.at(appliedIndex, deadline, (transaction) =>
      transaction.query<{ index: string }[]>(itemsOfKeySql, parameters),
    );
    const request = pending.find(({ contentIndex }) => items.some(({ index }) => Number(index) === contentIndex));
    if (request)
      reject('link-conflict', `${key} has the open change request ${request.id}. Publish or withdraw that first.`);
  }

  /** Compares the bytes that services get from the source and from the consumer's own config. */
  #isSameValue({ projectId, key, consumerId }: ShareName): boolean {
    const { state } = this.consensus;
    const source = state.of(configs).get(projectId, key);
    const current = state.of(configs).get(consumerId, key);
    if (!source || !current || isCopy(current) || !state.of(configShares).get(projectId, key, consumerId)) return false;
    const digestOf = (config: ConfigEntity): Buffer => hash('sha256', this.secrets.resolve(config).content, 'buffer');
    return timingSafeEqual(digestOf(source), digestOf(current));
  }

  #toShareDto(share: ConfigShareEntity, context: RequestContext): ShareDto {
    const consumer = labelProject(this.consensus.state, share.consumerId);
    const isConsumerDeleted = consumer.projectName === null;
    const deletedConsumer = labelDeletedProject(this.consensus.state, share.consumerId);
    return { ...this.#toMetadata(share, share.projectId, context), consumer, isConsumerDeleted, deletedConsumer };
  }

  #toLinkDto(share: ConfigShareEntity, context: RequestContext): LinkDto {
    const { state } = this.consensus;
    const { version } = requireConfig(state, share.projectId, share.key);
    const source = { ...labelProject(state, share.projectId), version };
    const ownerTeams = nameEditingTeams(state, share.projectId);
    const metadata = this.#toMetadata(share, share.consumerId, context);
    const { until } = expiryOf(state, share);
    return {
      ...metadata,
      source,
      ...(ownerTeams.length > 0 && { ownerTeams }),
      ...(metadata.isLinked && until !== undefined && { until }),
    };
  }

  #toMetadata(share: ConfigShareEntity, viewedProjectId: string, context: RequestContext): ShareMetadataDto {
    const { state } = this.consensus;
    const { key, createdAt, createdBy } = share;
    const createdByName = actorName(state, context, createdBy, [viewedProjectId]);
    const isLinked = copyOfShare(state, share) !== undefined;
    const renewal = !isLinked && needsRenewal(state, share) && { needsRenewal: true };
    return { key, isLinked, ...renewal, createdAt, createdBy, createdByName };
  }
}
