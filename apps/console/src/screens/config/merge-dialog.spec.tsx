/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, within } from '@testing-library/react';
import { renderPage } from '../../../test/render-page';
import { applyMerge, type Merge, merge, type Resolutions } from '../../json/json-merge';
import { type JsonNode, parseJson } from '../../json/json-tree';
import { MergeDialog } from './merge-dialog';

const parse = (text: string): JsonNode => parseJson(text).root as JsonNode;

describe('MergeDialog', () => {
  const theirs = '{"port": 82, "host": "theirs", "debug": false}';
  const outcome: Merge = merge({
    base: parse('{"port": 80, "host": "base", "debug": false}'),
    mine: parse('{"port": 81, "debug": true}'),
    theirs: parse(theirs),
  });

  it('shows each conflict, and merges once all are resolved', async () => {
    const onResolved = jest.fn<void, [Resolutions]>();
    const { user } = renderPage(
      <MergeDialog configKey="app" outcome={outcome} version={7} onClose={() => undefined} onResolved={onResolved} />,
    );
    const groups = screen.getAllByRole('radiogroup');
    expect(screen.getByRole('dialog').textContent).toMatch(
      /port.*Was 80.*Yours: 81.*Version 7: 82.*host.*Was "base".*Yours: removed.*Version 7: "theirs"/,
    );
    const button = screen.getByRole('button', { name: 'Merge' });
    await user.click(within(groups[0] as HTMLElement).getByRole('radio', { name: /Yours/ }));
    expect(button).toHaveProperty('disabled', true);
    await user.click(within(groups[1] as HTMLElement).getByRole('radio', { name: /Version 7/ }));
    await user.click(button);
    const resolutions = onResolved.mock.calls[0]?.[0];
    expect(JSON.parse(applyMerge(theirs, outcome, resolutions))).toEqual({ port: 81, host: 'theirs', debug: true });
  });

  it('shows where two long strings differ', () => {
    const [base, mine, other] = ['{}', ...['mine', 'other'].map((end) => `{"url": "${'x'.repeat(500)}${end}"}`)].map(
      parse,
    ) as [JsonNode, JsonNode, JsonNode];
    renderPage(
      <MergeDialog
        configKey="app"
        outcome={merge({ base, mine, theirs: other })}
        version={7}
        onClose={jest.fn()}
        onResolved={jest.fn()}
      />,
    );
    expect(screen.getByRole('dialog').textContent).toMatch(/Yours: .*xmine".*Version 7: .*xother"/);
  });

  it('shows a change list for values that are too long to compare by eye', () => {
    const hosts = Array.from({ length: 60 }, (_, n) => `host-${n}`);
    const [base, mine, other] = [hosts, hosts.with(40, 'mine'), hosts.with(50, 'other')].map((list) =>
      parse(JSON.stringify({ hosts: list })),
    ) as [JsonNode, JsonNode, JsonNode];
    const props = {
      outcome: merge({ base, mine, theirs: other }),
      version: 7,
      onClose: jest.fn(),
      onResolved: jest.fn(),
    };
    renderPage(<MergeDialog configKey="app" {...props} />);
    const labels = screen
      .getAllByRole('radio')
      .map(({ id }) => document.querySelector(`label[for="${id}"]`)?.textContent);
    expect(labels).toEqual(['Yours: entry 41 "host-40" → "mine"', 'Version 7: entry 51 "host-50" → "other"']);
  });
});
