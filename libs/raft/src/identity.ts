/**
 * A member is a node plus one incarnation of its disk, written `node#incarnation`. Votes, acknowledgements and
 * configurations all refer to members, so promises that a node made before its disk was wiped never count for its new
 * disk. The core treats the ID as an opaque string.
 */
export type MemberId = string;

export function memberId(node: string, incarnation: string): MemberId {
  return `${node}#${incarnation}`;
}

/** Returns a member's node ID. An ID without an incarnation is returned unchanged. */
export function nodeOf(member: MemberId): string {
  const separator = member.indexOf('#');
  return separator < 0 ? member : member.slice(0, separator);
}
