import { findMatchingValues } from './search-excerpts';

it('does not split a surrogate pair in a search excerpt', async () => {
  const emoji = '😀'.repeat(200);
  const {
    matches: [found],
  } = await findMatchingValues(JSON.stringify(`${emoji} word ${emoji}`), ['word']);
  expect(found?.text).toMatch(/^…😀+ word 😀+…$/u);
});
