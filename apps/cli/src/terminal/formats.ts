/** The values of `--output`. */
export const outputFormatNames = ['table', 'json', 'yaml', 'env', 'csv'] as const;
