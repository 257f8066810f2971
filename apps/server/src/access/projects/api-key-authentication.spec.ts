import { FailureLimits } from '../limits/failure-limit';
import { aConsensus, aContext } from '../../../../../test/support/storage/consensus';
import { aMachineWithMembers, aProject, asRoot } from '../../../../../test/support/access/members';
import type { ContextRequest } from '../../common/http/request-context';
import { hashApiKey, isApiKey, generateApiKey } from './api-key';
import { ApiKeyAuthentication, ApiKeyStrategy } from './api-key-authentication';
import { ApiKeys } from './api-keys';
import { regenerateApiKey } from './commands/regenerate-api-key.command';

const { apiKey, hash } = generateApiKey('shop');

function createAuthenticator() {
  const machine = aMachineWithMembers();
  aProject(machine, 'bank', hash);
  const authentication = new ApiKeyAuthentication(
    new ApiKeyStrategy(new ApiKeys(aConsensus(machine).consensus, new FailureLimits())),
  );
  const authenticate = (input: string | undefined, address = '203.0.113.7') =>
    authentication.authenticate({
      params: { apiKey: input },
      context: aContext({ address }),
    } as unknown as ContextRequest);
  return { machine, authenticate };
}

describe('an API key', () => {
  it('has the documented format, a hint and a SHA-256 hash', () => {
    const generated = generateApiKey('shop');
    expect(generated.apiKey).toMatch(/^cfg_[A-Za-z0-9_-]{43}$/);
    expect(generated.apiKey.endsWith(generated.hint)).toBe(true);
    expect(generated.hint).toHaveLength(4);
    expect(generated.hash).toBe(hashApiKey(generated.apiKey));
    expect(generated.hash).toMatch(/^[0-9a-f]{64}$/);
    expect(isApiKey(generated.apiKey)).toBe(true);
  });

  it('authenticates as its project', async () => {
    const { authenticate } = createAuthenticator();
    await expect(authenticate(apiKey)).resolves.toBe('bank');
  });

  it('is rejected if it is missing, malformed, unknown or just replaced', async () => {
    const { machine, authenticate } = createAuthenticator();
    const invalidKeyError = { code: 'invalid-api-key' };
    await expect(authenticate(undefined)).rejects.toMatchObject(invalidKeyError);
    for (const wrong of ['', 'cfg_', apiKey.slice(1), `${apiKey}a`, `${apiKey}\n`, hash, generateApiKey('shop').apiKey])
      await expect(authenticate(wrong)).rejects.toMatchObject(invalidKeyError);
    const next = { projectId: 'bank', apiKeyHash: 'next', apiKeyHint: 'next', graceMs: 0, ifMatch: null };
    machine.run(regenerateApiKey, next, asRoot);
    await expect(authenticate(apiKey)).rejects.toMatchObject(invalidKeyError);
  });

  it('is rate-limited per address if invalid, but never if valid', async () => {
    const { authenticate } = createAuthenticator();
    const attempt = (address: string) => authenticate('wrong', address).catch(({ code }) => code);
    const codes: string[] = [];
    for (let n = 0; n < 102; n += 1) codes.push(await attempt('203.0.113.7'));
    expect(codes.filter((code) => code === 'invalid-api-key')).toHaveLength(100);
    expect(codes.slice(100)).toEqual(['rate-limited', 'rate-limited']);
    await expect(attempt('203.0.113.8')).resolves.toBe('invalid-api-key');
    await expect(authenticate(apiKey)).resolves.toBe('bank');
  });
});
