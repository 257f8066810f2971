/**
 * The URL parameters of a time range: `last` (`hour`, `day` or `week`), or `around` and `within` (in minutes), or `from`
 * and `to`. The console writes times in UTC, so that a link means the same everywhere. A time without a zone is local.
 */
export const timeParams = ['last', 'around', 'within', 'from', 'to'] as const;

export type TimeSearch = { readonly [Name in (typeof timeParams)[number]]?: string | undefined };
