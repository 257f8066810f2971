/** The values of `--output`. */
export const formats = ['table', 'json', 'yaml', 'env'] as const;
