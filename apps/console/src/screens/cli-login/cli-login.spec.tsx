/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { stringSearchOptions } from '../../shell/search-params';
import { CliLogin } from './cli-login';
import { parseCode, machineNameOf, readCliLoginSearch } from './cli-login-search';

const code = '12345689971e100';

describe('the `cg login` page', () => {
  afterEach(() => jest.restoreAllMocks());

  const renderLogin = (query: string) => {
    mockApi({
      'GET /v1/auth/me': { email: 'ada@example.com' },
      'POST /v1/auth/grants': { answer: 'a/b', expiresAt: '' },
    });
    const goTo = jest.fn<void, [string]>();
    const search = readCliLoginSearch(stringSearchOptions.parseSearch(query));
    return { ...renderPage(<CliLogin search={search} goTo={goTo} />), goTo };
  };
  const getGrantBody = (): unknown => {
    const sent = jest.mocked(fetch).mock.calls.find(([, init]) => init?.method === 'POST');
    return sent && JSON.parse(String(sent[1]?.body));
  };

  it('asks for confirmation, then redirects the grant to the local CLI', async () => {
    const { user, goTo } = renderLogin(`?code=${code}&machine=ada-laptop&port=49152`);
    screen.getByText('ada-laptop');
    expect(getGrantBody()).toBeUndefined();
    await user.click(screen.getByRole('button', { name: 'Authorize' }));
    await waitFor(() => expect(goTo).toHaveBeenCalledWith('http://127.0.0.1:49152/?answer=a%2Fb'));
    expect(getGrantBody()).toEqual({ code, machine: 'ada-laptop', isLocal: true });
  });

  it('reports a denial to the CLI without calling the node', async () => {
    const { user, goTo } = renderLogin(`?code=${code}&machine=ada-laptop&port=49152`);
    await user.click(screen.getByRole('button', { name: 'Deny' }));
    expect(goTo).toHaveBeenCalledWith('http://127.0.0.1:49152/?refused=1');
    expect(getGrantBody()).toBeUndefined();
  });

  it.each(['', '&port=0', '&port=65536', '&port=80@elsewhere.example', '&port=1e3'])(
    'requires typing the code, and ignores the one in a URL with "%s"',
    async (port) => {
      const { user, goTo } = renderLogin(`?code=${code}&machine=build-7${port}`);
      const field = screen.getByRole('textbox', { name: 'Code' });
      expect(field).toHaveProperty('value', '');
      const button = screen.getByRole('button', { name: 'Authorize' });
      await user.type(field, '12345-68997');
      expect(button).toHaveProperty('disabled', true);
      await user.type(field, '-1E100');
      await user.click(button);
      await screen.findByText('cg is authorized');
      // The node cannot know whether cg is still waiting.
      screen.getByText(/the code has expired/);
      expect(getGrantBody()).toEqual({ code, machine: 'build-7', isLocal: false });
      expect(goTo).not.toHaveBeenCalled();
    },
  );

  it('rejects a code with a wrong digit or two swapped digits, and keeps the input', async () => {
    const { user } = renderLogin('?machine=build-7');
    const field = screen.getByRole('textbox', { name: 'Code' });
    for (const mistyped of [`f${code.slice(1)}`, `${code.slice(0, -3)}010`]) {
      await user.clear(field);
      await user.type(field, mistyped);
      screen.getByText('This code has a typo. Compare it with the one in your terminal.');
      expect(screen.getByRole('button', { name: 'Authorize' })).toHaveProperty('disabled', true);
      expect(field).toHaveProperty('value', mistyped);
    }
    expect(getGrantBody()).toBeUndefined();
  });

  it('keeps a numeric-looking code unchanged in the URL', () => {
    const search = stringSearchOptions.parseSearch(`?code=${code}`);
    expect(stringSearchOptions.stringifySearch({ ...search, machine: undefined })).toBe(`?code=${code}`);
    expect(stringSearchOptions.stringifySearch({})).toBe('');
  });

  it('normalizes typed codes and rejects malformed ones', () => {
    expect([parseCode(' 3F9A2 77bc1-0de44'), parseCode('3f9a277bc10de4'), parseCode('3f9a277bc10de4z')]).toEqual([
      '3f9a277bc10de44',
      undefined,
      undefined,
    ]);
    expect(machineNameOf({ machine: ' ' })).toBe('another machine');
  });
});
