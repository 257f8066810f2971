/** @jest-environment ./apps/console/test/browser.cjs */
import { mockApi, renderPage } from '../../test/render-page';
import { login } from '../api/login';
import { Person } from './people';

const people = (
  <p>
    <Person id="grace" name="grace@example.com" /> <Person id="alan" name="alan" /> <Person id="ada" name="ada@x" />
  </p>
);

const textOf = ({ container }: ReturnType<typeof renderPage>) => container.querySelector('p')?.textContent;

afterEach(() => {
  jest.restoreAllMocks();
  login.provider.set(undefined);
});

describe('Person', () => {
  it('shows SSO display names, fetched in one batch, and falls back to email addresses', async () => {
    login.provider.set({ name: 'Example', passwords: 'administrators' });
    mockApi({ 'GET /v1/people?ids=grace%2Calan': { items: [{ id: 'grace', name: 'Grace Hopper' }] } });
    const page = renderPage(people);
    expect((await page.findByText('Grace Hopper')).closest('[title]')?.getAttribute('title')).toBe('grace@example.com');
    expect(textOf(page)).toBe('Grace Hopper alan you');
    expect(fetch).toHaveBeenCalledTimes(1);
  });

  it('shows email addresses and makes no request if SSO is not configured', () => {
    mockApi({});
    expect(textOf(renderPage(people))).toBe('grace@example.com alan you');
    expect(fetch).not.toHaveBeenCalled();
  });
});
