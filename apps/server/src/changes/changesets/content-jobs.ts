import { planExpiry, planUndo } from '@config-guardian/values';
import { defineJobs } from '../../common/threads/jobs';
import { findOwnedPaths } from './owned-paths';
import { findOverlaps, patchContent } from './patches/patch-content';
import { hasSetAllFields, repeatsValue } from './warnings/repeated-values';
import { findUntouchedPath } from './warnings/untouched-values';
import { findRevivedPath, findTakenPath } from './temporary-paths';

/** Pure computations on config contents, which run in a worker thread if the input is large. */
export const contentJobs = defineJobs(
  __filename,
  {
    findOverlaps,
    findOwnedPaths,
    findRevivedPath,
    findTakenPath,
    findUntouchedPath,
    hasSetAllFields,
    patchContent,
    planExpiry,
    planUndo,
    repeatsValue,
  },
  { maxWaiting: 64 },
);
