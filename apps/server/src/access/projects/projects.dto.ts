import { ApiProperty, ApiPropertyOptional, IntersectionType, PickType } from '@nestjs/swagger';
import { ArrayMaxSize, ArrayNotEmpty, IsIn, IsInt, IsOptional, Matches, Max, Min, ValidateIf } from 'class-validator';
import { RestorableDto, DeletedFlag } from '../../common/http/deleted-items';
import { DryRunQuery } from '../../common/http/deletion-preview';
import { IsFlag } from '../../common/http/validation/is-flag';
import { IsName, nameSchema } from '../../common/http/validation/is-name';
import { WarningsQuery } from '../../common/http/warnings.dto';
import { SearchQuery } from '../../common/http/pagination/page';
import { NamedTeamDto } from '../roles/named-team.dto';
import type { RoleName } from '../roles/role.entity';
import { roleNames } from '../roles/role.rules';
import { UserDto } from '../users/users.dto';
import { IsNonEmptyStringUpTo, IsStringUpTo } from '../../common/http/validation/bounds';
import { abilities, type Ability } from './project-abilities';

const exampleProjectId = '7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22';
const nameProperty = {
  ...nameSchema,
  example: 'checkout',
  description: 'Must be unique. A new name must not contain `/`. Leading and trailing whitespace is trimmed.',
};
const descriptionProperty = {
  type: String,
  nullable: true,
  maxLength: 2000,
  example: 'Settings of the checkout service',
};
const apiKeyProperty = {
  pattern: '^cfg_[A-Za-z0-9_-]{43}$',
  example: 'cfg_3Jb0f8sKq2Vw7xYzA1BcD4EfG5hI6jK8lM9nO0pQrSt',
  description: 'The API key. It is returned only once, and not on a retry with the same Idempotency-Key.',
};
const myRoleProperty = {
  type: String,
  enum: [...roleNames, null],
  nullable: true,
  example: 'admin',
  description: 'Your role in the project. Null for a system administrator without one.',
};

export class CreateProjectDto {
  @ApiProperty(nameProperty)
  @IsName()
  readonly name: string;

  @ApiPropertyOptional(descriptionProperty)
  @IsOptional()
  @IsStringUpTo(2000)
  readonly description?: string | null;

