import { formatLastUse } from './key-use';

it.each([
  [{ lastUsedOn: '2026-01-31', useRecordedSince: '2026-01-01' }, '2026-01-31'],
  [{ lastUsedOn: null, useRecordedSince: '2026-01-01' }, 'none recorded since 2026-01-01'],
  [{ lastUsedOn: null, useRecordedSince: null }, 'not recorded'],
  [{}, 'not recorded'],
])('describes the use %j as "%s"', (use, text) => {
  expect(formatLastUse(use)).toBe(text);
});
