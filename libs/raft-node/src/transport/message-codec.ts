import { checkMessage, MalformedMessage } from '@config-guardian/raft';
import type { AppendMessage, Configuration, Entry, MemberId, Message, SnapshotMessage } from '@config-guardian/raft';
import { FRAME } from './frame';
import type { OutgoingFrame } from './outgoing-frame';
import { ConnectionRejection } from './connection-rejection';
import { MAX_VARINT_BYTES, textBound, WireReader, writeVarint, writeText } from './wire-bytes';

interface Shape {
  readonly type: Message['type'];
  /** The numeric fields that follow the code and the term, in order. */
  readonly counts: readonly string[];
  readonly flag?: Readonly<Record<string, boolean>>;
}

/**
 * A message consists of a code (its index in this list), the term, the numeric fields, and for `append` and `snapshot`
 * the entries or the snapshot. A code's meaning never changes. The sender and recipient are omitted, because the
 * handshake has established them.
 */
const SHAPES: readonly Shape[] = [
  { type: 'append', counts: ['prevIndex', 'prevTerm', 'commit'] },
  { type: 'append-response', counts: ['index'], flag: { reject: false } },
  { type: 'append-response', counts: ['index', 'rejectHint', 'logTerm'], flag: { reject: true } },
  { type: 'heartbeat', counts: ['commit', 'context'] },
  { type: 'heartbeat-response', counts: ['context'] },
  { type: 'vote', counts: ['lastIndex', 'lastTerm'], flag: { transfer: false } },
  { type: 'vote', counts: ['lastIndex', 'lastTerm'], flag: { transfer: true } },
  { type: 'pre-vote', counts: ['lastIndex', 'lastTerm'], flag: { transfer: false } },
  { type: 'pre-vote', counts: ['lastIndex', 'lastTerm'], flag: { transfer: true } },
  { type: 'vote-response', counts: [], flag: { reject: false } },
  { type: 'vote-response', counts: [], flag: { reject: true } },
  { type: 'pre-vote-response', counts: [], flag: { reject: false } },
  { type: 'pre-vote-response', counts: [], flag: { reject: true } },
  { type: 'snapshot', counts: [] },
  { type: 'timeout-now', counts: [] },
  { type: 'read-index', counts: ['context'] },
  { type: 'read-index-response', counts: ['context', 'index'] },
];

/** The first code of each type. A message whose flag is true uses the next code. */
const FIRST_CODE = new Map(SHAPES.map(({ type }, code) => [type, code] as const).reverse());
const ENTRY = { command: 0, 'no-op': 1, configuration: 2 } as const;
const MEMBER_LISTS = ['voters', 'outgoing', 'learners', 'learnersNext'] as const;

export function messageFrame(message: Message): OutgoingFrame {
  return {
    type: FRAME.message,
    bound: messageBound(message),
    write: (out, at) => writeMessage(out, at, message),
  };
}

function messageBound(message: Message): number {
  const envelope = 1 + 6 * MAX_VARINT_BYTES;
  if (message.type === 'append') return message.entries.reduce((sum, entry) => sum + entryBound(entry), envelope);
  if (message.type !== 'snapshot') return envelope;
  return envelope + configurationBound(message.snapshot.configuration) + message.snapshot.data.length;
}

function entryBound(entry: Entry): number {
  if (entry.type === 'command') return 1 + 2 * MAX_VARINT_BYTES + entry.data.length;
  return 1 + MAX_VARINT_BYTES + (entry.type === 'configuration' ? configurationBound(entry.configuration) : 0);
}

function configurationBound(configuration: Configuration): number {
  const members = MEMBER_LISTS.flatMap((name) => configuration[name]);
  return members.reduce((sum, member) => sum + textBound(member), 1 + MEMBER_LISTS.length * MAX_VARINT_BYTES);
}

