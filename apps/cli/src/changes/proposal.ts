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
import { changeOrRequest, isOfApproval } from '../requests/leave-request';
import { describeItems } from '../requests/request';

interface Preview extends SchemaChange {
  readonly projectId: string;
  readonly key: string;
  readonly operation: 'create' | 'update' | 'rollback' | 'delete';
  readonly changes: readonly Change[];
  readonly errors: readonly InputError[];
}

/** Changes that the server has worked out and not made. */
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
  /** It may change more than the caller has in mind, so it needs `--yes`. */
  readonly needsYes: boolean;
  /** Showing them is what the command is for, so it has not failed without `--yes`. */
  readonly isForShow?: true;
  /** What it means that there are none. */
  readonly nothing: string;
}

const isRefused = ({ errors }: Preview): boolean => errors.some((error) => !isOfApproval(error));

/** Shows the changes, and makes those that can be made, or leaves a request for them. */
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
  // A request shows its changes itself, when it is left.
  const isLeft = isForLater(options) && taken.length > 0;
  if (!isLeft) out.differences(proposal, describeItems(preview, placeOf));
  if (items.length === 0) return out.tell(nothing);
  const rest = hasMore ? ' There is more: the same command goes on with it.' : '';
  if (needsYes && !options.yes && !isForLater(options)) {
    const wayOn = `Nothing was changed yet. To change ${count(taken.length, 'config')}, add --yes.${rest}`;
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
  if (isLeft) out.tell(describeItems(refused, placeOf));
  stop('differs', `${count(refused.length, 'config')} cannot be changed so, for the reasons above.`);
}
