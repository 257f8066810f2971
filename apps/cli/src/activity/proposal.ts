import { shorten } from '@config-guardian/values';
import type { ApiSchemas } from '../api/api-schemas';
import type { Context } from '../command-line/command';
import { formatCount } from '../command-line/output';
import { abortCommand, exitCodes } from '../command-line/command-error';
import { loadProjectLabels } from '../projects/project-labels';
import type { ChangeOptions } from '../change-requests/change-options';
import { opensChangeRequest } from '../change-requests/change-options';
import { approvalHint, applyOrOpenRequest, isApprovalError } from '../change-requests/open-request';
import { warnAboutAffectedRequests } from '../change-requests/affected-requests';
import { describeItems } from '../change-requests/change-request';

/** Changes that the server has computed but not applied. */
export type Proposal = ApiSchemas['ProposedChangesDto'];

export interface ConfirmableOptions extends ChangeOptions {
  readonly yes?: true;
}

interface ProposalOptions {
  readonly title: string;
  readonly proposal: Proposal;
  /** Asks the server for the next batch, after one with `hasMore` has been applied. */
  readonly proposeRest?: () => Promise<Proposal>;
  /** The change that the proposal undoes. */
  readonly reverts?: number | undefined;
  /** The change may affect more than the user expects, so it requires `--yes`. */
  readonly needsConfirmation: boolean;
  /** Previewing is the command's default mode, so a missing `--yes` is not a failure. */
  readonly previewsByDefault?: true;
  /** The message to print if there are no changes. */
  readonly emptyMessage: string;
}

/**
 * Removes the server's "approval required" errors, which are worded for API callers. `cg` prints its own hint, which
 * names the flags.
 */
const withoutApprovalErrors = (item: ApiSchemas['DryRunItemDto']): ApiSchemas['DryRunItemDto'] => ({
  ...item,
  errors: item.errors.filter((error) => !isApprovalError(error)),
});

const isInvalid = ({ errors }: ApiSchemas['DryRunItemDto']): boolean => errors.some((error) => !isApprovalError(error));

type ProposalContext = Pick<Context, 'api' | 'out' | 'targetFlags'>;

/** Previews the changes, then applies the valid ones batch by batch, or opens a change request for them. */
export async function applyProposal(
  context: ProposalContext,
  options: ConfirmableOptions,
  plan: ProposalOptions,
): Promise<void> {
  const { out } = context;
  const { proposal, proposeRest, needsConfirmation, previewsByDefault, emptyMessage } = plan;
  const validCount = validItemsOf(proposal).length;
  if (proposal.items.length === 0) {
    out.object(proposal, '');
    return out.message(emptyMessage);
  }
  // Opening a change request prints its changes, so do not print them twice.
  const opensRequest = opensChangeRequest(options) && validCount > 0;
  const batches: Proposal[] = [];
  let changedCount = 0;
  try {
    for (let batch: Proposal | undefined = proposal; batch;) {
      batches.push(batch);
      if (!opensRequest && isText(out)) out.differences(batch, await describePreview(context, batch.preview));
      warnAboutAffectedRequests(context, batch.preview);
      if (needsConfirmation && !options.yes && !opensChangeRequest(options)) {
        const count = `${formatCount(validCount, 'config')}${proposal.hasMore ? ', and more that are not shown' : ''}`;
        const hint = `Nothing was changed. Add --yes to change ${count}.${approvalHint(proposal.preview)}`;
        if (!previewsByDefault) abortCommand('failed', hint);
        out.message(hint);
        return requireAllValid(proposal.preview);
      }
      const appliedCount = await submitBatch(context, options, plan, batch);
      changedCount += appliedCount;
      batch = appliedCount > 0 && batch.hasMore && proposeRest ? withoutSeen(await proposeRest(), batches) : undefined;
    }
  } finally {
    // Programs expect one JSON document, however many batches there were.
    if (!opensRequest && !isText(out)) out.object(mergeBatches(proposal, batches), '');
    if (changedCount > 0) out.message(`Changed ${formatCount(changedCount, 'config')}.`);
  }
  const { preview, hasMore } = mergeBatches(proposal, batches);
  if (opensRequest && preview.some(isInvalid)) out.message(await describePreview(context, preview.filter(isInvalid)));
  if (hasMore) {
    const when = opensRequest ? 'Once the change request is published, run' : 'Run';
    out.message(`More configs remain. ${when} the same command again to continue.`);
    process.exitCode = exitCodes.differs;
  }
  requireAllValid(preview);
}

/** Returns the number of configs that were changed, which is 0 if a change request was opened instead. */
async function submitBatch(
  context: ProposalContext,
  options: ChangeOptions,
  { title, reverts }: ProposalOptions,
  batch: Proposal,
): Promise<number> {
  const { note, emergency } = options;
  const items = validItemsOf(batch);
  if (items.length === 0) return 0;
  const draft = { title: shorten(title, 200), note, reverts, items };
  const apply = (): Promise<object> => context.api.change('POST', '/v1/changesets', { ...draft, emergency });
  return (await applyOrOpenRequest(context, options, () => draft, apply)) ? items.length : 0;
}

const isText = ({ format }: Context['out']): boolean => format === undefined || format === 'table';

const validItemsOf = ({ items, preview }: Proposal): Proposal['items'] =>
  items.filter((_item, index) => preview[index] !== undefined && !isInvalid(preview[index]));

const describePreview = async ({ api }: ProposalContext, preview: Proposal['preview']): Promise<readonly string[]> =>
  describeItems(preview.map(withoutApprovalErrors), await loadProjectLabels(api, preview));

/** Invalid items return in every batch, and no config is written twice. */
function withoutSeen(batch: Proposal, earlier: readonly Proposal[]): Proposal {
  const nameOf = ({ projectId, key }: { readonly projectId: string; readonly key: string }) => `${projectId} ${key}`;
  const seen = new Set(earlier.flatMap(({ items }) => items.map(nameOf)));
  return {
    ...batch,
    items: batch.items.filter((item) => !seen.has(nameOf(item))),
    preview: batch.preview.filter((item) => !seen.has(nameOf(item))),
  };
}

const mergeBatches = (first: Proposal, batches: readonly Proposal[]): Proposal => ({
  ...first,
  items: batches.flatMap(({ items }) => items),
  preview: batches.flatMap(({ preview }) => preview),
  hasMore: batches.at(-1)?.hasMore ?? first.hasMore,
});

function requireAllValid(preview: Proposal['preview']): void {
  const invalidCount = preview.filter(isInvalid).length;
  if (invalidCount > 0)
    abortCommand('differs', `${formatCount(invalidCount, 'config')} could not be changed. See the errors above.`);
}
