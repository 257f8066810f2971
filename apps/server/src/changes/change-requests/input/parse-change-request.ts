import { ignoredWork, ignoreOf } from '../../../content/write-gate/stages.rules';
import { optionsOf, type RequestOptions } from '../../../content/write-gate/change-intent.rules';
import { parseRfc3339 } from '../../../storage/audit/rfc3339';
import type { StateView } from '../../../storage/consensus/state/state';
import { PromoteDto } from '../../environments/promotions.dto';
import type { PromotionScope } from '../../environments/promotions.service';
import { serializeChecks, serializeIgnore, serializeStages } from './stages.dto';
import { users } from '../../../access/users/users.table';
import type { CreateRequestDto } from './change-request-input.dto';
import { confirmationOf } from '../../../content/write-gate/change-intent';
import type { ChangeRequestInput } from '../rules/write-change-request.rules';
import { parseField, rejectField } from '../../changesets/body-fields';

/** The fields of a change request other than its ID and items. */
export type ChangeRequestMetadata = Omit<ChangeRequestInput, 'items' | 'requestId'>;

export function parseMetadata(state: StateView, dto: CreateRequestDto): ChangeRequestMetadata {
  const { title, note, source = null, authors = [], timeZone = null } = dto;
  if ((dto.items === undefined) === (dto.promotion === undefined))
    rejectField('/items', 'exactly one of items and promotion is required');
  if (dto.reverts !== undefined && (dto.promotion !== undefined || dto.until))
    rejectField('/reverts', 'cannot be combined with promotion or until');
  if (dto.isRollback && dto.promotion !== undefined) rejectField('/isRollback', 'cannot be combined with promotion');
  if (timeZone !== null && !isTimeZone(timeZone))
    rejectField('/timeZone', 'must be an IANA time zone such as Europe/Berlin');
  const [publishAt, until] = [parseTimestamp(dto, 'publishAt'), parseTimestamp(dto, 'until')];
  const options = parseRolloutOptions(dto);
  if (options.stages && until) rejectField('/until', 'cannot be combined with stages');
  // Co-authors are recorded so that they cannot approve. An address without an account cannot anyway, so it is ignored.
  const authorIds = authors.flatMap((email) => state.of(users).find('email', email.toLowerCase())?.id ?? []);
  return {
    title,
    note: note || null,
    publishAt,
    until,
    timeZone,
    source,
    authors: authorIds,
    ...options,
    ...(dto.isRollback && { isRollback: true }),
    ...confirmationOf(dto),
  };
}

export function parseRolloutOptions(
  dto: Pick<CreateRequestDto, 'stages' | 'checks' | 'ignore' | 'requireWork' | 'publishOnApproval'>,
): RequestOptions {
  const [stages, checks] = [serializeStages(dto.stages), serializeChecks(dto.checks)];
  if (checks && !stages) rejectField('/checks', 'requires stages');
  const ignore = serializeIgnore(dto.ignore);
  if (ignore && !stages) rejectField('/ignore', 'requires stages');
  const requireWork = dto.requireWork ?? false;
  if (requireWork && !stages) rejectField('/requireWork', 'requires stages');
  const ignored = stages && dto.requireWork === false ? JSON.stringify([...ignoreOf({ ignore }), ignoredWork]) : ignore;
  return optionsOf({ publishOnApproval: dto.publishOnApproval, stages, checks, ignore: ignored, requireWork });
}

function parseTimestamp(dto: CreateRequestDto, name: 'publishAt' | 'until'): string | null {
  const text = dto[name];
  if (text === undefined || text === null) return null;
  const timestamp = parseRfc3339(text);
  return timestamp
    ? new Date(timestamp.epochMs).toISOString()
    : rejectField(`/${name}`, 'must be a timestamp with a UTC offset, such as 2026-01-31T09:00:00+01:00');
}

function isTimeZone(timeZone: string): boolean {
  try {
    return new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone !== '';
  } catch {
    return false;
  }
}

/** Validates `promotion` with the same rules as the body of a direct promotion. */
export function parsePromotion({ promotion }: CreateRequestDto): PromotionScope & { readonly projectId: string } {
  const { projectId, ...dto } = (promotion ?? {}) as { readonly projectId?: unknown };
  if (typeof projectId !== 'string') return rejectField('/promotion/projectId', 'must be the ID of an environment');
  return { ...parseField(dto, PromoteDto, '/promotion'), projectId };
}
