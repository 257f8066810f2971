import type { EntryKind, LogEntry, LogRecord } from './record';

/**
 * The format of the records inside a frame, all little-endian. Each record starts with 8 bytes: body length (u32), type
 * (u8), entry kind (u8) and two zero bytes. Integers in a body are u64 and must be safe integers. Strings and blobs are
 * a u32 length followed by the bytes.
 */
export const FORMAT_VERSION = 1;
/** The largest entry that can be written. */
export const MAX_ENTRY_BYTES = 32 << 20;

const RECORD_HEADER_BYTES = 8;
const ENTRY_HEADER_BYTES = RECORD_HEADER_BYTES + 16;
const RECORD_TYPES = { entry: 1, 'hard-state': 2, configuration: 3, installing: 4, installed: 5, segment: 6 } as const;
const ENTRY_KINDS: readonly (EntryKind | undefined)[] = [undefined, 'command', 'no-op', 'configuration'];

export class MalformedRecord extends Error {
  override readonly name = 'MalformedRecord';
}

/** Encodes consecutive entries into one buffer, which can be transferred to another thread. */
export function encodeEntries(entries: readonly LogEntry[]): Buffer {
  const out = Buffer.allocUnsafeSlow(validateAndMeasure(entries));
  let offset = 0;
  for (const entry of entries) {
    offset = writeEntryHeader(out, offset, entry);
    out.set(entry.data, offset);
    offset += entry.data.byteLength;
  }
  return out;
}

/**
 * Encodes the same bytes as `encodeEntries`, in several parts. Data in shared memory becomes its own part and is not
 * copied. The caller should transfer the buffers of all other parts.
 */
export function encodeForThread(entries: readonly LogEntry[]): readonly Uint8Array[] {
  if (!entries.some(isShared)) return [encodeEntries(entries)];
  // Called only to validate the entries.
  validateAndMeasure(entries);
  return entries.flatMap((entry) => {
    if (!isShared(entry)) return [encodeEntries([entry])];
    const header = Buffer.allocUnsafeSlow(ENTRY_HEADER_BYTES);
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
      return encodeFields(record.type, [record.term, record.vote === null ? 0 : 1, Buffer.from(record.vote ?? '')]);
    case 'configuration':
      return encodeFields(record.type, [record.index, record.data]);
    case 'installing':
      return encodeFields(record.type, [record.index, record.term, record.configuration]);
    case 'installed':
      return encodeFields(record.type, [record.index, record.term, record.keepsSuffix ? 1 : 0]);
    case 'segment': {
      const { clusterId, nodeId, incarnation } = record.identity;
      const names = [clusterId, nodeId, incarnation].map((name) => Buffer.from(name));
      return encodeFields(record.type, [
        FORMAT_VERSION,
        record.sequence,
        record.firstIndex,
        record.previousTerm,
        ...names,
      ]);
    }
    default:
      return record satisfies never;
  }
}

export function* decodeRecords(payload: Buffer): Generator<LogRecord> {
  let offset = 0;
  while (offset < payload.length) {
    if (offset + RECORD_HEADER_BYTES > payload.length) throw new MalformedRecord('a record header is truncated');
    const end = offset + RECORD_HEADER_BYTES + payload.readUInt32LE(offset);
    if (end > payload.length) throw new MalformedRecord('a record is longer than its frame');
    yield decodeBody(
      payload[offset + 4]!,
      payload[offset + 5]!,
      new RecordReader(payload.subarray(offset + RECORD_HEADER_BYTES, end)),
    );
    offset = end;
  }
}

function decodeBody(type: number, kindCode: number, body: RecordReader): LogRecord {
  switch (type) {
    case RECORD_TYPES.entry: {
      const kind = ENTRY_KINDS[kindCode];
      if (kind === undefined) throw new MalformedRecord(`unknown entry kind ${kindCode}`);
      return { type: 'entry', kind, index: body.positive(), term: body.integer(), data: body.rest() };
    }
    case RECORD_TYPES['hard-state']: {
      const [term, hasVote, vote] = [body.integer(), body.integer(), body.text()];
      return { type: 'hard-state', term, vote: hasVote === 0 ? null : vote };
    }
    case RECORD_TYPES.configuration:
      return { type: 'configuration', index: body.integer(), data: body.blob() };
    case RECORD_TYPES.installing:
      return { type: 'installing', index: body.integer(), term: body.integer(), configuration: body.blob() };
    case RECORD_TYPES.installed:
      return { type: 'installed', index: body.integer(), term: body.integer(), keepsSuffix: body.integer() === 1 };
    case RECORD_TYPES.segment: {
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

class RecordReader {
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

function encodeFields(type: keyof typeof RECORD_TYPES, fields: readonly (number | Uint8Array)[]): Buffer {
  const size = fields.reduce<number>((sum, field) => sum + (typeof field === 'number' ? 8 : 4 + field.byteLength), 0);
  const out = Buffer.alloc(RECORD_HEADER_BYTES + size);
  let offset = writeHeader(out, 0, size, RECORD_TYPES[type], 0);
  for (const field of fields) {
    if (typeof field === 'number') {
      offset = writeInteger(out, offset, field);
      continue;
    }
    offset = out.writeUInt32LE(field.byteLength, offset);
    out.set(field, offset);
    offset += field.byteLength;
  }
  return out;
}

/** Returns the encoded size. Throws if the entries are not consecutive, or if one is too large. */
function validateAndMeasure(entries: readonly LogEntry[]): number {
  let size = 0;
  for (const [position, { index, data }] of entries.entries()) {
    if (index !== entries[0]!.index + position)
      throw new RangeError(`Entry ${index} does not follow the previous entry.`);
    if (data.byteLength > MAX_ENTRY_BYTES) throw new RangeError(`Entry ${index} exceeds ${MAX_ENTRY_BYTES} bytes.`);
    size += ENTRY_HEADER_BYTES + data.byteLength;
  }
  return size;
}

function writeEntryHeader(out: Buffer, start: number, { kind, index, term, data }: LogEntry): number {
  let offset = writeHeader(out, start, 16 + data.byteLength, RECORD_TYPES.entry, ENTRY_KINDS.indexOf(kind));
  offset = writeInteger(out, offset, index);
  return writeInteger(out, offset, term);
}

function writeHeader(out: Buffer, offset: number, length: number, type: number, kind: number): number {
  out.writeUInt32LE(length, offset);
  out.writeUInt32LE(type | (kind << 8), offset + 4);
  return offset + RECORD_HEADER_BYTES;
}

function writeInteger(out: Buffer, offset: number, value: number): number {
  if (!Number.isSafeInteger(value) || value < 0) throw new RangeError(`${value} is not a safe non-negative integer.`);
  out.writeUInt32LE(value % 2 ** 32, offset);
  out.writeUInt32LE(Math.floor(value / 2 ** 32), offset + 4);
  return offset + 8;
}
