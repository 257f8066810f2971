import { deletedProjectProblem } from '../../../content/write-gate/change-request.rules';
import { filterNote, rewordEventNote, rewordProblem } from './event-notes';

const items = [
  { projectId: 'billing', key: 'ledger' },
  { projectId: 'shop', key: 'cart' },
  { projectId: 'billing', key: 'It' },
  { projectId: 'shop', key: 'It' },
];
const redactedNote = 'The reason concerns a project that you cannot see.';

describe('filterNote', () => {
  it.each([
    ['/items/0/content/port: must be at most 10, is 4711', redactedNote],
    ['/items/1/content/port: must be at most 10, is 11', '/items/1/content/port: must be at most 10, is 11'],
    ['ledger has a value that ends already, by request 1.', redactedNote],
    ['cart has a value that ends already, by request 1.', 'cart has a value that ends already, by request 1.'],
    ['It has a value that ends already, by request 1.', redactedNote],
    ['It has 0 of 1 approvals.', 'It has 0 of 1 approvals.'],
    ['Changed since, and left as it is: ledger, cart, It', 'Changed since, and left as it is: cart'],
    ['Changed since, and left as it is: ledger', null],
    ['Its config ledger is invalid.', redactedNote],
    [deletedProjectProblem, deletedProjectProblem],
    ['A message of a later release about ledger', redactedNote],
  ])('turns %j into %j for a member of one project, and keeps it for a member of both', (note, expected) => {
    expect(filterNote(note, items, new Set(['shop']))).toBe(expected);
    expect(filterNote(note, items, new Set(['shop', 'billing']))).toBe(note);
  });
});

const storedNote = 'It has 0 of 1 approvals.';
const rewordedNote = 'The change request has 0 of 1 required approvals.';

describe('rewordEventNote', () => {
  it.each([
    ['failed', storedNote, rewordedNote],
    ['withdrawn', 'The token that left it was revoked.', 'The API token that opened the change request was revoked.'],
    ['ended', null, null],
  ] as const)('rewords the note that the server stored for a %s event', (type, note, expected) => {
    expect(rewordEventNote({ type, actorId: null, note })).toBe(expected);
  });

  it.each(['opened', 'edited', 'approved', 'rejected', 'withdrawn', 'emergency', 'seen'] as const)(
    "keeps a user's note on a %s event, even if it equals a released message",
    (type) => expect(rewordEventNote({ type, actorId: 'ann', note: storedNote })).toBe(storedNote),
  );

  it('rewords a filtered note without revealing the hidden keys', () => {
    const note = filterNote('Changed since, and left as it is: ledger, cart', items, new Set(['shop']));
    expect(rewordEventNote({ type: 'ended', actorId: null, note })).toBe(
      'Modified after publishing, so not reverted: cart',
    );
  });

  it('keeps the note about a missed schedule, which a release has recorded', () => {
    const note = 'It was to be published at 2026-01-31T09:00:00.000Z, and nothing could be done then.';
    expect(rewordEventNote({ type: 'failed', actorId: null, note })).toBe(note);
  });
});

describe('rewordProblem', () => {
  it('drops the error of an earlier attempt once the change request is published', () => {
    expect(rewordProblem({ state: 'published', problem: storedNote })).toBeNull();
  });

  it('keeps the note of a withdrawal', () => {
    expect(rewordProblem({ state: 'withdrawn', problem: storedNote })).toBe(storedNote);
  });
});
