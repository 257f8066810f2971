import { fireEvent, screen } from '@testing-library/react';
import { useState } from 'react';
import { renderPage } from '../../../test/render-page';
import { TimeFilter } from './time-filter';
import type { TimeSearch } from './time-search';

function Filter() {
  const [search, setSearch] = useState<TimeSearch>({});
  return <TimeFilter search={search} onChange={setSearch} />;
}

afterEach(() => jest.restoreAllMocks());

it('guesses the day again when the time is corrected, until the user chooses a day', async () => {
  jest.spyOn(Date, 'now').mockReturnValue(new Date('2026-03-10T12:00').getTime());
  const { user } = renderPage(<Filter />);
  const time = screen.getByLabelText('Around a time');
  await user.type(time, '11:59');
  const day = await screen.findByDisplayValue('2026-03-10');
  await user.type(time, '{Backspace>4/}3:00');
  await screen.findByDisplayValue('2026-03-09');
  fireEvent.change(day, { target: { value: '2026-03-01' } });
  await user.type(time, '{Backspace>4/}0:00');
  await screen.findByDisplayValue('10:00');
  expect(screen.getByDisplayValue('2026-03-01')).toBe(day);
});
