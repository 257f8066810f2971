const spanHours = { hour: 1, day: 24, week: 7 * 24 } as const;
export type Span = keyof typeof spanHours;

/** The feed's filters. They are in the URL, so that they can be shared. */
export interface ActivitySearch {
  /** The last hour, day or week. */
  readonly last?: Span;
  /** A user ID. */
  readonly who?: string;
  /** The ID of an environment or of the base project. */
  readonly where?: string;
}

const isSpan = (value: unknown): value is Span => typeof value === 'string' && Object.hasOwn(spanHours, value);

export const readActivitySearch = ({ last, who, where }: Record<string, unknown>): ActivitySearch => ({
  ...(isSpan(last) && { last }),
  ...(who !== undefined && who !== '' && { who: String(who) }),
  ...(where !== undefined && where !== '' && { where: String(where) }),
});

export const startOfSpan = (span: Span, now = Date.now()): string =>
  new Date(now - spanHours[span] * 3_600_000).toISOString();
