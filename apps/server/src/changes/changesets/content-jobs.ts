import { planExpiry, planUndo } from '@config-guardian/values';
import { findOwnedPaths } from './owned-paths';
import { findOverlaps, patchContent } from './patches/patch-content';
import { findSpringWarnings } from './warnings/spring-warnings';
import { findRevivedPath, findTakenPath } from './temporary-paths';

/** The pure computations on contents that `ContentWorker` runs. */
const jobs = {
  findOverlaps,
  findOwnedPaths,
  findRevivedPath,
  findSpringWarnings,
  findTakenPath,
  patchContent,
  planExpiry,
  planUndo,
};

export type JobName = keyof typeof jobs;
export type JobInput<Name extends JobName> = Parameters<(typeof jobs)[Name]>[0];
export type JobResult<Name extends JobName> = ReturnType<(typeof jobs)[Name]>;

export interface ContentJob<Name extends JobName = JobName> {
  readonly name: Name;
  readonly input: JobInput<Name>;
}

export const runJob = <Name extends JobName>({ name, input }: ContentJob<Name>): JobResult<Name> =>
  jobs[name](input as never) as JobResult<Name>;
