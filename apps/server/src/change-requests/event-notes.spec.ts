import { filterNote } from './event-notes';

const items = [
  { projectId: 'billing', key: 'ledger' },
  { projectId: 'shop', key: 'cart' },
  { projectId: 'billing', key: 'It' },
  { projectId: 'shop', key: 'It' },
];
const hidden = 'The reason concerns a project that you cannot see.';

describe('filterNote', () => {
  it.each([
    ['/items/0/content/port: must be at most 10, is 4711', hidden],
    ['/items/1/content/port: must be at most 10, is 11', '/items/1/content/port: must be at most 10, is 11'],
    ['ledger has a value that ends already, by request 1.', hidden],
    ['cart has a value that ends already, by request 1.', 'cart has a value that ends already, by request 1.'],
    ['It has a value that ends already, by request 1.', hidden],
    ['It has 0 of 1 approvals.', 'It has 0 of 1 approvals.'],
    ['Changed since, and left as it is: ledger, cart, It', 'Changed since, and left as it is: cart'],
    ['Changed since, and left as it is: ledger', null],
    ['A message of a later release about ledger', hidden],
  ])('turns %j into %j for a member of one project, and keeps it for a member of both', (note, expected) => {
    expect(filterNote(note, items, new Set(['shop']))).toBe(expected);
    expect(filterNote(note, items, new Set(['shop', 'billing']))).toBe(note);
  });
});
