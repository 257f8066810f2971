import { Injectable } from '@nestjs/common';
import type { ConfigName } from '../../common/config-name';
import { type DeletionPreviewDto, unusedPreview } from '../../common/http/deletion-preview';
import type { RequestContext } from '../../common/http/request-context';
import { reject, Rejected } from '../../common/problems/rejected';
import { findCopy } from '../../content/configs/copies/copy.rules';
import { unlinkConfig, type UnlinkConfig } from '../../content/shares/commands/unlink-config.command';
import { unshareConfig } from '../../content/shares/commands/unshare-config.command';
import { CopyKeeper } from '../../content/shares/copy-keeper';
import type { ShareName, ShareResult } from '../../content/shares/share.rules';
import type { UnlinkQuery, UnshareQuery } from '../../content/shares/shares.dto';
import { enforceIntentLimits, toCommandFields } from '../../content/write-gate/change-intent';
import { FollowedConfigs } from '../../safety/change-health/api/followed-configs';
import type { CommandDefinition } from '../../storage/consensus/command';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { DeletionPreviews } from './deletion-previews';

interface Deletion<Payload extends ConfigName> {
  readonly command: CommandDefinition<Payload, ShareResult>;
  readonly payload: Payload;
  /** The copy that the command would delete. */
  readonly copy: ConfigName | undefined;
}

/** Unshares and unlinks configs. Deleting a copy that running instances follow is a risk. */
@Injectable()
export class CopyDeletions {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly previews: DeletionPreviews,
    private readonly keeper: CopyKeeper,
    private readonly followed: FollowedConfigs,
  ) {}

  unshare(share: ShareName, query: UnshareQuery, context: RequestContext): Promise<DeletionPreviewDto | undefined> {
    const linked = findCopy(this.consensus.state, { projectId: share.consumerId, key: share.key });
    const copy = linked?.sourceProjectId === share.projectId ? linked : undefined;
    return this.#delete({ command: unshareConfig, payload: share, copy }, query, context);
  }

  unlink(link: ConfigName, query: UnlinkQuery, context: RequestContext): Promise<DeletionPreviewDto | undefined> {
    const { state } = this.consensus;
    enforceIntentLimits(this.consensus, query, [link.projectId], context);
    const payload = { ...link, emergency: toCommandFields(state, query, link).emergency };
    if (query.keep) return this.#keep(payload, query, context);
    return this.#delete({ command: unlinkConfig, payload, copy: findCopy(state, link) }, query, context);
  }

  /** Nothing is deleted, so there is no risk. */
  async #keep(
    link: UnlinkConfig,
    { dryRun }: UnlinkQuery,
    context: RequestContext,
  ): Promise<DeletionPreviewDto | undefined> {
    await (dryRun ? this.keeper.check(link, context) : this.keeper.keep(link, context));
    return dryRun ? unusedPreview(link.key) : undefined;
  }

  async #delete<Payload extends ConfigName>(
    { command, payload, copy }: Deletion<Payload>,
    query: UnshareQuery,
    context: RequestContext,
  ): Promise<DeletionPreviewDto | undefined> {
    if (query.dryRun) {
      const outcome = this.consensus.dryRun(command, payload, context);
      if (outcome.status === 'rejected') throw new Rejected(outcome.code, outcome.detail);
      return copy ? this.previews.previewCopy(copy) : unusedPreview(payload.key);
    }
    const isAccepted = query.confirm === true || query.accept?.includes('deletes-followed-config');
    // The command's own rejections take precedence, because accepting a risk would not overcome them.
    if (copy && !isAccepted && this.consensus.wouldApply(command, payload, context))
      await this.#requireUnfollowed(copy);
    await this.consensus.execute(command, payload, context);
    return undefined;
  }

  async #requireUnfollowed(copy: ConfigName): Promise<void> {
    const warnings = await this.followed.findInConfigs([copy]);
    const [risk] = warnings;
    if (!risk) return;
    const detail = `${risk.message} To delete it anyway, repeat the request with accept=${risk.code}.`;
    reject('config-in-use', { detail, warnings });
  }
}
