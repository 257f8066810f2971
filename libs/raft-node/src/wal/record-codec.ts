import type { EntryKind, LogEntry, LogRecord } from './record';

/**
 * The format of the records inside a frame, all little-endian. Each record starts with 8 bytes: body length (u32), type
 * (u8), entry kind (u8) and two zero bytes. Integers in a body are u64 and must be safe integers. Strings and blobs are
 * a u32 length followed by the bytes.
 */
export const FORMAT_VERSION = 1;
/** The largest entry that can be written. */
export const MAX_ENTRY_BYTES = 32 << 20;

const RECORD_HEADER = 8;
const ENTRY_HEADER = RECORD_HEADER + 16;
const TYPES = { entry: 1, 'hard-state': 2, configuration: 3, installing: 4, installed: 5, segment: 6 } as const;
const KINDS: readonly (EntryKind | undefined)[] = [undefined, 'command', 'no-op', 'configuration'];

export class MalformedRecord extends Error {
  override readonly name = 'MalformedRecord';
}

/** Encodes consecutive entries into one buffer, which can be transferred to another thread. */
export function encodeEntries(entries: readonly LogEntry[]): Buffer {
  const out = Buffer.allocUnsafeSlow(sizeOf(entries));
  let at = 0;
  for (const entry of entries) {
    at = writeEntryHeader(out, at, entry);
    out.set(entry.data, at);
    at += entry.data.byteLength;
  }
  return out;
}

/**
 * Encodes the same bytes as `encodeEntries`, in several parts. Data in shared memory becomes its own part and is not
 * copied. The caller should transfer the buffers of all other parts.
 */
export function encodeForThread(entries: readonly LogEntry[]): readonly Uint8Array[] {
  if (!entries.some(isShared)) return [encodeEntries(entries)];
  sizeOf(entries);
  return entries.flatMap((entry) => {
    if (!isShared(entry)) return [encodeEntries([entry])];
    const header = Buffer.allocUnsafeSlow(ENTRY_HEADER);
    writeEntryHeader(header, 0, entry);
    return [header, entry.data];
  });
}

const isShared = ({ data }: Pick<LogEntry, 'data'>): boolean => data.buffer instanceof SharedArrayBuffer;

export function encodeRecord(record: LogRecord): Buffer {
  switch (record.type) {
    case 'entry':
      return encodeEntries([record]);
    case 'hard-state':
      return compose(record.type, [record.term, record.vote === null ? 0 : 1, Buffer.from(record.vote ?? '')]);
    case 'configuration':
      return compose(record.type, [record.index, record.data]);
    case 'installing':
      return compose(record.type, [record.index, record.term, record.configuration]);
    case 'installed':
      return compose(record.type, [record.index, record.term, record.keepsSuffix ? 1 : 0]);
    case 'segment': {
      const { clusterId, nodeId, incarnation } = record.identity;
      const names = [clusterId, nodeId, incarnation].map((name) => Buffer.from(name));
      return compose(record.type, [FORMAT_VERSION, record.sequence, record.firstIndex, record.previousTerm, ...names]);
    }
    default:
      return record satisfies never;
  }
}

export function* decodeRecords(payload: Buffer): Generator<LogRecord> {
  let at = 0;
  while (at < payload.length) {
    if (at + RECORD_HEADER > payload.length) throw new MalformedRecord('a record header is truncated');
    const end = at + RECORD_HEADER + payload.readUInt32LE(at);
    if (end > payload.length) throw new MalformedRecord('a record is longer than its frame');
    yield decodeBody(payload[at + 4]!, payload[at + 5]!, new Reader(payload.subarray(at + RECORD_HEADER, end)));
    at = end;
  }
}

