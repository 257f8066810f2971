import type { Action, Operation, Outcome } from './operation';

/**
 * Parses a compact history notation with one operation per line: `client call-return action -> outcome`, for example
 *
 *     p 0-2 create a -> done 1
 *     q 1-3 write b @1 -> conflict 2        expects version 1; `@*` expects any version
 *     r 4-? delete @2 -> unknown            it never returned
 *     q 5-6 read -> found 2 b
 *
 * Times are integers. At equal times, a return is ordered before a call.
 * `client@node` names the node; a key other than `k` is written before the action as `key:`.
 */
export function parseHistory(text: string): readonly Operation[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .map(parseOperation);
}

const linePattern = /^(\w+)(?:@([\w-]+))? (\d+)-(\d+|\?) (?:(\w+):)?(.+?) -> (.+)$/;

function parseOperation(line: string, lineIndex: number): Operation {
  const [, client = '', node = 'node-1', from, to, key = 'k', action = '', outcome = ''] =
    linePattern.exec(line) ?? throwSyntaxError(line);
  const [calledMs, returnedMs] = [Number(from), to === '?' ? Infinity : Number(to)];
  // Give each call a unique time, half a step away from any return.
  const [called, returned] = [calledMs + 0.5 + lineIndex * 1e-6, returnedMs];
  return {
    client,
    node,
    key,
    action: parseAction(action),
    outcome: parseOutcome(outcome),
    called,
    returned,
    calledMs,
    returnedMs,
  };
}

function parseAction(text: string): Action {
  const [type, ...words] = text.split(' ');
  const at = words.find((word) => word.startsWith('@'))?.slice(1);
  const value = words.find((word) => !word.startsWith('@')) ?? '';
  const expectedVersion = at === undefined || at === '*' ? null : Number(at);
  switch (type) {
    case 'read':
      return { type };
    case 'create':
      return { type, value };
    case 'write':
      return { type, value, expectedVersion };
    case 'delete':
      return { type, expectedVersion };
    default:
      return throwSyntaxError(text);
  }
}

function parseOutcome(text: string): Outcome {
  const [type, version, value] = text.split(' ');
  const number = version === undefined ? null : Number(version);
  switch (type) {
    case 'found':
      return { type, version: number ?? throwSyntaxError(text), value: value ?? throwSyntaxError(text) };
    case 'done':
      return { type, version: number };
    case 'conflict':
      return { type, currentVersion: number };
    case 'missing':
    case 'taken':
    case 'unknown':
      return { type };
    default:
      return throwSyntaxError(text);
  }
}

function throwSyntaxError(text: string): never {
  throw new SyntaxError(`invalid history notation: ${text}`);
}
