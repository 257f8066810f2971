/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, within } from '@testing-library/react';
import { draw } from '../../../test/draw';
import type { Merge } from '../../json/json-merge';
import { applyMerge, merge } from '../../json/json-merge';
import type { Placed } from '../../json/json-tree';
import { parseJson } from '../../json/json-tree';
import { MergeDialog } from './merge-dialog';

const placed = (text: string): Placed => parseJson(text).root as Placed;

describe('MergeDialog', () => {
  const theirs = '{"port": 82, "host": "theirs", "debug": false}';
  const outcome: Merge = merge({
    base: placed('{"port": 80, "host": "base", "debug": false}'),
    mine: placed('{"port": 81, "debug": true}'),
    theirs: placed(theirs),
  });

  it('shows each conflict, and merges once all are resolved', async () => {
    const decided = jest.fn<void, [ReadonlySet<string>]>();
    const { user } = draw(<MergeDialog outcome={outcome} version={7} onClose={() => undefined} onDecided={decided} />);
    const groups = screen.getAllByRole('radiogroup');
    expect(screen.getByRole('dialog').textContent).toMatch(
      /port.*Was 80.*Yours: 81.*Version 7: 82.*host.*Was "base".*Yours: removed.*Version 7: "theirs"/,
    );
    const button = screen.getByRole('button', { name: 'Merge' });
    await user.click(within(groups[0] as HTMLElement).getByRole('radio', { name: /Yours/ }));
    expect(button).toHaveProperty('disabled', true);
    await user.click(within(groups[1] as HTMLElement).getByRole('radio', { name: /Version 7/ }));
    await user.click(button);
    const [[takesMine] = [new Set<string>()]] = decided.mock.calls;
    expect(JSON.parse(applyMerge(theirs, outcome, takesMine))).toEqual({ port: 81, host: 'theirs', debug: true });
  });

  it('shows where two long strings differ', () => {
    const [base, mine, other] = ['{}', ...['mine', 'other'].map((end) => `{"url": "${'x'.repeat(500)}${end}"}`)].map(
      placed,
    ) as [Placed, Placed, Placed];
    draw(
      <MergeDialog
        outcome={merge({ base, mine, theirs: other })}
        version={7}
        onClose={jest.fn()}
        onDecided={jest.fn()}
      />,
    );
    expect(screen.getByRole('dialog').textContent).toMatch(/Yours: .*xmine".*Version 7: .*xother"/);
  });

  it('shows a change list for values that are too long to compare by eye', () => {
    const hosts = Array.from({ length: 60 }, (_, n) => `host-${n}`);
    const [base, mine, other] = [hosts, hosts.with(40, 'mine'), hosts.with(50, 'other')].map((list) =>
      placed(JSON.stringify({ hosts: list })),
    ) as [Placed, Placed, Placed];
    const props = {
      outcome: merge({ base, mine, theirs: other }),
      version: 7,
      onClose: jest.fn(),
      onDecided: jest.fn(),
    };
    draw(<MergeDialog {...props} />);
    const labels = screen
      .getAllByRole('radio')
      .map(({ id }) => document.querySelector(`label[for="${id}"]`)?.textContent);
    expect(labels).toEqual(['Yours: entry 41 "host-40" → "mine"', 'Version 7: entry 51 "host-50" → "other"']);
  });
});
