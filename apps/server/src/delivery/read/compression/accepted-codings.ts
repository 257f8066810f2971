import { LRUCache } from 'lru-cache';

/** The supported content codings, best compression first. */
export const codings = ['br', 'gzip'] as const;
export type Coding = (typeof codings)[number];

/** The content codings that a client accepts (RFC 9110, section 12.5.3). */
export interface AcceptedCodings {
  /** The codings that the client ranks at least as high as no compression, best first. */
  readonly preferred: readonly Coding[];
  /** Whether the client accepts an uncompressed body. */
  readonly acceptsIdentity: boolean;
}

const identityOnly: AcceptedCodings = { preferred: [], acceptsIdentity: true };

/** Clients send the same few header values over and over. */
const cache = new LRUCache<string, AcceptedCodings>({ max: 200 });
const maxCachedHeaderLength = 200;

export function acceptedCodings(header: string | undefined): AcceptedCodings {
  // A client that omits the header may be unable to decompress. curl and many libraries decompress only if they
  // requested compression.
  if (header === undefined) return identityOnly;
  const cached = cache.get(header);
  if (cached) return cached;
  const accepted = parse(header);
  if (header.length <= maxCachedHeaderLength) cache.set(header, accepted);
  return accepted;
}

const elementPattern = /^([\w!#$%&'*+.^`|~-]+)(?:[\t ]*;[\t ]*q=(0(?:\.\d{0,3})?|1(?:\.0{0,3})?))?$/i;

function parse(header: string): AcceptedCodings {
  const weights = new Map<string, number>();
  for (const part of header.split(',')) {
    const [, name, weight = '1'] = elementPattern.exec(part.trim()) ?? [];
    if (name !== undefined) weights.set(name.toLowerCase().replace(/^x-(?=gzip$)/, ''), Number(weight));
  }
  const wildcard = weights.get('*');
  const identityWeight = weights.get('identity') ?? wildcard;
  const weightOf = (coding: Coding): number => weights.get(coding) ?? wildcard ?? 0;
  const preferred = codings.filter((coding) => weightOf(coding) > 0 && weightOf(coding) >= (identityWeight ?? 0));
  return { preferred: preferred.sort((a, b) => weightOf(b) - weightOf(a)), acceptsIdentity: identityWeight !== 0 };
}
