import * as fc from 'fast-check';
import { configuration, type Entry, type Message } from '@config-guardian/raft';
import { cases } from '../../../../test/support/runner/cases';
import { decodeMessage, messageFrame } from './message-codec';
import { ConnectionRejection } from './connection-rejection';

const envelope = { from: 'a#1', to: 'b#2' };
const safeInteger = fc.oneof(
  fc.nat(300),
  fc.maxSafeNat().map((n) => Math.min(n, Number.MAX_SAFE_INTEGER - 1)),
);
const members = fc.array(
  fc.string({ minLength: 1, maxLength: 20, unit: 'binary' }).map((name) => name.toWellFormed()),
  { maxLength: 5 },
);
const someConfiguration = fc.record({
  voters: members,
  outgoing: members,
  learners: members,
  learnersNext: members,
  autoLeave: fc.boolean(),
});
const data = fc.uint8Array({ maxLength: 400 }).map((bytes) => Buffer.from(bytes));

function encode(message: Message): Buffer {
  const { maxBytes, write } = messageFrame(message);
  // A guard byte at each end detects writes outside the bounds.
  const out = Buffer.alloc(maxBytes + 2, 0xee);
  const end = write(out, 1);
  expect(end).toBeLessThanOrEqual(1 + maxBytes);
  expect([out[0], out[end]]).toEqual([0xee, 0xee]);
  return out.subarray(1, end);
}

const messageWithNumbers = (type: Message['type'], ...names: string[]) =>
  fc.record({
    type: fc.constant(type),
    term: safeInteger,
    ...Object.fromEntries(names.map((name) => [name, safeInteger])),
  });
const withFlag = (arbitrary: fc.Arbitrary<object>, name: string, value?: boolean) =>
  fc
    .tuple(arbitrary, value === undefined ? fc.boolean() : fc.constant(value))
    .map(([fields, flag]) => ({ ...fields, [name]: flag }));

const someEntries = fc
  .tuple(fc.nat(2 ** 50), fc.array(fc.oneof(data, someConfiguration, fc.constant(null)), { maxLength: 20 }))
  .map(([prevIndex, bodies]) => ({
    type: 'append',
    term: 2 ** 50,
    prevIndex,
    prevTerm: 1,
    commit: prevIndex,
    entries: bodies.map((body, n): Entry => {
      const position = { index: prevIndex + n + 1, term: n < 10 ? 1 : 2 ** 50 };
      if (body === null) return { type: 'no-op', ...position };
      return Buffer.isBuffer(body)
        ? { type: 'command', ...position, data: body }
        : { type: 'configuration', ...position, configuration: body };
    }),
  }));
const someSnapshot = fc
  .tuple(fc.integer({ min: 1, max: 2 ** 52 }), safeInteger, someConfiguration, data)
  .map(([index, term, snapshotConfiguration, state]) => ({
    type: 'snapshot',
    term: Number.MAX_SAFE_INTEGER - 1,
    snapshot: { index, term, configuration: snapshotConfiguration, data: state },
  }));

const anyMessage = fc
  .oneof(
    someEntries,
    someSnapshot,
    messageWithNumbers('timeout-now'),
    messageWithNumbers('read-index', 'context'),
    withFlag(messageWithNumbers('append-response', 'index'), 'reject', false),
    withFlag(messageWithNumbers('append-response', 'index', 'rejectHint', 'logTerm'), 'reject', true),
    messageWithNumbers('heartbeat', 'commit', 'context'),
    messageWithNumbers('heartbeat-response', 'context'),
    ...(['vote', 'pre-vote'] as const).map((type) =>
      withFlag(messageWithNumbers(type, 'lastIndex', 'lastTerm'), 'transfer'),
    ),
    ...(['vote-response', 'pre-vote-response'] as const).map((type) => withFlag(messageWithNumbers(type), 'reject')),
    messageWithNumbers('read-index-response', 'context', 'index'),
  )
  .map((fields) => ({ ...envelope, ...fields }) as Message);

describe('message codec', () => {
  it('round-trips every message', async () => {
    await fc.assert(
      fc.property(anyMessage, (message) => {
        expect(decodeMessage(encode(message), 'a#1', 'b#2')).toEqual(message);
      }),
      { numRuns: cases(200) },
    );
  });

  it('adds only 10 bytes to the data of a single-entry append', () => {
    const entries = [{ type: 'command', index: 101, term: 3, data: Buffer.alloc(256) }] as const;
    const append: Message = { ...envelope, type: 'append', term: 3, prevIndex: 100, prevTerm: 3, commit: 99, entries };
    expect(encode(append)).toHaveLength(256 + 10);
  });

  it('decodes entries as views into the received buffer', () => {
    const entries = [{ type: 'command', index: 101, term: 3, data: Buffer.alloc(9, 1) }] as const;
    const bytes = encode({ ...envelope, type: 'append', term: 3, prevIndex: 100, prevTerm: 3, commit: 99, entries });
    const decoded = decodeMessage(bytes, 'a#1', 'b#2');
    expect(decoded.type === 'append' && decoded.entries[0]!.type === 'command' && decoded.entries[0]!.data.buffer).toBe(
      bytes.buffer,
    );
  });

  it('rejects truncated messages and trailing bytes, and throws no other kind of error', async () => {
    await fc.assert(
      fc.property(anyMessage, fc.double({ min: 0, max: 0.999, noNaN: true }), (message, part) => {
        const bytes = encode(message);
        const endsWithUnsizedData = message.type === 'snapshot';
        const cut = bytes.subarray(0, Math.floor(bytes.length * part));
        if (!endsWithUnsizedData) {
          expect(() => decodeMessage(cut, 'a#1', 'b#2')).toThrow(ConnectionRejection);
          expect(() => decodeMessage(Buffer.concat([bytes, Buffer.alloc(1)]), 'a#1', 'b#2')).toThrow(
            ConnectionRejection,
          );
        }
      }),
    );
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        try {
          decodeMessage(Buffer.from(bytes), 'a#1', 'b#2');
        } catch (error) {
          expect(error).toBeInstanceOf(ConnectionRejection);
        }
      }),
      { numRuns: cases(1_000) },
    );
  });

  it("rejects a message that the core's validation would reject", () => {
    const entries = [{ type: 'no-op', index: 6, term: 9 }] as const;
    const bytes = encode({ ...envelope, type: 'append', term: 3, prevIndex: 5, prevTerm: 2, commit: 5, entries });
    expect(() => decodeMessage(bytes, 'a#1', 'b#2')).toThrow('malformed message: entry 6 has term 9');
  });

  it('rejects a count that the remaining bytes cannot hold', () => {
    const append: Message = { ...envelope, type: 'append', term: 1, prevIndex: 0, prevTerm: 0, commit: 0, entries: [] };
    const bytes = Buffer.concat([encode(append).subarray(0, -1), Buffer.from([0xff, 0xff, 0xff, 0x7f])]);
    expect(() => decodeMessage(bytes, 'a#1', 'b#2')).toThrow('a field is truncated');
    expect(
      encode({
        ...append,
        entries: [{ type: 'configuration', index: 1, term: 1, configuration: configuration(['a']) }],
      })[0],
    ).toBe(0);
  });
});
