/// <reference lib="es2024.string" />
import type { Envelope } from '../envelope';
import type { LayoutColumn, TableLayout } from '../../database/table-layout';
import { isTooLongToIndex, maxIndexedBytes } from '../state/table-definition';

const maxEnvelopeFieldLength = 1000;

/**
 * The last check before the log. PostgreSQL must be able to store every string in a command, or every node's persister
 * would fail on the same row forever. The API has already rejected such input with a proper error.
 */
export function requireStorable(envelope: Envelope): void {
  for (const text of [
    envelope.id,
    envelope.requestId,
    envelope.fingerprint,
    envelope.actor ?? '',
    envelope.trace ?? '',
  ]) {
    if (text.length > maxEnvelopeFieldLength) throw new Error('an envelope field is too long');
    requireStorableString(text);
  }
  requireStorableValue(envelope.payload);
}

function requireStorableValue(value: unknown): void {
  if (typeof value === 'string') requireStorableString(value);
  else if (Array.isArray(value)) value.forEach(requireStorableValue);
  else if (typeof value === 'object' && value !== null) {
    for (const [name, child] of Object.entries(value)) {
      requireStorableString(name);
      requireStorableValue(child);
    }
  } else if (typeof value === 'number' && !Number.isFinite(value))
    throw new Error('the command contains a number that JSON cannot represent');
}

function requireStorableString(text: string): void {
  if (text.includes('\0') || !text.isWellFormed()) throw new Error('the command contains a NUL or a lone surrogate');
}

const maxInteger = 2 ** 31 - 1;
/** RFC 3339 with milliseconds. JavaScript uses a longer format for years after 9999, which PostgreSQL cannot parse. */
const timestampPattern = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/;

/**
 * Returns the reason why PostgreSQL cannot store this row exactly, or undefined. The database must accept whatever
 * `apply` accepts, or every node fails on the same row forever. A lone surrogate would even be silently stored as a
 * different character.
 */
export function findUnstorableValue(layout: TableLayout, row: object): string | undefined {
  const values = row as Readonly<Record<string, unknown>>;
  for (const column of layout.columns) {
    const problem = findValueProblem(column, values[column.property]);
    if (problem !== undefined) return `${layout.name}.${column.name} ${problem}`;
  }
  return undefined;
}

function findValueProblem(column: LayoutColumn, value: unknown): string | undefined {
  if (value === null || value === undefined) return column.nullable ? undefined : 'is null';
  switch (column.type) {
    case 'text':
      return typeof value === 'string' ? findStringProblem(value, column.indexed) : 'is not a string';
    case 'integer':
      return Number.isInteger(value) && Math.abs(value as number) <= maxInteger ? undefined : 'is not a 32-bit integer';
    case 'bigint':
      return Number.isSafeInteger(value) ? undefined : 'is not a safe integer';
    case 'boolean':
      return typeof value === 'boolean' ? undefined : 'is not a boolean';
    default:
      return typeof value === 'string' && timestampPattern.test(value) ? undefined : 'is not an RFC 3339 timestamp';
  }
}

function findStringProblem(text: string, indexed: boolean): string | undefined {
  if (text.includes('\u0000')) return 'contains NUL';
  if (!text.isWellFormed()) return 'contains a lone surrogate';
  return indexed && isTooLongToIndex(text) ? `is indexed and longer than ${maxIndexedBytes} bytes` : undefined;
}
