import { reject } from '../../common/problems/rejected';
import type { ConfigName } from '../../common/config-name';
import { configs } from '../../content/configs/tables/configs.table';
import type { StateView } from '../../storage/consensus/state/state';

/** Limits of a single changeset. Its log entry is slightly larger. */
export const changesetLimits = { items: 200, bytes: 4_500_000 } as const;

/** Whitespace does not count toward the changeset limit, so the request body may be twice as large. */
export const maxBodyBytes = 2 * changesetLimits.bytes;

/** Upper bound on the size of an item without its content. */
const itemOverheadBytes = 1_500;

/** Returns the size of the item in the log, or the size of its undo if that is larger. `content` is canonical JSON. */
export function itemSizeBytes(state: StateView, item: ConfigName & { readonly content?: string }): number {
  const current = state.of(configs).get(item.projectId, item.key)?.content;
  const { content, ...metadata } = item;
  const contentBytes = content === undefined ? 0 : contentKeyBytes + jsonStringBytes(content);
  const undoBytes = current === undefined ? 0 : jsonStringBytes(current) + itemOverheadBytes;
  return Math.max(Buffer.byteLength(JSON.stringify(metadata)) + contentBytes, undoBytes);
}

const contentKeyBytes = Buffer.byteLength(',"content":');

/**
 * Returns the size of `text` as a JSON string literal without serializing it, because large contents are measured
 * several times. Canonical JSON has no control characters, so only quotes and backslashes need escaping.
 */
function jsonStringBytes(text: string): number {
  let bytes = Buffer.byteLength(text) + 2;
  for (let index = 0; index < text.length; index++) {
    const char = text.charCodeAt(index);
    if (char === 0x22 || char === 0x5c) bytes += 1;
  }
  return bytes;
}

/** Rejects a changeset if it, or its undo, does not fit in one log entry. Omit `bytes` to check only the item count. */
export function enforceChangesetLimits(items: number, bytes = 0): void {
  if (items <= changesetLimits.items && bytes <= changesetLimits.bytes) return;
  const sizeText = bytes > 0 ? ` and ${bytes} bytes (including the data needed to undo it)` : '';
  const limitText = `A changeset is limited to ${changesetLimits.items} items and ${changesetLimits.bytes} bytes`;
  reject(
    'payload-too-large',
    `${limitText}, but this one has ${items} items${sizeText}. Split it into several changesets.`,
  );
}
