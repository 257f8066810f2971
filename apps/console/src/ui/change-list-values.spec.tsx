/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { renderPage } from '../../test/render-page';
import { ChangeList, toPreviewChanges } from './change-list';

const filler = 'x'.repeat(500);
const getDisplayedValues = (): readonly unknown[] =>
  ['del', 'ins'].map((tag) => document.querySelector(tag)?.textContent);

describe('long values in a list of changes', () => {
  it('are truncated around their difference, and can be expanded', async () => {
    const [before, after] = [`"${filler}internal"`, `"${filler}example"`];
    const { user } = renderPage(<ChangeList configKey="app" changes={[{ pointer: '/url', before, after }]} />);
    expect(getDisplayedValues()).toEqual([
      expect.stringMatching(/…x+internal"$/),
      expect.stringMatching(/…x+example"$/),
    ]);
    await user.click(screen.getByRole('button', { name: 'Show in full' }));
    expect(getDisplayedValues()).toEqual([before, after]);
  });

  it('look different when the server has omitted both', () => {
    renderPage(
      <ChangeList configKey="app" changes={toPreviewChanges([{ pointer: '/url', kind: 'changed', isCut: true }])} />,
    );
    expect(getDisplayedValues()).toEqual(['(a long value)', '(another long value)']);
  });
});
