import type { ColumnOptions } from 'typeorm';

export const sourceProjectIdColumn = {
  name: 'source_project_id',
  type: 'text',
  nullable: true,
  comment: 'For a copy of a shared config, the project that owns it.',
} as const satisfies ColumnOptions;

export const sourceVersionColumn = {
  name: 'source_version',
  type: 'integer',
  nullable: true,
  comment: 'For a copy, the version of the shared config.',
} as const satisfies ColumnOptions;
