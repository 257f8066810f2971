export { decodeProperties, decodeText, isLatin1 } from './decode-text';
export { FileFormatError } from './file-format-error';
export type { FileWarning } from './file-format-error';
export { inferSchema } from './infer-schema';
export { parseProperties, readProperties } from './read-properties';
export type { PropertyEntry } from './read-properties';
export { readToml } from './read-toml';
export { writeToml } from './write-toml';
