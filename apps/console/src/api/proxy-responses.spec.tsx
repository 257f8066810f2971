import { api, dataOf } from './client';
import { login, type User } from './login';
import { health, refreshHealth } from './node-health';

afterEach(() => {
  jest.restoreAllMocks();
  health.set({ status: 'healthy' });
});

describe.each([
  [200, 'text/html', '<h1>Sign in</h1>'],
  [200, 'application/json', '{"status":"ok"}'],
  [401, 'application/json', '{"code":"unauthenticated"}'],
  [413, 'text/html', '<h1>Too large</h1>'],
])("a proxy's %i response of type %s", (status, type, body) => {
  beforeEach(() => {
    login.state.set({ status: 'signedIn', user: { id: 'ada' } as User, accessToken: 'token', validUntil: Infinity });
    const respond = async (): Promise<Response> => new Response(body, { status, headers: { 'Content-Type': type } });
    jest.spyOn(globalThis, 'fetch').mockClear().mockImplementation(respond);
  });

  it('fails a request without renewing the token', async () => {
    await expect(dataOf(api.GET('/v1/projects'))).rejects.toThrow('A proxy');
    expect(fetch).toHaveBeenCalledTimes(1);
  });

  it('does not count as a healthy node', async () => {
    await refreshHealth();
    expect(health.get()).toEqual({ status: 'unready', reason: expect.stringContaining('A proxy') });
  });

  it('leaves the user signed in', async () => {
    await expect(login.start()).rejects.toThrow('A proxy');
    await expect(login.renewRejectedToken('token')).rejects.toThrow('A proxy');
    await expect(login.signOut()).rejects.toThrow('A proxy');
    expect(login.state.get().status).toBe('signedIn');
  });
});
