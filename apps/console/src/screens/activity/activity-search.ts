import { stringParams } from '../../shell/search-params';
import { timeParams } from '../../ui/timeline/time-search';

/**
 * Reads the feed's filters from the URL. `who` is the author's ID, `where` is the ID of a project or an environment, and
 * `environment` is a name that several projects may use.
 */
export const readActivitySearch = (search: Record<string, unknown>) => ({
  ...(String(search.production) === 'true' && { production: true }),
  ...stringParams(search, 'who', 'where', 'environment', 'key', ...timeParams),
});

export type ActivitySearch = ReturnType<typeof readActivitySearch>;
