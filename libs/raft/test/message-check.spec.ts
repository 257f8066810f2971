import { checkMessage, configuration, MalformedMessage } from '@config-guardian/raft';

const append = {
  type: 'append',
  from: '1',
  to: '2',
  term: 3,
  prevIndex: 4,
  prevTerm: 2,
  commit: 4,
  entries: [
    { type: 'no-op', index: 5, term: 3 },
    { type: 'command', index: 6, term: 3, data: new Uint8Array(1) },
    { type: 'configuration', index: 7, term: 3, configuration: configuration(['1', '2']) },
  ],
};
const snapshot = { index: 4, term: 2, configuration: configuration(['1']), data: new Uint8Array(0) };
const envelope = { from: '1', to: '2', term: 3 };

describe('checkMessage', () => {
  it.each([
    append,
    { ...envelope, type: 'append-response', reject: false, index: 4 },
    { ...envelope, type: 'append-response', reject: true, index: 4, rejectHint: 3, logTerm: 1 },
    { ...envelope, type: 'heartbeat', commit: 4, context: 0 },
    { ...envelope, type: 'heartbeat-response', context: 7 },
    { ...envelope, type: 'vote', lastIndex: 4, lastTerm: 2, transfer: true },
    { ...envelope, type: 'pre-vote-response', reject: true },
    { ...envelope, type: 'snapshot', snapshot },
    { ...envelope, type: 'timeout-now' },
    { ...envelope, type: 'read-index', context: 1 },
    { ...envelope, type: 'read-index-response', context: 1, index: 4 },
  ])('accepts a valid message: $type', (message) => {
    expect(checkMessage(message)).toBe(message);
  });

  it.each([
    ['undefined', undefined],
    ['an unknown type', { ...envelope, type: 'gossip' }],
    ['an empty sender', { ...append, from: '' }],
    ['a non-integer term', { ...append, term: 3.5 }],
    ['a term above the safe integer range', { ...append, term: 2 ** 53 }],
    ['the highest safe term, which cannot be incremented', { ...append, term: Number.MAX_SAFE_INTEGER }],
    ['a negative index', { ...append, prevIndex: -1 }],
    ['an index that is a string', { ...append, commit: '4' }],
    ['a gap between entries', { ...append, entries: [append.entries[0], append.entries[2]] }],
    ['a first entry that does not follow prevIndex', { ...append, prevIndex: 5 }],
    ["entries from a later term than the sender's", { ...append, term: 2 }],
    ['a term that decreases along the log', { ...append, prevTerm: 4, term: 5 }],
    ['a command without data', { ...append, entries: [{ ...append.entries[0], type: 'command' }] }],
    ['an unknown entry', { ...append, entries: [{ type: 'magic', index: 5, term: 3 }] }],
    ['entries that are not a list', { ...append, entries: 'none' }],
    [
      'a configuration with numeric member IDs',
      {
        ...envelope,
        type: 'snapshot',
        snapshot: { ...snapshot, configuration: { ...snapshot.configuration, voters: [1] } },
      },
    ],
    ['a snapshot at index 0', { ...envelope, type: 'snapshot', snapshot: { ...snapshot, index: 0 } }],
    ['a vote without the transfer flag', { ...envelope, type: 'vote', lastIndex: 4, lastTerm: 2 }],
  ])('rejects %s', (_, message) => {
    expect(() => checkMessage(message)).toThrow(MalformedMessage);
  });
});
