import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsOptional } from 'class-validator';
import type { RoleName } from '../../access/roles/role.entity';
import { roleNames } from '../../access/roles/role.rules';
import { PageQuery } from '../../common/http/pagination/page';
import { IsNonEmptyStringUpTo } from '../../common/http/validation/bounds';
import { IsFlag } from '../../common/http/validation/is-flag';
import { ProjectLabelDto } from '../../content/configs/copies/config-source.dto';

export class AccessReviewQuery extends PageQuery {
  @ApiPropertyOptional({ type: Boolean, default: false, description: 'Only return production environments.' })
  @IsFlag()
  readonly production?: boolean;

  @ApiPropertyOptional({
    example: 'checkout/production',
    description: 'Only return the project with this name or ID and its environments, or this `PROJECT/ENVIRONMENT`.',
  })
  @IsOptional()
  @IsNonEmptyStringUpTo(500)
  readonly project?: string;
}

export class UserLeftoversQuery {
  @ApiPropertyOptional({
    example: '5d0c7a52-1f7e-4b43-8f0e-9d6f1c2b3a41',
    description: 'Only cover the projects and environments in which this team has a role.',
  })
  @IsOptional()
  @IsNonEmptyStringUpTo(100)
  readonly teamId?: string;
}

const accessKinds = ['user', 'group', 'token', 'api-key'] as const;
const accessPaths = [
  'role',
  'team',
  'group',
  'system-admin',
  'token',
  'backup',
  'api-key',
  'link-to-owner',
  'link-to-consumer',
] as const;

/** One way in which a user, SSO group, API token or API key reaches a project's configs. */
export class AccessDto {
  @ApiProperty({
    enum: accessKinds,
    example: 'user',
    description: 'A `group` also stands for the members of an SSO group who have not signed in yet.',
  })
  readonly kind: (typeof accessKinds)[number];

  @ApiProperty({
    example: 'ada@example.com',
    description: 'The email address, or the name of the group, token or key.',
  })
  readonly name: string;

  @ApiPropertyOptional({ description: "The ID of the user, of the token's owner, or of the API key's creator." })
  readonly userId?: string;

  @ApiPropertyOptional({ example: 'ada@example.com', description: "That user's email address, unless it was erased." })
  readonly email?: string;

  @ApiPropertyOptional({
    enum: ['suspended', 'deleted'],
    description:
      "A suspended user's access, and that of their tokens, returns when they sign in. API keys keep working.",
  })
  readonly userState?: 'suspended' | 'deleted';

  @ApiProperty({
    enum: roleNames,
    enumName: 'RoleName',
    example: 'editor',
    description: 'What this path allows. A `viewer` reads, and the others also change configs, as protection permits.',
  })
  readonly role: RoleName;

  @ApiProperty({
    enum: accessPaths,
    example: 'team',
    description:
      '`link-to-owner` is access to a project from which this one has linked configs. `link-to-consumer` is access ' +
      'to a project that has linked, or may link, configs of this one.',
  })
  readonly via: (typeof accessPaths)[number];

  @ApiPropertyOptional({
    type: [String],
    example: ['payments'],
    description: 'The name of the team or SSO group, or the names of the linked projects.',
  })
  readonly through?: readonly string[];

  @ApiPropertyOptional({
    type: [String],
    example: ['kafka'],
    description: 'The keys or patterns to which the access is limited. Absent if it covers all configs.',
  })
  readonly configs?: readonly string[];

  @ApiPropertyOptional({ example: 'Xk3f', description: 'The last characters of an API key.' })
  readonly hint?: string;

  @ApiPropertyOptional({ format: 'date-time', description: 'When a token or a replaced API key expires.' })
  readonly expiresAt?: string;

  @ApiPropertyOptional({
    example: '2026-01-31',
    description: 'The day in UTC on which an API key was last used, up to a minute late. Absent if no use is recorded.',
  })
  readonly lastUsedOn?: string;

  @ApiPropertyOptional({
    example: '2026-01-01',
    description:
      'For an API key, the day in UTC on which the cluster began to store uses. A key without `lastUsedOn` may have ' +
      'been used before then. Absent if the cluster has stored none yet.',
  })
  readonly useRecordedSince?: string;
}

export class ProjectAccessDto extends ProjectLabelDto {
  @ApiProperty({ example: true })
  readonly isProtected: boolean;

  @ApiProperty({ type: [AccessDto], description: 'A user is listed once for each path.' })
  readonly access: readonly AccessDto[];
}
