import { parseRfc3339 } from '../audit/rfc3339';
import { StrictValidationPipe } from '../common/http/strict-validation.pipe';
import { Rejected, reject } from '../common/problems/rejected';
import type { StateView } from '../consensus/state/state';
import { PromoteDto } from '../environments/promotions.dto';
import { users } from '../users/users.table';
import type { WantedRequest } from './request.rules';
import type { CreateRequestDto } from './requests.dto';

/** The fields of a change request other than its ID and items. */
export type AboutRequest = Omit<WantedRequest, 'items' | 'requestId'>;

const refuse = (name: string, message: string): never =>
  reject('validation-failed', { errors: [{ pointer: `/${name}`, message }] });

export function aboutRequest(state: StateView, dto: CreateRequestDto): AboutRequest {
  const { title, note, source = null, authors = [], timeZone = null } = dto;
  if ((dto.items === undefined) === (dto.promotion === undefined))
    refuse('items', 'exactly one of items and promotion is required');
  if (timeZone !== null && !isTimeZone(timeZone)) refuse('timeZone', 'must be an IANA time zone such as Europe/Berlin');
  const [publishAt, until] = [momentIn(dto, 'publishAt'), momentIn(dto, 'until')];
  // Ignore addresses without an account, which cannot approve anyway.
  const known = authors.flatMap((email) => state.of(users).find('email', email.toLowerCase())?.id ?? []);
  return { title, note: note || null, publishAt, until, timeZone, source, authors: known };
}

function momentIn(dto: CreateRequestDto, name: 'publishAt' | 'until'): string | null {
  const text = dto[name];
  if (text === undefined || text === null) return null;
  const moment = parseRfc3339(text);
  return moment
    ? new Date(moment.epochMs).toISOString()
    : refuse(name, 'must be a timestamp with a UTC offset, such as 2026-01-31T09:00:00+01:00');
}

function isTimeZone(timeZone: string): boolean {
  try {
    return new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone !== '';
  } catch {
    return false;
  }
}

const pipe = new StrictValidationPipe();

/** Validates `promotion` with the same rules as the body of a direct promotion. */
export async function wantedPromotion({
  promotion,
}: CreateRequestDto): Promise<Pick<PromoteDto, 'from' | 'keys' | 'expected'> & { readonly projectId: string }> {
  const { projectId, ...dto } = (promotion ?? {}) as { readonly projectId?: unknown };
  if (typeof projectId !== 'string') return refuse('promotion/projectId', 'must be the ID of an environment');
  try {
    const { from, keys, expected } = pipe.transform(dto, { type: 'body', metatype: PromoteDto }) as PromoteDto;
    return { projectId, ...(from && { from }), ...(keys && { keys }), ...(expected && { expected }) };
  } catch (error) {
    if (!(error instanceof Rejected)) throw error;
    const errors = error.detail.errors?.map((each) => ({ ...each, pointer: `/promotion${each.pointer ?? ''}` }));
    throw new Rejected(error.code, { ...error.detail, ...(errors && { errors }) });
  }
}
