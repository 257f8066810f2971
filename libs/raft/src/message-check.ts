import type { Configuration } from './configuration';
import { type Entry, maxTermOrIndex } from './entry';
import type { Message } from './messages';
import type { Snapshot } from './storage';

/** The received value is not a valid message. The caller should close the connection that it came from. */
export class MalformedMessage extends Error {
  constructor(detail: string) {
    super(`malformed message: ${detail}`);
    this.name = 'MalformedMessage';
  }
}

type Fields = Readonly<Record<string, unknown>>;

/**
 * Validates a decoded message: all fields are present, terms and indexes are safe integers, and entries have no gaps
 * and terms that neither decrease nor exceed the sender's. `step` trusts any message that passes.
 */
export function checkMessage(value: unknown): Message {
  const fields = requireObject(value, 'message');
  requireString(fields, 'from');
  requireString(fields, 'to');
  const term = requireInteger(fields, 'term');
  checkBody(fields, term);
  return value as Message;
}

function checkBody(fields: Fields, term: number): void {
  switch (fields.type as Message['type']) {
    case 'append':
      return checkAppend(fields, term);
    case 'append-response':
      if (requireBoolean(fields, 'reject')) requireIntegers(fields, 'index', 'rejectHint', 'logTerm');
      else requireIntegers(fields, 'index');
      return;
    case 'heartbeat':
      return requireIntegers(fields, 'commit', 'context');
    case 'heartbeat-response':
    case 'read-index':
      return requireIntegers(fields, 'context');
    case 'vote':
    case 'pre-vote':
      requireBoolean(fields, 'transfer');
      return requireIntegers(fields, 'lastIndex', 'lastTerm');
    case 'vote-response':
    case 'pre-vote-response':
      requireBoolean(fields, 'reject');
      return;
    case 'snapshot':
      return checkSnapshot(fields.snapshot, term);
    case 'read-index-response':
      return requireIntegers(fields, 'context', 'index');
    case 'timeout-now':
      return;
    default:
      throw new MalformedMessage(`unknown type ${String(fields.type)}`);
  }
}

function checkAppend(fields: Fields, term: number): void {
  requireIntegers(fields, 'prevIndex', 'prevTerm', 'commit');
  let index = fields.prevIndex as number;
  let previousTerm = fields.prevTerm as number;
  for (const entry of requireList(fields, 'entries')) {
    const { index: entryIndex, term: entryTerm } = checkEntry(entry);
    if (entryIndex !== index + 1) throw new MalformedMessage(`entry ${entryIndex} after entry ${index}`);
    if (entryTerm < previousTerm || entryTerm > term)
      throw new MalformedMessage(`entry ${entryIndex} has term ${entryTerm}`);
    [index, previousTerm] = [entryIndex, entryTerm];
  }
}

/** Validates an entry. Also used for entries read back from disk. */
export function checkEntry(value: unknown): Entry {
  const fields = requireObject(value, 'entry');
  requireIntegers(fields, 'index', 'term');
  switch (fields.type as Entry['type']) {
    case 'command':
      requireBytes(fields, 'data');
      break;
    case 'configuration':
      checkConfiguration(fields.configuration);
      break;
    case 'no-op':
      break;
    default:
      throw new MalformedMessage(`unknown entry type ${String(fields.type)}`);
  }
  return value as Entry;
}

function checkSnapshot(value: unknown, term: number): void {
  const fields = requireObject(value, 'snapshot');
  requireIntegers(fields, 'index', 'term');
  requireBytes(fields, 'data');
  checkConfiguration(fields.configuration);
  const { index, term: entryTerm } = value as Snapshot;
  if (index === 0 || entryTerm > term) throw new MalformedMessage(`snapshot at ${index} of term ${entryTerm}`);
}

function checkConfiguration(value: unknown): Configuration {
  const fields = requireObject(value, 'configuration');
  for (const name of ['voters', 'outgoing', 'learners', 'learnersNext']) {
    if (!requireList(fields, name).every((member) => typeof member === 'string' && member !== '')) {
      throw new MalformedMessage(`${name} must be a list of member IDs`);
    }
  }
  requireBoolean(fields, 'autoLeave');
  return value as Configuration;
}

function requireObject(value: unknown, name: string): Fields {
  if (typeof value !== 'object' || value === null) throw new MalformedMessage(`${name} is not an object`);
  return value as Fields;
}

function requireList(fields: Fields, name: string): readonly unknown[] {
  const value = fields[name];
  if (!Array.isArray(value)) throw new MalformedMessage(`${name} must be a list`);
  return value;
}

function requireString(fields: Fields, name: string): void {
  if (typeof fields[name] !== 'string' || fields[name] === '')
    throw new MalformedMessage(`${name} must be a non-empty string`);
}

function requireBoolean(fields: Fields, name: string): boolean {
  const value = fields[name];
  if (typeof value !== 'boolean') throw new MalformedMessage(`${name} must be true or false`);
  return value;
}

function requireBytes(fields: Fields, name: string): void {
  if (!(fields[name] instanceof Uint8Array)) throw new MalformedMessage(`${name} must be bytes`);
}

function requireIntegers(fields: Fields, ...names: readonly string[]): void {
  for (const name of names) requireInteger(fields, name);
}

function requireInteger(fields: Fields, name: string): number {
  const value = fields[name];
  if (!Number.isSafeInteger(value) || (value as number) < 0 || (value as number) > maxTermOrIndex) {
    throw new MalformedMessage(`${name} must be a safe integer, not ${String(value)}`);
  }
  return value as number;
}
