/** @jest-environment ./apps/console/test/browser.cjs */
import { answer, draw } from '../../test/draw';
import { login } from '../api/login';
import { Person } from './people';

const people = (
  <p>
    <Person id="grace" name="grace@example.com" /> <Person id="alan" name="alan" /> <Person id="ada" name="ada@x" />
  </p>
);

const shown = ({ container }: ReturnType<typeof draw>) => container.querySelector('p')?.textContent;

afterEach(() => {
  jest.restoreAllMocks();
  login.provider.set(undefined);
});

describe('Person', () => {
  it('shows SSO display names, fetched in one batch, and falls back to email addresses', async () => {
    login.provider.set({ name: 'Example', passwords: 'administrators' });
    answer({ 'GET /v1/people?ids=grace%2Calan': { items: [{ id: 'grace', name: 'Grace Hopper' }] } });
    const page = draw(people);
    expect((await page.findByText('Grace Hopper')).closest('[title]')?.getAttribute('title')).toBe('grace@example.com');
    expect(shown(page)).toBe('Grace Hopper alan you');
    expect(fetch).toHaveBeenCalledTimes(1);
  });

  it('shows email addresses and makes no request if SSO is not configured', () => {
    answer({});
    expect(shown(draw(people))).toBe('grace@example.com alan you');
    expect(fetch).not.toHaveBeenCalled();
  });
});
