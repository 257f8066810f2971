import { stringParams } from '../../shell/search-params';
import { timeParams } from '../../ui/timeline/time-search';

/** Reads the audit log filters from the URL. `who` is the actor, and `what` is the category. */
export const readAuditSearch = (search: Record<string, unknown>) =>
  stringParams(search, 'who', 'what', 'project', 'config', 'production', ...timeParams);

export type AuditSearch = ReturnType<typeof readAuditSearch>;
