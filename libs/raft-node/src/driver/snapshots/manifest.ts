/**
 * The `data` of the core's Snapshot. It names the node from which to download the content, and lists the snapshot's
 * files. The history (the append-only tables) is not listed, because the receiver downloads only the part that it
 * lacks.
 */
export interface Manifest {
  readonly id: string;
  /** The node that has the content. */
  readonly nodeId: string;
  readonly files: readonly ManifestFile[];
}

export interface ManifestFile {
  readonly name: string;
  readonly size: number;
  readonly sha256: string;
}

/** The name of the file in which the receiver collects all parts of the history. */
export const HISTORY_FILE = 'history';

export function encodeManifest(manifest: Manifest): Buffer {
  return Buffer.from(JSON.stringify(manifest));
}

/**
 * Throws if the data is malformed. Names are used as file names, so any that could escape the directory is rejected.
 */
export function decodeManifest(data: Uint8Array): Manifest {
  const { id, nodeId, files } = JSON.parse(Buffer.from(data).toString()) as Record<string, unknown>;
  if (typeof id !== 'string' || !/^[0-9a-f]{16,64}$/.test(id))
    throw new RangeError('the snapshot manifest has no valid ID');
  if (typeof nodeId !== 'string' || nodeId === '') throw new RangeError('the snapshot manifest has no node ID');
  if (!Array.isArray(files)) throw new RangeError('the snapshot manifest has no file list');
  return { id, nodeId, files: files.map(parseFile) };
}

function parseFile(value: { name?: unknown; size?: unknown; sha256?: unknown } | null): ManifestFile {
  const { name, size, sha256 } = value ?? {};
  const isValidName =
    typeof name === 'string' && /^[A-Za-z0-9][A-Za-z0-9._-]{0,99}$/.test(name) && name !== HISTORY_FILE;
  const isValidSize = Number.isSafeInteger(size) && (size as number) >= 0;
  if (!isValidName || !isValidSize || typeof sha256 !== 'string')
    throw new RangeError('the snapshot manifest has a malformed file entry');
  return { name, size: size as number, sha256 };
}
