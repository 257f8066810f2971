import type { ConfigEntity } from '../../content/configs/tables/config.entity';

/** The field that tells a service that the content holds the values of secrets. */
export const secretsField = (hasSecrets: boolean): string => (hasSecrets ? '"hasSecrets":true,' : '');

/** Wraps the content, which is already canonical JSON, in the response envelope. */
export const toConfigJson = (
  { key, version, content }: Pick<ConfigEntity, 'key' | 'version' | 'content'>,
  hasSecrets = false,
): string => `{"key":${JSON.stringify(key)},"version":${version},${secretsField(hasSecrets)}"content":${content}}`;

/** The size of one socket write: large enough to be efficient, and small enough to buffer per client. */
const chunkCharacters = 64 * 1024;

/** A chunk of the JSON response with all configs of a project. The same rows always produce the same chunks. */
export interface ProjectChunk {
  readonly bytes: Buffer;
  /** The position of the first row after this chunk. The response is complete when it is past the last row. */
  readonly nextRow: number;
}

/** The fields of a project response other than `items`. */
export interface ProjectHead {
  readonly index: number;
  /** The keys of configs that exist but are omitted, because this node cannot decrypt their secrets. */
  readonly unavailable?: readonly string[];
}

/** Builds the chunk that starts at `firstRow`. A chunk exceeds the target size by at most its last config. */
export function buildProjectChunk(head: ProjectHead, rows: readonly ConfigEntity[], firstRow: number): ProjectChunk {
  const parts = firstRow === 0 ? [`${JSON.stringify(head).slice(0, -1)},"items":[`] : [];
  let next = firstRow;
  for (let characters = 0; characters < chunkCharacters && next < rows.length; next++) {
    const row = rows[next]!;
    const text = toConfigJson(row, Boolean(row.secrets));
    parts.push(next === 0 ? text : `,${text}`);
    characters += text.length;
  }
  if (next >= rows.length) parts.push(']}');
  return { bytes: Buffer.from(parts.join('')), nextRow: next };
}

/** Lazily yields the JSON response with all configs of a project, in chunks. */
export function* projectChunks(head: ProjectHead, rows: readonly ConfigEntity[]): Generator<Buffer> {
  let next = 0;
  do {
    const chunk = buildProjectChunk(head, rows, next);
    next = chunk.nextRow;
    yield chunk.bytes;
  } while (next < rows.length);
}
