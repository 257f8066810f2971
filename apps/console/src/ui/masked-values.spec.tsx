/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { renderPage } from '../../test/render-page';
import { ChangeList, type DisplayChange } from './change-list';

it.each<[string, DisplayChange]>([
  ['a changed field', { pointer: '/password', before: '"hunter1"', after: '"hunter2"' }],
  ['a new object', { pointer: '/db', after: '{"url": "pg://ada:hunter2@db"}' }],
  ['a line of a text', { pointer: '', before: '"port=1\\n"', after: '"port=1\\npassword=hunter2\\n"' }],
  ["the server's diff", { pointer: '', hunks: [{ beforeLine: 1, afterLine: 1, lines: ['+password=hunter2\n'] }] }],
])('masks a password in %s until the user asks for it', async (_name, change) => {
  const { user } = renderPage(<ChangeList configKey="app" changes={[change]} />);
  const list = screen.getByRole('list');
  expect(list.textContent).toContain('********');
  expect(list.textContent).not.toContain('hunter');
  await user.click(screen.getByRole('button', { name: 'Show password' }));
  expect(list.textContent).toContain('hunter2');
});

it('has no button for a change without a password', () => {
  renderPage(<ChangeList configKey="app" changes={[{ pointer: '/host', before: '"a"', after: '"b"' }]} />);
  expect(screen.queryByRole('button')).toBeNull();
});
