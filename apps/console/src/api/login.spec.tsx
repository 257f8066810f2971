import { login } from './login';

describe('opening the console', () => {
  it.each([
    [{ isRenewalDue: true }, ['GET', 'PUT']],
    [{}, ['GET']],
  ])('renews the session only if that is due (%j)', async (fields, methods) => {
    const session = { user: { id: 'ada' }, accessToken: 'token', expiresIn: 900, ...fields };
    const fetch = jest.spyOn(globalThis, 'fetch').mockImplementation(() => Promise.resolve(Response.json(session)));
    fetch.mockClear();
    await login.start();
    expect(fetch.mock.calls.map(([, init]) => init?.method)).toEqual(methods);
  });
});
