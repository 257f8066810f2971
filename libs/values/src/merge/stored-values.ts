// Contents and inverses as table columns hold them: JSON text, or null for a missing value.
import { jsonText } from '../json/json-text';
import { parseStored } from '../json/parse-json';
import type { Inverse } from './inverse';
import type { MaybeJson } from './merge-documents';

/** The state of a config before a temporary change. The `temporary_values` table documents each field. */
export interface OriginalValues {
  readonly inverse: string | null;
  readonly schemaId: string | null;
  readonly baseVersion: number | null;
  readonly promotedVersion: number | null;
}

export const parseContent = (text: string | null | undefined): MaybeJson =>
  text === null || text === undefined ? undefined : parseStored(text);
export const parseInverse = (text: string | null): Inverse | undefined => parseContent(text) as Inverse | undefined;
export const serializeOrNull = (value: Inverse | MaybeJson): string | null =>
  value === undefined ? null : jsonText(value);