function writeMessage(out: Buffer, start: number, message: Message): number {
  const flagged = ('reject' in message && message.reject) || ('transfer' in message && message.transfer);
  const code = FIRST_CODE.get(message.type)! + (flagged ? 1 : 0);
  out[start] = code;
  let at = writeVarint(out, start + 1, message.term);
  const numbers = message as unknown as Readonly<Record<string, number>>;
  for (const name of SHAPES[code]!.counts) at = writeVarint(out, at, numbers[name]!);
  if (message.type === 'append') return writeEntries(out, at, message);
  if (message.type === 'snapshot') return writeSnapshot(out, at, message);
  return at;
}

/** Indexes are omitted, because the first entry follows `prevIndex` and there are no gaps. */
function writeEntries(out: Buffer, start: number, { entries }: AppendMessage): number {
  let at = writeVarint(out, start, entries.length);
  for (const entry of entries) {
    out[at] = ENTRY[entry.type];
    at = writeVarint(out, at + 1, entry.term);
    if (entry.type === 'command') {
      at = writeVarint(out, at, entry.data.length);
      out.set(entry.data, at);
      at += entry.data.length;
    } else if (entry.type === 'configuration') {
      at = writeConfiguration(out, at, entry.configuration);
    }
  }
  return at;
}

function writeSnapshot(out: Buffer, start: number, { snapshot }: SnapshotMessage): number {
  let at = writeVarint(out, start, snapshot.index);
  at = writeVarint(out, at, snapshot.term);
  at = writeConfiguration(out, at, snapshot.configuration);
  out.set(snapshot.data, at);
  return at + snapshot.data.length;
}

function writeConfiguration(out: Buffer, start: number, configuration: Configuration): number {
  let at = start;
  for (const name of MEMBER_LISTS) {
    at = writeVarint(out, at, configuration[name].length);
    for (const member of configuration[name]) at = writeText(out, at, member);
  }
  out[at] = configuration.autoLeave ? 1 : 0;
  return at + 1;
}

export function decodeMessage(payload: Buffer, from: MemberId, to: MemberId): Message {
  const reader = new WireReader(payload);
  const code = reader.byte();
  const shape = SHAPES[code];
  if (shape === undefined) throw new ConnectionRejection('malformed', `unknown message code ${code}`);
  const message: Record<string, unknown> = { type: shape.type, from, to, term: reader.varint(), ...shape.flag };
  for (const name of shape.counts) message[name] = reader.varint();
  if (shape.type === 'append') message.entries = readEntries(reader, message.prevIndex as number);
  if (shape.type === 'snapshot') message.snapshot = readSnapshot(reader);
  reader.end();
  try {
    return checkMessage(message);
  } catch (error) {
    throw error instanceof MalformedMessage ? new ConnectionRejection('malformed', error.message) : error;
  }
}

function readEntries(reader: WireReader, prevIndex: number): Entry[] {
  const entryCount = reader.length();
  const entries: Entry[] = [];
  for (let n = 1; n <= entryCount; n++) entries.push(readEntry(reader, prevIndex + n));
  return entries;
}

function readEntry(reader: WireReader, index: number): Entry {
  const code = reader.byte();
  const term = reader.varint();
  switch (code) {
    case ENTRY.command:
      return { type: 'command', index, term, data: reader.bytes() };
    case ENTRY['no-op']:
      return { type: 'no-op', index, term };
    case ENTRY.configuration:
      return { type: 'configuration', index, term, configuration: readConfiguration(reader) };
    default:
      throw new ConnectionRejection('malformed', `unknown entry code ${code}`);
  }
}

function readSnapshot(reader: WireReader): SnapshotMessage['snapshot'] {
  const [index, term] = [reader.varint(), reader.varint()];
  return { index, term, configuration: readConfiguration(reader), data: reader.rest() };
}

function readConfiguration(reader: WireReader): Configuration {
  const list = (): MemberId[] => Array.from({ length: reader.length() }, () => reader.text());
  const [voters, outgoing, learners, learnersNext] = [list(), list(), list(), list()];
  return { voters, outgoing, learners, learnersNext, autoLeave: reader.byte() === 1 };
}
