import {
  type AppendMessage,
  checkMessage,
  type Configuration,
  type Entry,
  MalformedMessage,
  type MemberId,
  type Message,
  type SnapshotMessage,
} from '@config-guardian/raft';
import { FRAME } from './frame';
import type { OutgoingFrame } from './outgoing-frame';
import { ConnectionRejection } from './connection-rejection';
import { MAX_VARINT_BYTES, maxTextBytes, WireReader, writeVarint, writeText } from './wire-bytes';

interface MessageLayout {
  readonly type: Message['type'];
  /** The numeric fields that follow the code and the term, in order. */
  readonly numericFields: readonly string[];
  /** A boolean field whose value is implied by the message code instead of being encoded. */
  readonly flag?: Readonly<Record<string, boolean>>;
}

/**
 * A message consists of a code (its index in this list), the term, the numeric fields, and for `append` and `snapshot`
 * the entries or the snapshot. A code's meaning never changes. The sender and recipient are omitted, because the
 * handshake has established them.
 */
const LAYOUTS: readonly MessageLayout[] = [
  { type: 'append', numericFields: ['prevIndex', 'prevTerm', 'commit'] },
  { type: 'append-response', numericFields: ['index'], flag: { reject: false } },
  { type: 'append-response', numericFields: ['index', 'rejectHint', 'logTerm'], flag: { reject: true } },
  { type: 'heartbeat', numericFields: ['commit', 'context'] },
  { type: 'heartbeat-response', numericFields: ['context'] },
  { type: 'vote', numericFields: ['lastIndex', 'lastTerm'], flag: { transfer: false } },
  { type: 'vote', numericFields: ['lastIndex', 'lastTerm'], flag: { transfer: true } },
  { type: 'pre-vote', numericFields: ['lastIndex', 'lastTerm'], flag: { transfer: false } },
  { type: 'pre-vote', numericFields: ['lastIndex', 'lastTerm'], flag: { transfer: true } },
  { type: 'vote-response', numericFields: [], flag: { reject: false } },
  { type: 'vote-response', numericFields: [], flag: { reject: true } },
  { type: 'pre-vote-response', numericFields: [], flag: { reject: false } },
  { type: 'pre-vote-response', numericFields: [], flag: { reject: true } },
  { type: 'snapshot', numericFields: [] },
  { type: 'timeout-now', numericFields: [] },
  { type: 'read-index', numericFields: ['context'] },
  { type: 'read-index-response', numericFields: ['context', 'index'] },
];

/** The first code of each type. A message whose flag is true uses the next code. */
const FIRST_CODE = new Map(LAYOUTS.map(({ type }, code) => [type, code] as const).reverse());
const ENTRY_CODES = { command: 0, 'no-op': 1, configuration: 2 } as const;
const MEMBER_LISTS = ['voters', 'outgoing', 'learners', 'learnersNext'] as const;

export function messageFrame(message: Message): OutgoingFrame {
  return {
    type: FRAME.message,
    maxBytes: maxMessageBytes(message),
    write: (out, offset) => writeMessage(out, offset, message),
  };
}

function maxMessageBytes(message: Message): number {
  const envelopeBytes = 1 + 6 * MAX_VARINT_BYTES;
  if (message.type === 'append')
    return message.entries.reduce((sum, entry) => sum + maxEntryBytes(entry), envelopeBytes);
  if (message.type !== 'snapshot') return envelopeBytes;
  return envelopeBytes + maxConfigurationBytes(message.snapshot.configuration) + message.snapshot.data.length;
}

function maxEntryBytes(entry: Entry): number {
  if (entry.type === 'command') return 1 + 2 * MAX_VARINT_BYTES + entry.data.length;
  return 1 + MAX_VARINT_BYTES + (entry.type === 'configuration' ? maxConfigurationBytes(entry.configuration) : 0);
}

function maxConfigurationBytes(configuration: Configuration): number {
  const members = MEMBER_LISTS.flatMap((name) => configuration[name]);
  return members.reduce((sum, member) => sum + maxTextBytes(member), 1 + MEMBER_LISTS.length * MAX_VARINT_BYTES);
}

function writeMessage(out: Buffer, start: number, message: Message): number {
  const isFlagSet = ('reject' in message && message.reject) || ('transfer' in message && message.transfer);
  const code = FIRST_CODE.get(message.type)! + (isFlagSet ? 1 : 0);
  out[start] = code;
  let offset = writeVarint(out, start + 1, message.term);
  const numbers = message as unknown as Readonly<Record<string, number>>;
  for (const name of LAYOUTS[code]!.numericFields) offset = writeVarint(out, offset, numbers[name]!);
  if (message.type === 'append') return writeEntries(out, offset, message);
  if (message.type === 'snapshot') return writeSnapshot(out, offset, message);
  return offset;
}

/** Indexes are omitted, because the first entry follows `prevIndex` and there are no gaps. */
function writeEntries(out: Buffer, start: number, { entries }: AppendMessage): number {
  let offset = writeVarint(out, start, entries.length);
  for (const entry of entries) {
    out[offset] = ENTRY_CODES[entry.type];
    offset = writeVarint(out, offset + 1, entry.term);
    if (entry.type === 'command') {
      offset = writeVarint(out, offset, entry.data.length);
      out.set(entry.data, offset);
      offset += entry.data.length;
    } else if (entry.type === 'configuration') {
      offset = writeConfiguration(out, offset, entry.configuration);
    }
  }
  return offset;
}

function writeSnapshot(out: Buffer, start: number, { snapshot }: SnapshotMessage): number {
  let offset = writeVarint(out, start, snapshot.index);
  offset = writeVarint(out, offset, snapshot.term);
  offset = writeConfiguration(out, offset, snapshot.configuration);
  out.set(snapshot.data, offset);
  return offset + snapshot.data.length;
}

function writeConfiguration(out: Buffer, start: number, configuration: Configuration): number {
  let offset = start;
  for (const name of MEMBER_LISTS) {
    offset = writeVarint(out, offset, configuration[name].length);
    for (const member of configuration[name]) offset = writeText(out, offset, member);
  }
  out[offset] = configuration.autoLeave ? 1 : 0;
  return offset + 1;
}

export function decodeMessage(payload: Buffer, from: MemberId, to: MemberId): Message {
  const reader = new WireReader(payload);
  const code = reader.byte();
  const layout = LAYOUTS[code];
  if (layout === undefined) throw new ConnectionRejection('malformed', `unknown message code ${code}`);
  const message: Record<string, unknown> = { type: layout.type, from, to, term: reader.varint(), ...layout.flag };
  for (const name of layout.numericFields) message[name] = reader.varint();
  if (layout.type === 'append') message.entries = readEntries(reader, message.prevIndex as number);
  if (layout.type === 'snapshot') message.snapshot = readSnapshot(reader);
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
    case ENTRY_CODES.command:
      return { type: 'command', index, term, data: reader.bytes() };
    case ENTRY_CODES['no-op']:
      return { type: 'no-op', index, term };
    case ENTRY_CODES.configuration:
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
  const readMembers = (): MemberId[] => Array.from({ length: reader.length() }, () => reader.text());
  const [voters, outgoing, learners, learnersNext] = [readMembers(), readMembers(), readMembers(), readMembers()];
  return { voters, outgoing, learners, learnersNext, autoLeave: reader.byte() === 1 };
}
