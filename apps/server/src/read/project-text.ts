import type { ConfigEntity } from '../configs/config.entity';

/** The content is canonical text already; this only adds the members around it. */
export const plainText = ({ key, version, content }: Pick<ConfigEntity, 'key' | 'version' | 'content'>): string =>
  `{"key":${JSON.stringify(key)},"version":${version},"content":${content}}`;

/** The size of one write to a connection: large enough to be efficient, and small enough to buffer for each client. */
const pieceCharacters = 64 * 1024;

/** A part of the text of all configs of a project. The same rows always give the same pieces. */
export interface ProjectPiece {
  readonly bytes: Buffer;
  /** The position of the first row after this piece; after the last row the text is complete. */
  readonly next: number;
}

/** The fields of a project response besides its items. */
export interface ProjectHead {
  readonly index: number;
  /** The keys of configs that exist but are left out, because this node cannot decrypt their secrets. */
  readonly unavailable?: readonly string[];
}

/** The piece that begins with the row at `place`. A piece is longer than others only by its last config. */
export function projectPiece(head: ProjectHead, rows: readonly ConfigEntity[], place: number): ProjectPiece {
  const parts = place === 0 ? [`${JSON.stringify(head).slice(0, -1)},"items":[`] : [];
  let next = place;
  for (let characters = 0; characters < pieceCharacters && next < rows.length; next++) {
    const text = plainText(rows[next]!);
    parts.push(next === 0 ? text : `,${text}`);
    characters += text.length;
  }
  if (next >= rows.length) parts.push(']}');
  return { bytes: Buffer.from(parts.join('')), next };
}

/** The text of all configs of a project in pieces, each made when it is asked for. */
export function* projectPieces(head: ProjectHead, rows: readonly ConfigEntity[]): Generator<Buffer> {
  let next = 0;
  do {
    const piece = projectPiece(head, rows, next);
    next = piece.next;
    yield piece.bytes;
  } while (next < rows.length);
}
