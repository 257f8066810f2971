import { applyDecorators } from '@nestjs/common';
import { ApiProperty, ApiPropertyOptional, ApiQuery, ApiResponse } from '@nestjs/swagger';
import { LeftoversDto } from './leftovers.dto';
import { IsFlag } from './validation/is-flag';

export class AffectedEnvironmentDto {
  @ApiProperty({ example: '5d0c7a52-1f7e-4b43-8f0e-9d6f1c2b3a41' })
  readonly projectId: string;

  @ApiProperty({ example: 'production' })
  readonly name: string;

  @ApiProperty({ type: 'integer', example: 12, description: 'The number of its configs that the deletion affects.' })
  readonly configs: number;

  @ApiProperty({ type: 'integer', example: 7, description: 'The number of instances connected to it.' })
  readonly instances: number;
}

export class RevokedTokenDto {
  @ApiProperty({ example: '9b1f6c1e-3c55-4a0b-8d0e-2f4a7c9d1e33' })
  readonly id: string;

  @ApiProperty({ example: 'CI deploy' })
  readonly name: string;

  @ApiProperty({ type: String, nullable: true, example: '2026-01-31', description: 'A day in UTC, or null if unused.' })
  readonly lastUsedOn: string | null;
}

export class AdministeredProjectDto {
  @ApiProperty({ example: '5d0c7a52-1f7e-4b43-8f0e-9d6f1c2b3a41' })
  readonly projectId: string;

  @ApiProperty({ example: 'production', description: 'The name of the project or environment.' })
  readonly projectName: string;

  @ApiPropertyOptional({ example: 'checkout', description: 'For an environment, the name of its base project.' })
  readonly parentName?: string;
}

export class DependentConfigsDto {
  @ApiProperty({ type: 'integer', example: 1, description: 'Their number, including those that are not named.' })
  readonly count: number;

  @ApiProperty({
    type: [String],
    example: ['limits in checkout/production'],
    description: 'The first few in the projects that you can see, for display.',
  })
  readonly names: readonly string[];
}

/** The result of a dry-run delete. */
export class DeletionPreviewDto {
  @ApiProperty({ example: 'checkout', description: 'The name, key, email address or URL of the resource.' })
  readonly name: string;

  @ApiPropertyOptional({
    example: '7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22',
    description: 'The project that contains the resource. Absent for schemas, users and projects.',
  })
  readonly projectId?: string;

  @ApiPropertyOptional({ example: 'production', description: 'The name of that project or environment.' })
  readonly projectName?: string;

  @ApiPropertyOptional({
    example: 'checkout',
    description: 'The name of the base project. Only for resources in an environment.',
  })
  readonly parentName?: string;

  @ApiProperty({
    type: 'integer',
    example: 12,
    description: 'The number of configs that would be deleted, excluding those in environments.',
  })
  readonly configs: number;

  @ApiProperty({
    type: [AffectedEnvironmentDto],
    description:
      'The affected environments. Deleting a project also deletes its environments. A deleted config remains in ' +
      'the environments it was promoted to until the deletion is promoted too.',
  })
  readonly environments: readonly AffectedEnvironmentDto[];

  @ApiProperty({
    type: 'integer',
    example: 9,
    description: 'The number of instances that use the resource, including in environments.',
  })
  readonly instances: number;

  @ApiPropertyOptional({
    type: [String],
    example: ['node-3'],
    description: 'Nodes that are unreachable or have just started. If any are listed, `instances` may be too low.',
  })
  readonly unreachableNodes?: readonly string[];

  @ApiPropertyOptional({
    type: 'integer',
    example: 1,
    description:
      'For a schema, the number of open or scheduled change requests that need it. Absent if there are none.',
  })
  readonly changeRequests?: number;

  @ApiPropertyOptional({
    type: DependentConfigsDto,
    description:
      'For a schema, the deleted configs that last used it. Restoring them then needs another schema. Absent if ' +
      'there are none.',
  })
  readonly deletedConfigs?: DependentConfigsDto;

  @ApiPropertyOptional({
    type: [RevokedTokenDto],
    description: 'For a user, their API tokens that have not expired. Absent if there are none.',
  })
  readonly tokens?: readonly RevokedTokenDto[];

  @ApiPropertyOptional({
    type: [AdministeredProjectDto],
    description:
      'For a user, the projects and environments in which no other active user has the admin role, directly or ' +
      'through a team or an SSO group. Absent if there are none.',
  })
  readonly soleAdminOf?: readonly AdministeredProjectDto[];

  @ApiPropertyOptional({
    type: LeftoversDto,
    description: 'For a user, what remains after the deletion. Absent if nothing does.',
  })
  readonly leftovers?: LeftoversDto;

  @ApiProperty({
    type: String,
    format: 'date-time',
    nullable: true,
    example: '2026-02-01T12:00:00.000Z',
    description:
      'The deadline for restoring the resource if it is deleted now, or null if it cannot be restored. A config ' +
      'can be restored for as long as its project exists, which is shown as the year 9999.',
  })
  readonly restorableUntil: string | null;
}

/** `restorableUntil` for resources whose revisions are kept as long as their project exists. */
export const restorableForever = '9999-12-31T23:59:59.999Z';

/** The preview for a resource that instances do not use directly. */
export const unusedPreview = (name: string, restorableUntil: string | null = null): DeletionPreviewDto => ({
  name,
  configs: 0,
  environments: [],
  instances: 0,
  restorableUntil,
});

/** Documents a DELETE route that supports `dryRun`. */
export const ApiDeletionPreview = () =>
  applyDecorators(
    ApiQuery({
      name: 'dryRun',
      required: false,
      schema: { type: 'boolean', default: false },
      description:
        'Preview what would be deleted and which instances use it, without deleting anything. If-Match is ignored.',
    }),
    ApiResponse({ status: 200, type: DeletionPreviewDto, description: 'With `dryRun`: a preview of the deletion.' }),
  );

/** The query of a DELETE route whose only parameter is `dryRun`. Documented by `ApiDeletionPreview`. */
export class DryRunQuery {
  @IsFlag()
  readonly dryRun?: boolean;
}
