const timeRangeHours = { hour: 1, day: 24, week: 7 * 24 } as const;
export type TimeRange = keyof typeof timeRangeHours;

/** The feed's filters. They are in the URL, so that they can be shared. */
export interface ActivitySearch {
  /** The last hour, day or week. */
  readonly last?: TimeRange;
  /** The user ID of the author. */
  readonly who?: string;
  /** The ID of an environment or of the base project. */
  readonly where?: string;
}

const isTimeRange = (value: unknown): value is TimeRange =>
  typeof value === 'string' && Object.hasOwn(timeRangeHours, value);

export const readActivitySearch = ({ last, who, where }: Record<string, unknown>): ActivitySearch => ({
  ...(isTimeRange(last) && { last }),
  ...(who !== undefined && who !== '' && { who: String(who) }),
  ...(where !== undefined && where !== '' && { where: String(where) }),
});

export const startOfTimeRange = (range: TimeRange, now = Date.now()): string =>
  new Date(now - timeRangeHours[range] * 3_600_000).toISOString();
