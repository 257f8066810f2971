import type { ServerResponse } from 'node:http';

interface SentProblem {
  readonly status: number;
  readonly code: string;
  readonly detail: string;
}

const sentProblems = new WeakMap<ServerResponse, SentProblem>();

export const rememberProblem = (response: ServerResponse, { status, code, detail }: SentProblem): void =>
  void sentProblems.set(response, { status, code, detail });

/** Returns the problem that was sent in this response, if any. */
export const findSentProblem = (response: ServerResponse): SentProblem | undefined => sentProblems.get(response);
