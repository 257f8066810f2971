/** A placeholder for overrides that did not fit in the server's response. */
export const describeUnlistedOverrides = (count: number): string =>
  count === 1 ? '1 override, not listed' : `${count} overrides, too many to list`;
