import { reject } from '../common/problems/rejected';
import type { ConfigName } from '../configs/checked-changes';
import { configs } from '../configs/configs.table';
import type { StateView } from '../consensus/state/state';

/** Limits of a single changeset. Its log entry is slightly larger. */
export const limits = { items: 200, bytes: 4_500_000 } as const;

/** Whitespace does not count toward the changeset limit, so the request body may be twice as large. */
export const maxBodyBytes = 2 * limits.bytes;

/** Upper bound on the size of an item without its content. */
const bytesAround = 1_500;

/** Returns the size of the item in the log, or the size of its undo if that is larger. `content` is canonical JSON. */
export function bytesOf(state: StateView, item: ConfigName & { readonly content?: string }): number {
  const held = state.of(configs).get(item.projectId, item.key)?.content;
  const { content, ...about } = item;
  const own =
    Buffer.byteLength(JSON.stringify(about)) + (content === undefined ? 0 : nameBytes + writtenBytes(content));
  return Math.max(own, held === undefined ? 0 : writtenBytes(held) + bytesAround);
}

const nameBytes = Buffer.byteLength(',"content":');

/**
 * Returns the size of `text` as a JSON string literal without serializing it, because large contents are measured
 * several times. Canonical JSON has no control characters, so only quotes and backslashes need escaping.
 */
function writtenBytes(text: string): number {
  let bytes = Buffer.byteLength(text) + 2;
  for (let at = 0; at < text.length; at++) {
    const char = text.charCodeAt(at);
    if (char === 0x22 || char === 0x5c) bytes += 1;
  }
  return bytes;
}

/** Rejects a changeset if it, or its undo, does not fit in one log entry. */
export function requireFitting(items: number, bytes: number): void {
  if (items <= limits.items && bytes <= limits.bytes) return;
  const weight = bytes > 0 ? ` and ${bytes} bytes (including the data needed to undo it)` : '';
  const allowed = `A changeset is limited to ${limits.items} items and ${limits.bytes} bytes`;
  reject(
    'payload-too-large',
    `${allowed}, but this one has ${items} items${weight}. Split it into several changesets.`,
  );
}
