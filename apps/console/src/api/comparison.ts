import { expensive } from './freshness';
import { api, type ApiSchemas, dataOf } from './client';
import { pagedQuery } from './queries';

export type Compared = ApiSchemas['ComparedConfigDto'];

/** The differences between two projects, or between a point in time and now. `left` may be `ID@TIME`. */
export const comparisonQuery = (left: string, right: string) => ({
  ...pagedQuery(['project', right, 'configs', 'comparison', left], (cursor, signal) => {
    const query = { left, right, differing: true, markRemoved: true, limit: 50, cursor };
    return dataOf(api.GET('/v1/compare', { params: { query }, signal }));
  }),
  ...expensive,
});
