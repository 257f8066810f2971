import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import type { JsonValue } from '@config-guardian/values';
import { requestEventTypes } from '../approvals/request-event.entity';
import type { RequestEventType } from '../approvals/request-event.entity';
import { nameSchema } from '../common/http/is-name';
import { InputErrorDto } from '../common/http/problem-docs';
import { nameProperty } from '../common/http/stamped.dto';
import { ChangeDto } from '../configs/config-revisions.dto';
import type { RevisionOperation } from '../configs/config-revision.entity';
import { configContent, key, version } from '../configs/configs.dto';
import { AnyJson } from '../schemas/any-json';
import { NamedSchemaDto, previousSchemaProperty, schemaProperty } from '../schemas/named-schema';

const projectId = { example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90' };
const userId = { example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' };
export const moment = { type: String, format: 'date-time', example: '2026-01-31T09:00:00+01:00' };
export const hash = { pattern: '^[0-9a-f]{64}$', description: 'Of all that an approval is for. Any edit changes it.' };

export const requestStates = [
  ...(['open', 'approved', 'rejected', 'failed', 'published', 'ended', 'withdrawn'] as const),
] as const;
export type ShownState = (typeof requestStates)[number];

export class PersonDto {
  @ApiProperty(userId)
  readonly id: string;

  @ApiProperty(nameProperty)
  readonly name: string | null;
}

export class RequestDto {
  @ApiProperty({ example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2', description: 'Also that of the changeset.' })
  readonly id: string;

  @ApiProperty({ ...nameSchema, example: 'Raise the limit' })
  readonly title: string;

  @ApiProperty({ enum: requestStates, example: 'open' })
  readonly state: ShownState;

  @ApiProperty({ ...hash, example: 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855' })
  readonly hash: string;

  @ApiProperty({ type: [String], example: [projectId.example], description: 'Those that you may see.' })
  readonly projectIds: readonly string[];

  @ApiProperty({
    type: [PersonDto],
    description: 'The user who opened it, and co-authors who have a role in one of its projects.',
  })
  readonly authors: readonly PersonDto[];

  @ApiProperty({ type: [PersonDto], description: 'Who has approved it as it is.' })
  readonly approvals: readonly PersonDto[];

  @ApiProperty({ type: 'integer', example: 1, description: 'How many approvals it needs.' })
  readonly approvalsNeeded: number;

  @ApiProperty({ ...moment, nullable: true })
  readonly publishAt: string | null;

  @ApiProperty({ ...moment, nullable: true })
  readonly until: string | null;

  @ApiProperty({ type: String, nullable: true, example: 'Europe/Berlin' })
  readonly timeZone: string | null;

  @ApiProperty({ type: String, nullable: true, example: null, description: 'Why it was made without approval.' })
  readonly emergency: string | null;

  @ApiProperty({ type: String, nullable: true, example: null, description: 'Why it cannot be published now.' })
  readonly problem: string | null;

  @ApiProperty({ example: false, description: 'A config was changed since: `update` brings it up to date.' })
  readonly isBehind: boolean;

  @ApiProperty({ example: true, description: 'False for an emergency at which nobody else has looked yet.' })
  readonly isSeen: boolean;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly createdAt: string;

  @ApiProperty({ type: String, nullable: true, ...userId })
  readonly createdBy: string | null;

  @ApiProperty(nameProperty)
  readonly createdByName: string | null;

  @ApiProperty({
    type: [String],
    enum: ['approve', 'reject', 'edit', 'withdraw', 'update', 'publish', 'seen'],
    description: 'What you can do with it now.',
  })
  readonly actions: readonly string[];
}

export class RequestItemDto {
  @ApiProperty(projectId)
  readonly projectId: string;

  @ApiProperty(key)
  readonly key: string;

  @ApiProperty({ enum: ['create', 'update', 'rollback', 'delete'], example: 'update' })
  readonly operation: RevisionOperation;

  @ApiProperty({ ...version, minimum: 0, description: 'The version that it changes; 0 when there was none.' })
  readonly expectedVersion: number;

  @ApiProperty({
    ...version,
    minimum: 0,
    description: 'The version now. One that only has a new value of a secret does not count.',
  })
  readonly currentVersion: number;

  @ApiProperty(previousSchemaProperty)
  readonly previousSchema: NamedSchemaDto | null;

  @ApiProperty(schemaProperty)
  readonly schema: NamedSchemaDto | null;

  @AnyJson({ ...configContent, description: 'What the config would be; null for a deletion.' })
  readonly content: JsonValue;

  @ApiProperty({ type: [ChangeDto], description: 'Compared with the version that it changes.' })
  readonly changes: readonly ChangeDto[];

  @ApiProperty({ type: [InputErrorDto], description: 'Why it could not be done now; empty when it could.' })
  readonly errors: readonly InputErrorDto[];
}

export class RequestEventDto {
  @ApiProperty({ type: 'integer', example: 42 })
  readonly index: number;

  @ApiProperty({ enum: requestEventTypes, example: 'approved' })
  readonly type: RequestEventType;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly at: string;

  @ApiProperty({ type: String, nullable: true, ...userId })
  readonly actorId: string | null;

  @ApiProperty(nameProperty)
  readonly actorName: string | null;

  @ApiProperty({ type: String, nullable: true, example: 'Looks right.' })
  readonly note: string | null;
}

export class RequestWithChangesDto extends RequestDto {
  @ApiProperty({ type: String, nullable: true, example: 'The provider moves on Monday.' })
  readonly note: string | null;

  @ApiProperty({ type: [RequestItemDto], description: 'Those in projects that you may see.' })
  readonly items: readonly RequestItemDto[];

  @ApiProperty({ type: [RequestEventDto], description: 'What happened to it, oldest first.' })
  readonly events: readonly RequestEventDto[];

  @ApiPropertyOptional({
    type: [String],
    description: 'What took more than one changeset: the ids of the requests with the rest.',
  })
  readonly others?: readonly string[];
}
