/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { renderPage } from '../../test/render-page';
import { ChangeList, toPreviewChanges } from './change-list';

const show = (before: unknown, after: unknown, pointer = '') =>
  renderPage(
    <ChangeList
      configKey="app"
      changes={[{ pointer, before: JSON.stringify(before), after: JSON.stringify(after) }]}
    />,
  );
const rows = (): readonly string[] =>
  [...document.querySelectorAll('.line-diff-row')].map((row) =>
    [...row.querySelectorAll('span, code')].map(({ textContent }) => textContent).join('|'),
  );

describe('a changed text in a list of changes', () => {
  it('is shown by lines with their numbers, and markup stays text', () => {
    show('a\nb\n', 'a\n<img src=x>\nb\n', '/page/$template');
    expect(rows()).toEqual(['1|1| |a', '|2|+|<img src=x>', '2|3| |b']);
    expect(document.querySelector('b')?.textContent).toBe('page ');
    expect(document.querySelector('img')).toBeNull();
  });

  it.each([
    ['a\n', 'a\r\n', ['1||-|aLF', '|1|+|aCRLF']],
    ['a\n', 'a', ['1||-|a', '|1|+|ano newline at end of file']],
    ['a\n', 'a \n', ['1||-|a', '|1|+|a trailing whitespace']],
    ['a\n', '\ufeffa\n', ['1||-|a', '|1|+|⟨BOM⟩a']],
  ])('makes the change from %j to %j visible', (before, after, expected) => {
    show(before, after);
    expect(rows()).toEqual(expected);
  });

  it('says that it becomes a template, even if no line changes', () => {
    show('a\n', { $template: 'a\n' });
    expect(document.body.textContent).toContain('Becomes a template');
  });

  it('renders a large diff in pages', async () => {
    const { user } = show('', 'line\n'.repeat(150));
    expect(rows()).toHaveLength(100);
    await user.click(screen.getByRole('button', { name: 'and 50 more lines' }));
    expect(rows()).toHaveLength(150);
  });

  it("uses the server's hunks if the values are omitted", () => {
    const hunks = [{ beforeLine: 70, afterLine: 71, lines: ['-a\n', '+b\n'], isCut: true }];
    renderPage(
      <ChangeList configKey="app" changes={toPreviewChanges([{ pointer: '', kind: 'changed', isCut: true, hunks }])} />,
    );
    expect(rows()).toEqual(['70||-|a', '|71|+|b']);
    screen.getByText('This preview is shortened.');
  });
});
