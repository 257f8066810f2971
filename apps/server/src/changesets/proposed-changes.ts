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

/** Changes that nobody has made yet. */
export interface Proposal {
  /** As a changeset or a request takes them. */
  readonly items: readonly WantedChange[];
  /** What each of them would change, or why it cannot be done. */
  readonly preview: readonly DryRunItem[];
  readonly hasMore: boolean;
}

/** Writes nothing: tells what could be changed, as items that the caller can send back. */
@Injectable()
export class ProposedChanges {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly writer: ChangesetWriter,
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'maxResponseBytes'>,
  ) {}

  /** As many as one changeset takes and one answer holds, but at least one. */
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
