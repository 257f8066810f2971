import { Inject, Injectable } from '@nestjs/common';
import { jsonText } from '@config-guardian/values';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { ConsensusService } from '../consensus/consensus.service';
import { ResponseBudget } from '../common/http/response-budget';
import { limits } from './changeset-size';
import { ChangesetWriter } from './changeset-writer';
import { applyChangeset } from './commands/apply-changeset.command';
import type { DryRunItem } from './dry-run-item';
import type { WantedChange } from './wanted-change';

/** A set of changes that has not been applied. */
export interface Proposal {
  /** In the format that changesets and change requests accept. */
  readonly items: readonly WantedChange[];
  /** The diff or errors of each item. */
  readonly preview: readonly DryRunItem[];
  readonly hasMore: boolean;
}

/** Previews changes without applying them, and returns them as items that the caller can submit. */
@Injectable()
export class ProposedChanges {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly writer: ChangesetWriter,
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'maxResponseBytes'>,
  ) {}

  /** Returns as many items as fit in one changeset and one response, but at least one. */
  async of(changes: AsyncIterable<WantedChange>, context: RequestContext): Promise<Proposal> {
    this.consensus.requireUnderstood(applyChangeset);
    const { maxResponseBytes } = this.environment;
    const items: WantedChange[] = [];
    const preview: DryRunItem[] = [];
    let [logBytes, answerBytes] = [0, 0];
    for await (const item of changes) {
      if (context.deadline.isOver) reject('timeout');
      if (items.length === limits.items) return { items, preview, hasMore: true };
      const budget = new ResponseBudget(Math.max(0, maxResponseBytes - answerBytes));
      budget.spend(item);
      const one = await this.writer.dryRunOne(item, `/items/${items.length}`, budget, context);
      logBytes += one.bytes;
      answerBytes += Buffer.byteLength(jsonText([item, one.item]));
      const isFull = logBytes > limits.bytes || answerBytes > maxResponseBytes;
      if (isFull && items.length > 0) return { items, preview, hasMore: true };
      items.push(item);
      preview.push(one.item);
    }
    return { items, preview, hasMore: false };
  }
}
