import { Injectable } from '@nestjs/common';
import { formatCount } from '@config-guardian/values';
import type { ConfigName } from '../../common/config-name';
import { unusedPreview } from '../../common/http/deletion-preview';
import type { DeletionPreviewDto } from '../../common/http/deletion-preview';
import type { RequestContext } from '../../common/http/request-context';
import { reject, Rejected } from '../../common/problems/rejected';
import { describeProject, findCopy } from '../../content/configs/copies/copy.rules';
import { unlinkConfig } from '../../content/shares/commands/unlink-config.command';
import type { UnlinkConfig } from '../../content/shares/commands/unlink-config.command';
import { unshareConfig } from '../../content/shares/commands/unshare-config.command';
import { CopyKeeper } from '../../content/shares/copy-keeper';
import type { ShareName, ShareResult } from '../../content/shares/share.rules';
import type { UnlinkQuery, UnshareQuery } from '../../content/shares/shares.dto';
import { enforceIntentLimits, toCommandFields } from '../../content/write-gate/change-intent';
import type { CommandDefinition } from '../../storage/consensus/command';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { DeletionPreviews } from './deletion-previews';

interface Deletion<Payload extends ConfigName> {
  readonly command: CommandDefinition<Payload, ShareResult>;
  readonly payload: Payload;
  /** The copy that the command would delete. */
  readonly copy: ConfigName | undefined;
}

/** Unshares and unlinks configs. Deleting a copy that running instances use needs a confirmation. */
@Injectable()
export class CopyDeletions {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly previews: DeletionPreviews,
    private readonly keeper: CopyKeeper,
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

  /** Nothing is deleted, so no confirmation is needed. */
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
    { dryRun, confirm }: UnshareQuery,
    context: RequestContext,
  ): Promise<DeletionPreviewDto | undefined> {
    const outcome = this.consensus.dryRun(command, payload, context);
    if (dryRun) {
      if (outcome.status === 'rejected') throw new Rejected(outcome.code, outcome.detail);
      return copy ? this.previews.previewCopy(copy) : unusedPreview(payload.key);
    }
    // The command's own rejections take precedence, because a confirmation would not overcome them.
    const needsConfirmation = !confirm && outcome.status === 'applied' && !this.consensus.findRepeated(context);
    if (copy && needsConfirmation) await this.#requireUnused(copy);
    await this.consensus.execute(command, payload, context);
    return undefined;
  }

  async #requireUnused(copy: ConfigName): Promise<void> {
    const { instances, unreachableNodes } = await this.previews.previewCopy(copy);
    if (instances === 0 && !unreachableNodes) return;
    const location = `${copy.key} in ${describeProject(this.consensus.state, copy.projectId)}`;
    const cause =
      instances > 0
        ? `${location} is delivered to ${formatCount(instances, 'running instance')}.`
        : `${location} may be in use, because not every node could report its instances.`;
    reject('config-in-use', `${cause} To delete it anyway, repeat the request with confirm=true.`);
  }
}
