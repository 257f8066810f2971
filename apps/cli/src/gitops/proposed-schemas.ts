/** Holds what `cg import` writes besides configs. Config keys never start with a dot. */
export const importFolderName = '.import';

/** The file with the schema that `cg apply` creates for a new config that has no entry in `.schemas.yaml`. */
export const proposedSchemaName = (key: string): string => `${importFolderName}/schemas/${key}.json`;