  @ApiPropertyOptional({
    example: exampleProjectId,
    description:
      'The ID of a project whose environments, roles, protections, safeguards and `editorsCreateConfigs` are ' +
      'copied atomically. Configs, secrets, API keys, webhooks, Prometheus checks and retention policies are not copied.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsNonEmptyStringUpTo(200)
  readonly like?: string;
}

export class UpdateProjectDto {
  @ApiPropertyOptional(nameProperty)
  @ValidateIf((_dto, value) => value !== undefined)
  @IsName()
  readonly name?: string;

  @ApiPropertyOptional(descriptionProperty)
  @IsOptional()
  @IsStringUpTo(2000)
  readonly description?: string | null;
}

const listedEnvironments = ['environments', 'environments-without-base'] as const;

export class SearchProjectsQuery extends SearchQuery {
  @ApiPropertyOptional({ description: 'Return only the items with these IDs: a comma-separated list of up to 200.' })
  @IsOptional()
  @Matches(/^[^,]{1,200}(,[^,]{1,200}){0,199}$/, { message: 'must be a comma-separated list of 1 to 200 IDs' })
  readonly ids?: string;
}

export class ListProjectsQuery extends SearchProjectsQuery {
  @ApiPropertyOptional({
    enum: listedEnvironments,
    description:
      'Includes all environments in the list, or only those whose base project you cannot see. The latter are ' +
      'sorted and searched as `PROJECT/ENVIRONMENT`.',
  })
  @IsOptional()
  @IsIn(listedEnvironments)
  readonly include?: (typeof listedEnvironments)[number];

  @DeletedFlag('Lists only the deleted projects and environments that you can restore.')
  readonly deleted?: boolean;

  @ApiPropertyOptional({
    type: Boolean,
    default: false,
    description: 'Lists only the projects that you can name in `like` when you create a project.',
  })
  @IsFlag()
  readonly copyable?: boolean;
}

export class DeleteProjectQuery extends IntersectionType(DryRunQuery, PickType(WarningsQuery, ['accept'])) {
  @IsOptional()
  @IsIn(['environments'])
  readonly include?: 'environments';
}

export class RestoreProjectDto {
  @ApiPropertyOptional({ ...nameProperty, description: 'A new name, in case the old one has been reused.' })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsName()
  readonly name?: string;
}

export class ProjectDto extends RestorableDto {
  @ApiProperty({ example: exampleProjectId })
  readonly id: string;

  @ApiProperty({ example: 'checkout' })
  readonly name: string;

  @ApiProperty(descriptionProperty)
  readonly description: string | null;

  @ApiProperty({ example: 'QrSt', description: 'The last characters of the default API key.' })
  readonly apiKeyHint: string;

  @ApiProperty({
    type: String,
    nullable: true,
    example: null,
    description: 'For an environment, the ID of its base project.',
  })
  readonly parentId: string | null;

  @ApiProperty({ type: String, nullable: true, example: null, description: 'For an environment, its name.' })
  readonly environment: string | null;

  @ApiProperty(myRoleProperty)
  readonly myRole: RoleName | null;

  @ApiPropertyOptional({
    type: String,
    nullable: true,
    example: null,
    description: 'For an environment, the name of its base project. Present only in lists.',
  })
  readonly parentName?: string | null;

  @ApiPropertyOptional({ example: false, description: 'Whether changes require approval. Present only in lists.' })
  readonly isProtected?: boolean;

  @ApiPropertyOptional({
    example: false,
    description: 'Whether the project has environments, even if you have no role in them. Present only in lists.',
  })
  readonly hasEnvironments?: boolean;
}

const newApiKeyProperty = {
  ...apiKeyProperty,
  description: `${apiKeyProperty.description} With \`like\`, it is returned only where you are an admin of the copy.`,
};

export class CopiedEnvironmentDto {
  @ApiProperty({ example: '5d0c7a52-1f7e-4b43-8f0e-9d6f1c2b3a41' })
  readonly id: string;

  @ApiProperty({ example: 'production' })
  readonly name: string;

  @ApiProperty({ example: true, description: 'Whether changes require approval.' })
  readonly isProtected: boolean;

  @ApiPropertyOptional(newApiKeyProperty)
  readonly apiKey?: string;
}

export const leftOutKinds = ['configs', 'secrets', 'api-keys', 'webhooks', 'checks', 'retention'] as const;
export type LeftOutKind = (typeof leftOutKinds)[number];

export class CreatedProjectDto extends ProjectDto {
  @ApiPropertyOptional(newApiKeyProperty)
  readonly apiKey?: string;

  @ApiPropertyOptional({ type: [CopiedEnvironmentDto], description: 'With `like`: the new environments, by name.' })
  readonly environments?: readonly CopiedEnvironmentDto[];

  @ApiPropertyOptional({
    enum: leftOutKinds,
    isArray: true,
    example: ['configs', 'webhooks'],
    description: 'With `like`: what the source or its environments have, and the copy does not.',
  })
  readonly leftOut?: readonly LeftOutKind[];
}

export class RegenerateApiKeyDto {
  @ApiPropertyOptional({
    type: 'integer',
    minimum: 0,
    maximum: 604_800,
    default: 0,
    example: 3600,
    description: 'The number of seconds for which the old key stays valid.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsInt({ message: 'gracePeriodSeconds must be an integer from 0 to 604800' })
  @Min(0, { message: 'gracePeriodSeconds must be an integer from 0 to 604800' })
  @Max(604_800, { message: 'gracePeriodSeconds must be an integer from 0 to 604800' })
  readonly gracePeriodSeconds?: number;
}

export class RegeneratedApiKeyDto {
  @ApiPropertyOptional(apiKeyProperty)
  readonly apiKey?: string;

  @ApiProperty({ example: 'QrSt' })
  readonly apiKeyHint: string;

  @ApiProperty({
    type: String,
    format: 'date-time',
    nullable: true,
    example: '2026-01-31T13:00:00.000Z',
    description: 'When the old key expires, or null if all previous keys were revoked.',
  })
  readonly previousKeyExpiresAt: string | null;

  @ApiPropertyOptional({ type: [String], example: ['orders'], description: 'The named keys, if any. They stay valid.' })
  readonly remainingKeys?: readonly string[];
}

/** Without uppercase letters, an API key that is pasted in place of a name does not reach the audit log. */
export const keyNamePattern = /^[a-z0-9][a-z0-9._-]{0,63}$/;
const maxPatterns = 50;
const patternsMessage = `configs must be a list of 1 to ${maxPatterns} config keys or prefixes such as orders-*, or be omitted to permit all configs`;
const patternsProperty = {
  type: [String] as [StringConstructor],
  example: ['orders', 'orders-*'],
  description:
    'The configs that the key can read: config keys, or prefixes followed by `*`. Without a list, it reads all.',
};

export class CreateApiKeyDto {
  @ApiProperty({ pattern: keyNamePattern.source, example: 'orders' })
  @Matches(keyNamePattern, {
    message: 'name must be 1 to 64 lowercase letters, digits or . _ -, and start with a letter or digit',
  })
  readonly name: string;

  @ApiPropertyOptional({ ...patternsProperty, minItems: 1, maxItems: maxPatterns })
  @ValidateIf((_dto, value) => value !== undefined)
  @ArrayNotEmpty({ message: patternsMessage })
  @ArrayMaxSize(maxPatterns, { message: patternsMessage })
  @Matches(/^[A-Za-z0-9][A-Za-z0-9._-]{0,254}\*?$/, { each: true, message: patternsMessage })
  readonly configs?: readonly string[];
}

export class ApiKeyDto {
  @ApiProperty({ example: 'orders' })
  readonly name: string;

  @ApiProperty({ ...patternsProperty, nullable: true })
  readonly configs: readonly string[] | null;

  @ApiProperty({ example: 'QrSt', description: 'The last characters of the key.' })
  readonly hint: string;
}

export class CreatedApiKeyDto extends ApiKeyDto {
  @ApiProperty({ example: exampleProjectId })
  readonly projectId: string;

  @ApiPropertyOptional(apiKeyProperty)
  readonly apiKey?: string;
}

export class ProjectPermissionsDto {
  @ApiProperty(myRoleProperty)
  readonly role: RoleName | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: 'shop-developers',
    description:
      'The SSO group that grants you this role, or null if it was granted to you directly or through a team.',
  })
  readonly group: string | null;

  @ApiPropertyOptional({ type: NamedTeamDto, description: 'Present if a team grants you this role.' })
  readonly team?: NamedTeamDto;

  @ApiProperty({ description: 'Whether you are a system administrator.', example: false })
  readonly isAdmin: boolean;

  @ApiProperty({ enum: abilities, enumName: 'Ability', isArray: true, example: ['project.read', 'config.read'] })
  readonly permissions: readonly Ability[];

  @ApiProperty({ example: false, description: 'Whether you can create a project like this one.' })
  readonly mayCopy: boolean;
}

export class ProjectRoleDto {
  @ApiProperty({ example: exampleProjectId })
  readonly projectId: string;

  @ApiProperty({ example: 'checkout' })
  readonly projectName: string;

  @ApiPropertyOptional({ example: exampleProjectId, description: 'For an environment, the ID of its base project.' })
  readonly parentId?: string;

  @ApiPropertyOptional({ example: 'shop', description: 'For an environment, the name of its base project.' })
  readonly parentName?: string;

  @ApiProperty({ enum: roleNames, enumName: 'RoleName', example: 'editor' })
  readonly role: RoleName;
}

export class MeDto extends UserDto {
  @ApiProperty({ type: [ProjectRoleDto] })
  readonly roles: readonly ProjectRoleDto[];

  @ApiPropertyOptional({
    description: 'Present while your SSO groups cannot be read, and so grant nothing. It says why.',
  })
  readonly groupsWarning?: string;
}
