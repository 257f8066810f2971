import { ApiProperty } from '@nestjs/swagger';
import type { StateView } from '../../storage/consensus/state/state';
import { exampleSchemaId } from './schemas.dto';
import { schemas } from './schemas.table';

/** Returns null if the schema has been deleted. */
export const schemaName = (state: StateView, schemaId: string): string | null =>
  state.of(schemas).get(schemaId)?.name ?? null;

export const schemaNameProperty = {
  type: String,
  nullable: true,
  example: 'database',
  description: 'The current name of the schema, or null if it has been deleted.',
};

/** A schema version with its display name. */
export class NamedSchemaDto {
  @ApiProperty({
    type: String,
    nullable: true,
    example: exampleSchemaId,
    description: 'The ID of the schema, or null if an import would create it.',
  })
  readonly id: string | null;

  @ApiProperty(schemaNameProperty)
  readonly name: string | null;

  @ApiProperty({ type: 'integer', minimum: 1, example: 1 })
  readonly version: number;
}

export const namedSchema = (
  state: StateView,
  { schemaId, schemaVersion }: { readonly schemaId: string; readonly schemaVersion: number },
): NamedSchemaDto => ({ id: schemaId, name: schemaName(state, schemaId), version: schemaVersion });

/** The schemas in effect before and after a change. Null on a side that has no content. */
export const previousSchemaProperty = {
  type: NamedSchemaDto,
  nullable: true,
  description: 'The schema before the change, or null if the config did not exist.',
};
export const schemaProperty = {
  type: NamedSchemaDto,
  nullable: true,
  description: 'The schema that the content is validated against, or null for a deletion.',
};
