import { beforeDeadline, type Deadline } from '../../../common/deadline';
import type { RequestContext } from '../../../common/http/request-context';
import { reject } from '../../../common/problems/rejected';
import { hintJobs, mayHaveDuplicateProperties } from '../../../content/configs/warnings/hint-jobs';

/** All items of a preview together may wait this share of the request's time, because its risks are checked later. */
const timeShare = 0.2;
const hintDeadlines = new WeakMap<Deadline, Deadline>();

/** Returns the `springWarnings` of a previewed item. They are hints, so there are none if their thread is too busy. */
export async function findSpringWarnings(
  key: string,
  content: string | null,
  { deadline }: RequestContext,
): Promise<readonly string[]> {
  if (content === null || !mayHaveDuplicateProperties(content)) return [];
  const hintDeadline = hintDeadlines.get(deadline) ?? deadline.forStep(deadline.remainingMs * timeShare);
  hintDeadlines.set(deadline, hintDeadline);
  const warnings = hintJobs.findSpringWarnings({ key, content }, hintDeadline);
  return beforeDeadline(hintDeadline, warnings, () => reject('timeout')).catch(() => []);
}
