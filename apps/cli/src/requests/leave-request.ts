import type { JsonValue } from '@config-guardian/values';
import { shorten } from '@config-guardian/values';
import { agrees } from '../account/ask';
import type { InputError } from '../api/refusal';
import { Refusal } from '../api/refusal';
import type { Context } from '../command-line/command';
import { stop } from '../command-line/stopped';
import { Mistake } from '../files/file-format';
import { waysToPut } from '../secrets/missing-secrets';
import type { Agreement, Times } from './agreement-options';
import { timesIn } from './agreement-options';
import { describeMoment } from './moment';
import type { WholeRequest } from './request';
import { shortId, showItems } from './request';

/** A change to one config, as sent in a changeset or change request. */
export interface ChangesetItem {
  readonly projectId: string;
  readonly key: string;
  readonly operation: 'create' | 'update' | 'delete';
  readonly content?: JsonValue;
  readonly schemaId?: string;
  readonly expectedVersion?: number;
  readonly baseVersion?: number | null;
}

interface About {
  /** A short summary for lists of change requests. */
  readonly title: string;
  readonly note?: string | undefined;
}

/** The content of a new change request: either config changes or a promotion. */
export interface RequestDraft extends About {
  readonly items?: readonly ChangesetItem[];
  readonly promotion?: object;
  /** The email addresses of co-authors. */
  readonly authors?: readonly string[];
  /** An earlier change request with the same source is replaced. */
  readonly source?: string | undefined;
}

type ChangeRequestContext = Pick<Context, 'api' | 'out' | 'target'>;

const longestTitle = 200;

/**
 * Applies a change directly, or opens a change request if the options call for one or the user agrees at the prompt.
 * Resolves with undefined if it opened a change request.
 */
export async function changeOrRequest<Made>(
  context: ChangeRequestContext,
  given: Agreement,
  wanted: () => RequestDraft | Promise<RequestDraft>,
  change: () => Promise<Made>,
): Promise<Made | undefined> {
  const times = timesIn(given);
  if (times) {
    await leaveRequest(context, await wanted(), times);
    return undefined;
  }
  try {
    const made = await change();
    if (given.emergency !== undefined)
      context.out.tell(
        'In a protected project, this emergency change stays flagged until another editor acknowledges it.',
      );
    return made;
  } catch (error) {
    if (!(error instanceof Refusal) || error.code !== 'approval-required' || given.emergency !== undefined) throw error;
    if (!(await agrees('This change requires approval. Open a change request?'))) return stop('failed', needsApproval);
    await leaveRequest(context, await wanted(), {});
    return undefined;
  }
}

const needsApproval =
  'Nothing was changed: this change requires approval. Add --request to open a change request, or --emergency ' +
  '"REASON" to bypass approval.';

/** A dry run reports missing approval as an error on each item, alongside the real errors. */
export const isOfApproval = ({ keyword }: InputError): boolean => keyword === 'approval-required';

/** Returns a hint to append to the result of a dry run that needs approval. */
export const approvalIn = (items: readonly { readonly errors?: readonly InputError[] }[]): string =>
  items.some(({ errors = [] }) => errors.some(isOfApproval))
    ? ' Approval is required: use --request to open a change request.'
    : '';

/** Like `changeOrRequest`, for a single config. Content errors are thrown as `FormatError`. */
export function changeOneOrRequest<Made>(
  context: ChangeRequestContext,
  given: Agreement,
  { item, ...about }: About & { readonly item: () => ChangesetItem | Promise<ChangesetItem> },
  change: () => Promise<Made>,
): Promise<Made | undefined> {
  return changeOrRequest(context, given, async () => ({ ...about, items: [await item()] }), change).catch(
    (error: unknown) => {
      if (!(error instanceof Refusal)) throw error;
      error.advice = waysToPut(error.errors, context.target);
      if (error.errors.some(({ pointer }) => pointer?.startsWith(ofContent)))
        throw new Mistake([
          ...error.errors.map(({ pointer = '', message }) => `${pointer.replace(ofContent, '')} ${message}`.trim()),
          ...error.advice,
        ]);
      // Drop the item index, which means nothing to a user who changed one config.
      const [first] = error.errors;
      if (first?.pointer === '/items/0') error.message = first.message;
      throw error;
    },
  );
}

const ofContent = '/items/0/content';

async function leaveRequest(
  { api, out, target }: ChangeRequestContext,
  wanted: RequestDraft,
  times: Times,
): Promise<void> {
  const { timeZone, publishAt, until } = times;
  if (publishAt !== undefined) out.tell(`Scheduled for ${describeMoment(publishAt, timeZone)}.`);
  if (until !== undefined) out.tell(`Expires on ${describeMoment(until, timeZone)}.`);
  const body = { ...wanted, title: shorten(wanted.title, longestTitle), ...times };
  const left = await api.change<WholeRequest>('POST', '/v1/requests', body);
  showItems(out, left);
  for (const line of describeLeft(left, target)) out.tell(line);
}

function describeLeft(request: WholeRequest, target: string): readonly string[] {
  const { state, approvalsNeeded, others = [] } = request;
  const id = shortId(request);
  const more = others.map(
    (other) => `The change was split into several change requests. Another part is in ${other.slice(0, 8)}.`,
  );
  if (state === 'published')
    return ['No approval is required, so the change request was published immediately.', ...more];
  const people = approvalsNeeded === 1 ? '1 approval' : `${approvalsNeeded} approvals`;
  const next =
    approvalsNeeded > 0 ? `It needs ${people}: cg approve ${id}` : `To withdraw it, run: cg withdraw ${id}${target}`;
  return [`Opened change request ${id}. ${next}`, ...more];
}
