import { hasCode } from './problem';

/**
 * Sends a request with `newParams`, and retries without them if the node rejects them, as an older node does during a
 * rolling upgrade.
 */
export const withParamFallback = <Params extends object, Result>(
  newParams: Params,
  send: (params: Partial<Params>) => Promise<Result>,
): Promise<Result> =>
  send(newParams).catch((error: unknown) => {
    if (hasCode(error, 'validation-failed')) return send({});
    throw error;
  });

/** Returns the items of a list. A cluster that does not have the feature yet has none. */
export const emptyOnOlderNodes = <Item>(list: Promise<{ readonly items: readonly Item[] }>): Promise<readonly Item[]> =>
  list.then(
    ({ items }) => items,
    (error: unknown) => {
      if (hasCode(error, 'cluster-upgrading', 'route-not-found')) return [];
      throw error;
    },
  );
