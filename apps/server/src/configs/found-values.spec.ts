import { valuesWith } from './found-values';

it('does not cut a search excerpt inside a character', async () => {
  const emoji = '😀'.repeat(200);
  const [found] = await valuesWith(JSON.stringify(`${emoji} word ${emoji}`), ['word']);
  expect(found?.text).toMatch(/^…😀+ word 😀+…$/u);
});
