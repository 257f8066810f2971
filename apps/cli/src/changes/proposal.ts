import type { Change } from '@config-guardian/values';
import { shorten } from '@config-guardian/values';
import type { InputError } from '../api/refusal';
import type { Context } from '../command-line/command';
import { count } from '../command-line/output';
import { stop } from '../command-line/stopped';
import type { SchemaChange } from '../configs/describe-changes';
import { placesOf } from '../projects/places';
import type { Agreement } from '../requests/agreement-options';
import { isForLater } from '../requests/agreement-options';
import type { ChangesetItem } from '../requests/leave-request';
import { approvalIn, changeOrRequest, isOfApproval } from '../requests/leave-request';
import { describeItems } from '../requests/request';

interface Preview extends SchemaChange {
  readonly projectId: string;
  readonly key: string;
  readonly operation: 'create' | 'update' | 'rollback' | 'delete';
  readonly changes: readonly Change[];
  readonly errors: readonly InputError[];
}

/** Changes that the server has computed but not applied. */
export interface Proposal {
  readonly items: readonly ChangesetItem[];
  readonly preview: readonly Preview[];
  readonly hasMore: boolean;
}

export interface MaySayYes extends Agreement {
  readonly yes?: true;
}

interface Wanted {
  readonly title: string;
  readonly proposal: Proposal;
  /** The change may affect more than the user expects, so it requires `--yes`. */
  readonly needsYes: boolean;
  /** Previewing is the command's default mode, so a missing `--yes` is not a failure. */
  readonly isForShow?: true;
  /** The message to print if there are no changes. */
  readonly nothing: string;
}

/** The server's approval error advises API callers. `cg` prints its own hint, which names the flags. */
const withoutApprovalErrors = (item: Preview): Preview => ({
  ...item,
  errors: item.errors.filter((error) => !isOfApproval(error)),
});

const isRefused = ({ errors }: Preview): boolean => errors.some((error) => !isOfApproval(error));

/** Previews the changes, then applies the valid ones or opens a change request for them. */
export async function makeProposed(
  context: Pick<Context, 'api' | 'out' | 'target'>,
  options: MaySayYes,
  { title, proposal, needsYes, isForShow, nothing }: Wanted,
): Promise<void> {
  const { api, out } = context;
  const { items, preview, hasMore } = proposal;
  const { note, emergency } = options;
  const placeOf = await placesOf(api, preview);
  const taken = items.filter((_item, at) => preview[at] !== undefined && !isRefused(preview[at]));
  // Opening a change request prints its changes, so do not print them twice.
  const isLeft = isForLater(options) && taken.length > 0;
  if (!isLeft) out.differences(proposal, describeItems(preview.map(withoutApprovalErrors), placeOf));
  if (items.length === 0) return out.tell(nothing);
  const rest = hasMore ? ' More remain. Run the same command again to continue.' : '';
  if (needsYes && !options.yes && !isForLater(options)) {
    const wayOn = `Nothing was changed. Add --yes to change ${count(taken.length, 'config')}.${approvalIn(preview)}${rest}`;
    if (!isForShow) stop('failed', wayOn);
    out.tell(wayOn);
  } else if (taken.length > 0) {
    const change = (): Promise<object> =>
      api.change('POST', '/v1/changesets', { title: shorten(title, 200), note, emergency, items: taken });
    const made = await changeOrRequest(context, options, () => ({ title, note, items: taken }), change);
    if (made) out.tell(`Changed ${count(taken.length, 'config')}.${rest}`);
  }
  const refused = preview.filter(isRefused);
  if (refused.length === 0) return;
  if (isLeft) out.tell(describeItems(refused.map(withoutApprovalErrors), placeOf));
  stop('differs', `${count(refused.length, 'config')} could not be changed. See the errors above.`);
}
