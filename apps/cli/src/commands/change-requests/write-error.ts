// Rewords the server's rejection of a change to one config.
//
// The server locates each problem with a JSON Pointer into the request. A change request is a list of items, so its
// pointers start with `/items/0`, which means nothing to a user who changed one config. A direct write has no list.
import type { ApiError, InputError } from '../../api/api-error';
import { FormatError } from '../../files/file-format';
import { missingSecretHints } from '../shared/missing-secrets';
import { inferredTypeHint, isTypeError } from '../shared/type-hint';

export interface WriteErrorDetails {
  /** The name of an inferred schema that a type error suggests widening. */
  readonly inferredSchema?: string | undefined;
  /** Returns the file and line that a value of the content came from, if they are known. */
  readonly locate?: ((pointer: string) => string | undefined) | undefined;
}

const itemPointer = '/items/0';
const itemContentPointer = '/items/0/content';
/** Captures the path within the config, from the pointer of a change request or of a direct write. */
const pathInContent = /^(?:\/items\/0)?\/content(\/.*)$/s;

/** Returns the error to throw: a `FormatError` that lists the problems in the content, or else `error` with advice. */
export function explainWriteError(
  error: ApiError,
  { inferredSchema, locate }: WriteErrorDetails,
  targetFlags: string,
): Error {
  const problems = error.errors;
  const typeHints = inferredSchema && problems.some(isTypeError) ? [inferredTypeHint(inferredSchema)] : [];
  error.advice = [...typeHints, ...missingSecretHints(problems, targetFlags)];

  const isRequestContentInvalid = problems.some(({ pointer }) => pointer?.startsWith(itemContentPointer));
  if (isRequestContentInvalid) {
    const lines = problems.map((problem) => appendLocation(describeProblem(problem), problem, locate));
    return new FormatError([...lines, ...error.advice]);
  }
  if (locate && error.code === 'content-invalid') {
    // The error's lines begin with one for each problem, in the same order.
    const lines = error.lines.map((line, index) => appendLocation(line, problems[index], locate));
    return new FormatError(lines);
  }
  const [firstProblem] = problems;
  if (firstProblem?.pointer === itemPointer) error.message = firstProblem.message;
  return error;
}

function describeProblem({ pointer = '', message }: InputError): string {
  const path = pointer.replace(itemContentPointer, '');
  return `${path} ${message}`.trim();
}

function appendLocation(line: string, problem: InputError | undefined, locate: WriteErrorDetails['locate']): string {
  const path = pathInContent.exec(problem?.pointer ?? '')?.[1];
  const location = path && locate?.(path);
  return location ? `${line} (${location})` : line;
}
