import { conflictProblems } from './conflict.problems';
import type { Problem } from './problem';
import { requestProblems } from './request.problems';
import { serverProblems } from './server.problems';
import { unprocessableProblems } from './unprocessable.problems';

/**
 * Every problem that the API can return, with its HTTP status, title and explanation. The catalogue is served at
 * /problems/<code>, feeds the OpenAPI document, and defines the codes that a `Rejected` may carry.
 */
const catalogue = { ...requestProblems, ...conflictProblems, ...unprocessableProblems, ...serverProblems };

export type ProblemCode = keyof typeof catalogue;
export const problems: Readonly<Record<ProblemCode, Problem>> = catalogue;
export const problemCodes = Object.keys(catalogue) as readonly ProblemCode[];
