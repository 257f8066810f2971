/** Reads the named URL search parameters as strings, omitting empty ones. */
export const stringParams = <Name extends string>(search: Record<string, unknown>, ...names: readonly Name[]) =>
  Object.fromEntries(names.flatMap((name) => (search[name] ? [[name, String(search[name])]] : []))) as {
    readonly [Each in Name]?: string;
  };

/**
 * Treats all parameters as strings. The router's default parser would turn some into numbers, e.g. a code made of
 * digits and an `e`.
 */
export const stringSearchOptions = {
  parseSearch: (search: string): Record<string, string> => Object.fromEntries(new URLSearchParams(search)),
  stringifySearch: (search: Record<string, unknown>): string => {
    const entries = Object.entries(search).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, String(value)]],
    );
    return entries.length === 0 ? '' : `?${new URLSearchParams(entries).toString()}`;
  },
};
