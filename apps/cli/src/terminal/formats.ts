/** The values of `--output`. */
export const outputFormatNames = ['table', 'json', 'yaml', 'env'] as const;
