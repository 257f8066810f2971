import type { ProblemCode } from '../../common/problems/problems';

/** The problems that a request body can cause, for routes that accept a body but write nothing. */
export const bodyProblems: readonly ProblemCode[] = [
  'malformed-json',
  'request-timeout',
  'payload-too-large',
  'unsupported-media-type',
  'value-not-representable',
];
