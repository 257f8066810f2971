/** The JSON Schema keywords that describe a value without constraining it. */
export const metadataKeywords = ['title', 'description', 'default', 'examples', 'deprecated', 'readOnly', 'writeOnly'];
