import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsIn, IsOptional } from 'class-validator';
import { PageQuery } from '../../common/http/pagination/page';
import { IsStringUpTo } from '../../common/http/validation/bounds';
import { IsFlag } from '../../common/http/validation/is-flag';
import { auditCategories, type AuditCategory } from './audit-categories';
import { IsTimestamp } from './is-timestamp';

export class AuditQuery extends PageQuery {
  @ApiPropertyOptional({ description: 'Filter by project. Required for project administrators.' })
  @IsOptional()
  @IsStringUpTo(200)
  readonly projectId?: string;

  @ApiPropertyOptional({
    enum: ['environments'],
    description: 'Also return records from the environments of `projectId` whose audit log you can read.',
  })
  @IsOptional()
  @IsIn(['environments'])
  readonly include?: 'environments';

  @ApiPropertyOptional({
    maxLength: 255,
    example: 'database.primary',
    description:
      'Filter by config key. Includes changes made through a changeset, promotion or import, and rejected ' +
      'commands that targeted only this config. Requires `projectId` or `project`.',
  })
  @IsOptional()
  @IsStringUpTo(255)
  readonly configKey?: string;

  @ApiPropertyOptional({
    description: "Filter by user ID or email address. Includes the user's sign-ins and sign-outs.",
  })
  @IsOptional()
  @IsStringUpTo(200)
  readonly actorId?: string;

  @ApiPropertyOptional({
    description:
      'Filter by command: a type and version (`config.update@1`), a type (`config.update`), or a prefix (`config`).',
    example: 'config.update',
  })
  @IsOptional()
  @IsStringUpTo(200)
  readonly command?: string;

  @ApiPropertyOptional({ format: 'date-time', description: 'Return records created at or after this time (RFC 3339).' })
  @IsOptional()
  @IsTimestamp()
  readonly since?: string;

  @ApiPropertyOptional({
    format: 'date-time',
    description: 'Return records created at or before this time (RFC 3339).',
  })
  @IsOptional()
  @IsTimestamp()
  readonly until?: string;

  @ApiPropertyOptional({
    example: 'checkout/production',
    description:
      'Filter by the name or ID of a project with its environments, or by `PROJECT/ENVIRONMENT`. Also finds deleted ' +
      'ones. Cannot be combined with `projectId`.',
  })
  @IsOptional()
  @IsStringUpTo(500)
  readonly project?: string;

  @ApiPropertyOptional({
    type: Boolean,
    default: false,
    description:
      'Only return the records of environments that are or were productions, and the records that can change who ' +
      'reaches them: those of users, teams and API tokens, and of access to their base projects and linked projects. ' +
      'For system administrators and audit tokens. Cannot be combined with `projectId`.',
  })
  @IsFlag()
  readonly production?: boolean;

  @ApiPropertyOptional({ enum: Object.keys(auditCategories), description: 'Filter by a category of commands.' })
  @IsOptional()
  @IsIn(Object.keys(auditCategories))
  readonly category?: AuditCategory;
}

/** A project or environment that a command affected. The API lists these under `places`. */
export class AuditPlaceDto {
  @ApiProperty({ example: '5a4f9d4e-2f0b-4a2a-8a65-3b1f0d9a7c55' })
  readonly projectId: string;

  @ApiProperty({
    type: String,
    nullable: true,
    example: 'checkout',
    description: 'The project name. For an environment, the name of the project it belongs to.',
  })
  readonly projectName: string | null;

  @ApiProperty({ type: String, nullable: true, example: 'production' })
  readonly environment: string | null;

  @ApiPropertyOptional({
    example: 'legacy/production',
    description: 'In the audit log, the name of a deleted project or environment. Only for readers of the whole log.',
  })
  readonly formerName?: string;

  @ApiPropertyOptional({
    type: [String],
    example: ['limits'],
    description: 'In the audit log, the keys of the configs that an applied changeset or promotion changed here.',
  })
  readonly configs?: readonly string[];

  @ApiPropertyOptional({
    type: [String],
    example: ['limits'],
    description: 'The keys in `configs` that were deleted. Omitted if there are none.',
  })
  readonly deletedConfigs?: readonly string[];
}

export class AuditSubjectDto {
  @ApiProperty({ example: 'config' })
  readonly type: string;

  @ApiProperty({ example: 'app.settings' })
  readonly id: string;

  @ApiProperty({
    type: String,
    nullable: true,
    example: 'app.settings',
    description:
      "The current name of the subject: a config key, a user's email address, a webhook's host, or the name of " +
      'any other resource. Null if the subject was deleted or has no name.',
  })
  readonly name: string | null;

  @ApiPropertyOptional({
    example: 'ada@example.com',
    description:
      'If the subject is a deleted user who is not erased, or their role, the email address of that user. Only for ' +
      'readers of the whole log.',
  })
  readonly formerName?: string;

