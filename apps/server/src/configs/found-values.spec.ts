import { valuesWith } from './found-values';

it('does not cut a search excerpt inside a character', () => {
  const emoji = '😀'.repeat(200);
  const [found] = valuesWith(JSON.stringify(`${emoji} word ${emoji}`), ['word']);
  expect(found?.text).toMatch(/^…😀+ word 😀+…$/u);
});
