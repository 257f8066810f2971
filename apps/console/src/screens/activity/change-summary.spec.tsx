/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { renderPage } from '../../../test/render-page';
import type { Activity } from '../../api/activity';
import { ChangeSummary } from './change-summary';

it.each([
  [true, /^Temporary Due to expire .*2030/],
  [false, /^Temporary Expired or replaced\. It was due to expire .*2030/],
])('marks a temporary change with isLive %s', (isLive, text) => {
  const temporary = { until: '2030-06-15T12:00:00.000Z', isLive };
  const change: Partial<Activity> = { title: 'Sale', note: null, places: [], items: [], temporary };
  renderPage(<ChangeSummary change={change as Activity} />);
  expect(screen.getByText(/to expire/).textContent).toMatch(text);
});