  @ApiProperty({ type: String, nullable: true, example: '5a4f9d4e-2f0b-4a2a-8a65-3b1f0d9a7c55' })
  readonly projectId: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: 'checkout',
    description:
      'The project name. For an environment, the name of the project it belongs to. Null if the project was deleted.',
  })
  readonly projectName: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: 'production',
    description: 'The environment name. Null if the project is not an environment.',
  })
  readonly environment: string | null;

  @ApiProperty({
    type: [AuditPlaceDto],
    description: 'The affected projects that you have access to. A changeset or promotion can affect several.',
  })
  readonly places: readonly AuditPlaceDto[];
}

/** The display text of a record, split around the name of its subject. */
export class AuditSentenceDto {
  @ApiProperty({ example: 'update config ' })
  readonly beforeName: string;

  @ApiProperty({ example: '' })
  readonly afterName: string;
}

export class AuditUserDto {
  @ApiProperty({ example: '0b9f7c1e-3d52-4c8a-9a41-6e2f5d7b8c90' })
  readonly id: string;

  @ApiProperty({
    type: String,
    nullable: true,
    example: 'ada@example.com',
    description:
      "The name to display: the user's email address, with `(deleted)` for a deleted user. Only readers of the whole " +
      "log see the domain of a deleted user's address. Null if the user was erased.",
  })
  readonly name: string | null;
}

const hashSchema = {
  pattern: '^[0-9a-f]{64}$',
  example: '9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08',
};

export class AuditDto {
  @ApiProperty({ type: 'integer', example: 42, description: 'Log index of the command.' })
  readonly index: number;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly at: string;

  @ApiProperty({
    type: String,
    nullable: true,
    description: 'The ID of the user who ran the command. Null for system commands.',
  })
  readonly actorId: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    format: 'email',
    example: 'ada@example.com',
    description: "The user's current email address. Null for system commands and deleted users.",
  })
  readonly actorEmail: string | null;

  @ApiPropertyOptional({
    example: 'ada@example.com',
    description: 'The email address of a deleted user who is not erased. Only for readers of the whole log.',
  })
  readonly formerActorEmail?: string;

  @ApiProperty({
    type: AuditUserDto,
    nullable: true,
    description: 'The user who acted. Unlike `actorId`, it is also set for a sign-in or sign-out. Null for the system.',
  })
  readonly user: AuditUserDto | null;

  @ApiProperty({ example: '5c0ee6b2-9a51-4b0a-8f0f-3f6f0a7f6a11' })
  readonly requestId: string;

  @ApiProperty({ description: 'type@version', example: 'config.update@1' })
  readonly command: string;

  @ApiProperty({ type: AuditSubjectDto })
  readonly subject: AuditSubjectDto;

  @ApiProperty({ enum: ['applied', 'rejected'] })
  readonly outcome: 'applied' | 'rejected';

  @ApiProperty({
    type: String,
    nullable: true,
    description: 'The problem code, if the command was rejected.',
    example: null,
  })
  readonly code: string | null;

  @ApiProperty({
    description: 'The description that was stored and hashed. Display `sentence` instead.',
    example: 'update config app.settings',
  })
  readonly summary: string;

  @ApiProperty({
    type: AuditSentenceDto,
    description:
      "The record as a sentence with names, split around the subject's `name`. If the subject has no name, " +
      '`beforeName` holds the whole text. The wording can change in any release.',
  })
  readonly sentence: AuditSentenceDto;

  @ApiProperty({ type: 'integer', nullable: true, example: 3 })
  readonly versionBefore: number | null;

  @ApiProperty({ type: 'integer', nullable: true, example: 4 })
  readonly versionAfter: number | null;

  @ApiProperty({ ...hashSchema, description: 'The hash of the previous record, or 64 zeros for the first record.' })
  readonly previousHash: string;

  @ApiProperty({ ...hashSchema, description: 'The SHA-256 hash of `previousHash` and all other fields.' })
  readonly hash: string;
}

export class BrokenLinkDto {
  @ApiProperty({ type: 'integer', example: 17, description: 'Log index of the first invalid record.' })
  readonly index: number;

  @ApiProperty({ example: "the hash does not match the record's columns: the record was modified" })
  readonly reason: string;
}

export class AuditVerificationDto {
  @ApiProperty({ example: true })
  readonly valid: boolean;

  @ApiProperty({ type: 'integer', example: 41, description: 'The number of valid records, counted from the first.' })
  readonly checked: number;

  @ApiProperty({
    type: 'integer',
    example: 42,
    description: 'Log index of the newest record, according to the replicated state.',
  })
  readonly headIndex: number;

  @ApiProperty(hashSchema)
  readonly headHash: string;

  @ApiProperty({
    type: BrokenLinkDto,
    nullable: true,
    description: 'The first broken link. Null if the chain is valid.',
  })
  readonly firstBroken: BrokenLinkDto | null;
}