function decodeBody(type: number, kindCode: number, body: Reader): LogRecord {
  switch (type) {
    case TYPES.entry: {
      const kind = KINDS[kindCode];
      if (kind === undefined) throw new MalformedRecord(`unknown entry kind ${kindCode}`);
      return { type: 'entry', kind, index: body.positive(), term: body.integer(), data: body.rest() };
    }
    case TYPES['hard-state']: {
      const [term, voted, vote] = [body.integer(), body.integer(), body.text()];
      return { type: 'hard-state', term, vote: voted === 0 ? null : vote };
    }
    case TYPES.configuration:
      return { type: 'configuration', index: body.integer(), data: body.blob() };
    case TYPES.installing:
      return { type: 'installing', index: body.integer(), term: body.integer(), configuration: body.blob() };
    case TYPES.installed:
      return { type: 'installed', index: body.integer(), term: body.integer(), keepsSuffix: body.integer() === 1 };
    case TYPES.segment: {
      const version = body.integer();
      if (version !== FORMAT_VERSION)
        throw new MalformedRecord(
          `its format is version ${version}, but this build supports only version ${FORMAT_VERSION}`,
        );
      const start = { sequence: body.positive(), firstIndex: body.positive(), previousTerm: body.integer() };
      return {
        type: 'segment',
        ...start,
        identity: { clusterId: body.text(), nodeId: body.text(), incarnation: body.text() },
      };
    }
    default:
      throw new MalformedRecord(`unknown record type ${type}`);
  }
}

class Reader {
  private offset = 0;

  constructor(private readonly bytes: Buffer) {}

  integer(): number {
    this.requireBytes(8);
    const value = this.bytes.readUInt32LE(this.offset) + this.bytes.readUInt32LE(this.offset + 4) * 2 ** 32;
    if (!Number.isSafeInteger(value)) throw new MalformedRecord('a number exceeds the safe integer range');
    this.offset += 8;
    return value;
  }

  positive(): number {
    const value = this.integer();
    if (value === 0) throw new MalformedRecord('an index is zero');
    return value;
  }

  blob(): Buffer {
    this.requireBytes(4);
    const length = this.bytes.readUInt32LE(this.offset);
    this.requireBytes(4 + length);
    this.offset += 4 + length;
    return this.bytes.subarray(this.offset - length, this.offset);
  }

  text(): string {
    return this.blob().toString('utf8');
  }

  rest(): Buffer {
    return this.bytes.subarray(this.offset);
  }

  private requireBytes(count: number): void {
    if (this.offset + count > this.bytes.length) throw new MalformedRecord('a field is truncated');
  }
}

function compose(type: keyof typeof TYPES, fields: readonly (number | Uint8Array)[]): Buffer {
  const size = fields.reduce<number>((sum, field) => sum + (typeof field === 'number' ? 8 : 4 + field.byteLength), 0);
  const out = Buffer.alloc(RECORD_HEADER + size);
  let at = writeHeader(out, 0, size, TYPES[type], 0);
  for (const field of fields) {
    if (typeof field === 'number') {
      at = writeInteger(out, at, field);
      continue;
    }
    at = out.writeUInt32LE(field.byteLength, at);
    out.set(field, at);
    at += field.byteLength;
  }
  return out;
}

/** Returns the encoded size. Throws if the entries are not consecutive, or if one is too large. */
function sizeOf(entries: readonly LogEntry[]): number {
  let size = 0;
  for (const [position, { index, data }] of entries.entries()) {
    if (index !== entries[0]!.index + position)
      throw new RangeError(`Entry ${index} does not follow the previous entry.`);
    if (data.byteLength > MAX_ENTRY_BYTES) throw new RangeError(`Entry ${index} exceeds ${MAX_ENTRY_BYTES} bytes.`);
    size += ENTRY_HEADER + data.byteLength;
  }
  return size;
}

function writeEntryHeader(out: Buffer, start: number, { kind, index, term, data }: LogEntry): number {
  let at = writeHeader(out, start, 16 + data.byteLength, TYPES.entry, KINDS.indexOf(kind));
  at = writeInteger(out, at, index);
  return writeInteger(out, at, term);
}

function writeHeader(out: Buffer, at: number, length: number, type: number, kind: number): number {
  out.writeUInt32LE(length, at);
  out.writeUInt32LE(type | (kind << 8), at + 4);
  return at + RECORD_HEADER;
}

function writeInteger(out: Buffer, at: number, value: number): number {
  if (!Number.isSafeInteger(value) || value < 0) throw new RangeError(`${value} is not a safe non-negative integer.`);
  out.writeUInt32LE(value % 2 ** 32, at);
  out.writeUInt32LE(Math.floor(value / 2 ** 32), at + 4);
  return at + 8;
}
