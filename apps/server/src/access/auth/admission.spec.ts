import { JwtService } from '@nestjs/jwt';
import { aConsensus, aContext } from '../../../../../test/support/storage/consensus';
import { aMachineWithUsers } from '../../../../../test/support/access/members';
import type { ContextRequest } from '../../common/http/request-context';
import { AccessTokens } from './access-tokens';
import { AdminAuthentication } from './admin-authentication';
import type { AccessTokenSecrets } from './access-token-secrets';
import { beginSession } from './commands/begin-session.command';
import { createSecretKey } from 'node:crypto';
import { JwtStrategy } from './jwt.strategy';

const secret = 's'.repeat(32);
const secrets = {
  signing: { kid: 'k', secret },
  find: () => createSecretKey(Buffer.from(secret)),
} as unknown as AccessTokenSecrets;

const sessionOf = (userId: string) => ({
  familyId: `${userId}-session`,
  userId,
  tokenHash: 'x',
  checkedPasswordHash: `${userId}-hash`,
  ttlMs: 60_000,
});

function setUp() {
  const machine = aMachineWithUsers();
  machine.run(beginSession, sessionOf('adam'));
  const { consensus } = aConsensus(machine);
  const barrier = jest.spyOn(consensus, 'barrier');
  const authentication = new AdminAuthentication(new JwtStrategy(secrets), consensus);
  const tokens = new AccessTokens(new JwtService({}), secrets, { accessTokenTtlMs: 60_000 });
  const requestOf = (userId: string) => {
    const authorization = `Bearer ${tokens.issue(userId, sessionOf(userId)).accessToken}`;
    return { headers: { authorization }, context: aContext() } as unknown as ContextRequest;
  };
  return { machine, barrier, authentication, requestOf };
}

describe('a request with a body', () => {
  it('is admitted without a barrier when its session is known', async () => {
    const { authentication, barrier, requestOf } = setUp();
    await expect(authentication.admit(requestOf('adam'))).resolves.toBeUndefined();
    expect(barrier).not.toHaveBeenCalled();
  });

  it('is admitted if its session was just started on another node', async () => {
    const { authentication, barrier, machine, requestOf } = setUp();
    barrier.mockImplementation(() => {
      machine.run(beginSession, sessionOf('edith'));
      return Promise.resolve(machine.index);
    });
    await expect(authentication.admit(requestOf('edith'))).resolves.toBeUndefined();
  });

  it('is rejected if its token is invalid or its session does not exist', async () => {
    const { authentication, barrier, requestOf } = setUp();
    const forged = { headers: { authorization: 'Bearer a.b.c' }, context: aContext() } as unknown as ContextRequest;
    await expect(authentication.admit(forged)).rejects.toMatchObject({ code: 'unauthenticated' });
    expect(barrier).not.toHaveBeenCalled();
    await expect(authentication.admit(requestOf('edith'))).rejects.toMatchObject({ code: 'unauthenticated' });
    expect(barrier).toHaveBeenCalledTimes(1);
  });
});
