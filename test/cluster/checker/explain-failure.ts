import type { FailingPrefix } from './check-history';
import { isUnknown, type Operation } from './operation';

const maxHistoryLines = 40;
const maxOrderLines = 8;

/** Explains why a history is not linearizable: what happened when, and which response cannot be explained. */
export function explainFailure({ operations, last, verdict }: FailingPrefix): string {
  const relevant = operations.filter((operation) => operation.action.type !== 'read' || !isUnknown(operation));
  const latest = relevant.sort((a, b) => a.called - b.called).slice(-maxHistoryLines);
  const omitted = relevant.length - latest.length;
  const explained = new Set(verdict.order);
  const unexplained = relevant.filter((operation) => !isUnknown(operation) && !explained.has(operation));
  const { version, value } = verdict.state;
  return [
    `config "${last.key}" is not linearizable; the shortest failing prefix has ${relevant.length} operations:`,
    ...(omitted > 0 ? [`  (${omitted} earlier operations omitted)`] : []),
    ...latest.map((operation) => `${operation === last ? '> ' : '  '}${formatOperation(operation)}`),
    'The last response (>) fits no order. The longest valid order ends with',
    ...verdict.order.slice(-maxOrderLines).map((operation) => `    ${formatOperation(operation)}`),
    `  which leaves version ${version}, ${value === null ? 'deleted or never created' : `content ${value}`}; it cannot place`,
    ...unexplained.slice(0, maxOrderLines).map((operation) => `    ${formatOperation(operation)}`),
  ].join('\n');
}

export function formatOperation(operation: Operation): string {
  const { client, node, calledMs, returnedMs } = operation;
  const time = `${seconds(calledMs)}-${returnedMs === Infinity ? '...' : seconds(returnedMs)}`;
  return `${time.padEnd(17)} ${client}@${node}: ${actionText(operation)} -> ${outcomeText(operation)}`;
}

const seconds = (ms: number): string => `${(ms / 1000).toFixed(3)}s`;

function actionText({ action }: Operation): string {
  switch (action.type) {
    case 'read':
      return 'read';
    case 'create':
      return `create ${action.value}`;
    case 'write':
      return `write ${action.value} over ${expectedVersionText(action.expectedVersion)}`;
    case 'delete':
      return `delete ${expectedVersionText(action.expectedVersion)}`;
  }
}

const expectedVersionText = (version: number | null): string =>
  version === null ? 'any version' : `version ${version}`;

function outcomeText({ outcome }: Operation): string {
  switch (outcome.type) {
    case 'found':
      return `version ${outcome.version}, ${outcome.value}`;
    case 'done':
      return outcome.version === null ? 'done' : `done as version ${outcome.version}`;
    case 'conflict':
      return `conflict${outcome.currentVersion === null ? '' : ` with version ${outcome.currentVersion}`}`;
    case 'outdated':
      return `outdated by version ${outcome.currentVersion}`;
    case 'missing':
      return 'not found';
    case 'taken':
      return 'key taken';
    case 'unknown':
      return 'outcome unknown';
  }
}
