import { shorten } from '@config-guardian/values';
import type { ApiSchemas } from '../api/api-schemas';
import type { Context } from '../command-line/command';
import { formatCount } from '../command-line/output';
import { abortCommand } from '../command-line/command-error';
import { loadProjectLabels } from '../projects/project-labels';
import type { ChangeOptions } from '../change-requests/change-options';
import { opensChangeRequest } from '../change-requests/change-options';
import { approvalHint, applyOrOpenRequest, isApprovalError } from '../change-requests/open-request';
import { describeItems } from '../change-requests/change-request';

/** Changes that the server has computed but not applied. */
export type Proposal = ApiSchemas['ProposedChangesDto'];

export interface ConfirmableOptions extends ChangeOptions {
  readonly yes?: true;
}

interface ProposalOptions {
  readonly title: string;
  readonly proposal: Proposal;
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

/** Previews the changes, then applies the valid ones or opens a change request for them. */
export async function applyProposal(
  context: Pick<Context, 'api' | 'out' | 'targetFlags'>,
  options: ConfirmableOptions,
  { title, proposal, needsConfirmation, previewsByDefault, emptyMessage }: ProposalOptions,
): Promise<void> {
  const { api, out } = context;
  const { items, preview, hasMore } = proposal;
  const { note, emergency } = options;
  const projectLabelOf = await loadProjectLabels(api, preview);
  const validItems = items.filter((_item, index) => preview[index] !== undefined && !isInvalid(preview[index]));
  // Opening a change request prints its changes, so do not print them twice.
  const opensRequest = opensChangeRequest(options) && validItems.length > 0;
  if (!opensRequest) out.differences(proposal, describeItems(preview.map(withoutApprovalErrors), projectLabelOf));
  if (items.length === 0) return out.message(emptyMessage);
  const moreHint = hasMore ? ' More remain. Run the same command again to continue.' : '';
  if (needsConfirmation && !options.yes && !opensChangeRequest(options)) {
    const hint = `Nothing was changed. Add --yes to change ${formatCount(validItems.length, 'config')}.${approvalHint(preview)}${moreHint}`;
    if (!previewsByDefault) abortCommand('failed', hint);
    out.message(hint);
  } else if (validItems.length > 0) {
    const change = (): Promise<object> =>
      api.change('POST', '/v1/changesets', { title: shorten(title, 200), note, emergency, items: validItems });
    const result = await applyOrOpenRequest(context, options, () => ({ title, note, items: validItems }), change);
    if (result) out.message(`Changed ${formatCount(validItems.length, 'config')}.${moreHint}`);
  }
  const invalidItems = preview.filter(isInvalid);
  if (invalidItems.length === 0) return;
  if (opensRequest) out.message(describeItems(invalidItems.map(withoutApprovalErrors), projectLabelOf));
  abortCommand('differs', `${formatCount(invalidItems.length, 'config')} could not be changed. See the errors above.`);
}
