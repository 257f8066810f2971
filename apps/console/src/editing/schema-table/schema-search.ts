/** The URL search parameters of a schema screen. The table is the default tab. */
export interface SchemaSearch {
  readonly tab?: 'json';
}

export interface NewSchemaSearch extends SchemaSearch {
  /** The project that will own the schema. */
  readonly project?: string;
}

export const readSchemaSearch = ({ tab }: Record<string, unknown>): SchemaSearch => (tab === 'json' ? { tab } : {});

export const readNewSchemaSearch = ({ project, ...others }: Record<string, unknown>): NewSchemaSearch => ({
  ...readSchemaSearch(others),
  ...(project !== undefined && project !== '' && { project: String(project) }),
});
