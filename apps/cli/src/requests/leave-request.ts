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

/** A change of one config, as changesets and requests take it. */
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
  /** What it is, for people who read a list of requests. */
  readonly title: string;
  readonly note?: string | undefined;
}

/** What a request is left for: configs, or what a promotion would bring. */
export interface RequestDraft extends About {
  readonly items?: readonly ChangesetItem[];
  readonly promotion?: object;
  /** E-mail addresses of further people whose work it is. */
  readonly authors?: readonly string[];
  /** A request from the same source is replaced. */
  readonly source?: string | undefined;
}

type ChangeRequestContext = Pick<Context, 'api' | 'out' | 'target'>;

const longestTitle = 200;

/**
 * Changes something at once, or leaves a request for it if the options say so, or if the caller agrees to that on the
 * terminal. Resolves with undefined when nothing was changed yet.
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
      context.out.tell('In a protected project, others see this among their requests until one of them has looked.');
    return made;
  } catch (error) {
    if (!(error instanceof Refusal) || error.code !== 'approval-required' || given.emergency !== undefined) throw error;
    if (!(await agrees('Somebody else has to approve this. Leave a request for it?')))
      return stop('failed', needsApproval);
    await leaveRequest(context, await wanted(), {});
    return undefined;
  }
}

const needsApproval =
  'Nothing was changed. Somebody else has to approve this: add --request to ask for it, or --emergency "why" if it cannot wait.';

/** A dry run says in each item that an approval is missing, beside what is really wrong. */
export const isOfApproval = ({ keyword }: InputError): boolean => keyword === 'approval-required';

/** What to add to the outcome of a dry run. */
export const approvalIn = (items: readonly { readonly errors?: readonly InputError[] }[]): string =>
  items.some(({ errors = [] }) => errors.some(isOfApproval))
    ? ' Somebody else has to approve it: --request asks for that.'
    : '';

/** The same for one config. What is wrong with its content is a `Mistake`. */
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
      // The caller knows of no list in which this is the first.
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
  if (publishAt !== undefined) out.tell(`To be published on ${describeMoment(publishAt, timeZone)}.`);
  if (until !== undefined) out.tell(`To end on ${describeMoment(until, timeZone)}.`);
  const body = { ...wanted, title: shorten(wanted.title, longestTitle), ...times };
  const left = await api.change<WholeRequest>('POST', '/v1/requests', body);
  showItems(out, left);
  for (const line of describeLeft(left, target)) out.tell(line);
}

function describeLeft(request: WholeRequest, target: string): readonly string[] {
  const { state, approvalsNeeded, others = [] } = request;
  const id = shortId(request);
  const more = others.map((other) => `It takes more than one: ${other.slice(0, 8)} has a further part.`);
  if (state === 'published') return ['Nobody has to approve it, so it is published already.', ...more];
  const people = approvalsNeeded === 1 ? '1 other person has' : `${approvalsNeeded} other people have`;
  const next =
    approvalsNeeded > 0 ? `${people} to approve it: cg approve ${id}` : `To take it back: cg withdraw ${id}${target}`;
  return [`Left request ${id}. ${next}`, ...more];
}
