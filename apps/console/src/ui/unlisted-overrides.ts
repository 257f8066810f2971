/** Stands for the overrides of a config that did not fit into the server's response. */
export const unlistedOverrides = (count: number): string =>
  count === 1 ? '1 override, not listed' : `${count} overrides, too many to list`;
