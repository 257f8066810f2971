import { Inject, Injectable } from '@nestjs/common';
import { jsonText } from '@config-guardian/values';
import type { RequestContext } from '../../common/http/request-context';
import { ResponseBudget } from '../../common/http/pagination/response-budget';
import { reject } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import type { ChangeInput } from '../changesets/change-input';
import { changesetLimits } from '../changesets/changeset-size';
import { ChangesetWriter } from '../changesets/changeset-writer';
import type { DryRunItem, SizedDryRunItem } from '../changesets/dry-run-item';
import { PartialUndos } from './partial-undos';
import type { ChangeInputs } from '../changesets/series-batches';

/** A set of changes that has not been applied. */
export interface Proposal {
  /** In the format that changesets and change requests accept. */
  readonly items: readonly ChangeInput[];
  /** The diff or errors of each item. */
  readonly preview: readonly DryRunItem[];
  readonly hasMore: boolean;
}

interface Batch extends Omit<Proposal, 'preview'> {
  readonly results: readonly SizedDryRunItem[];
}

/** Previews changes without applying them, and returns them as items that the caller can submit. */
@Injectable()
export class ProposedChanges {
  constructor(
    private readonly writer: ChangesetWriter,
    private readonly partialUndos: PartialUndos,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  /** Returns as many items as fit in one changeset and one response, but at least one. */
  async propose(changes: ChangeInputs, context: RequestContext): Promise<Proposal> {
    const { items, results, hasMore } = await this.#takeBatch(changes, context);
    const preview = await this.writer.addWarnings(results, context);
    if (hasMore) return { items, preview, hasMore };
    // Only the last page warns about partly undone changesets, and it considers only its own items.
    return { items, preview: await this.partialUndos.addWarnings(preview, context), hasMore };
  }

  async #takeBatch(changes: ChangeInputs, context: RequestContext): Promise<Batch> {
    const { maxResponseBytes } = this.settings;
    const items: ChangeInput[] = [];
    const results: SizedDryRunItem[] = [];
    let [logBytes, responseBytes] = [0, 0];
    for await (const change of changes) {
      // `planned` is internal to the server, which rejects submitted items that have it.
      const { planned: _planned, ...item } = change;
      if (context.deadline.isExpired) reject('timeout');
      if (items.length === changesetLimits.items) return { items, results, hasMore: true };
      const budget = new ResponseBudget(Math.max(0, maxResponseBytes - responseBytes));
      budget.spend(item);
      const result = await this.writer.dryRunOne(change, `/items/${items.length}`, budget, context);
      logBytes += result.bytes;
      responseBytes += Buffer.byteLength(jsonText([item, result.item]));
      const isFull = logBytes > changesetLimits.bytes || responseBytes > maxResponseBytes;
      if (isFull && items.length > 0) return { items, results, hasMore: true };
      items.push(item);
      results.push(result);
    }
    return { items, results, hasMore: false };
  }
}
