import type { ExecutionContext } from '@nestjs/common';
import { Reflector } from '@nestjs/core';
import { aConsensus, aContext } from '../../../../../test/support/storage/consensus';
import { aMachineWithMembers, asRoot } from '../../../../../test/support/access/members';
import { AllowApiTokens, CheckedAgainOnApply, Executes } from '../../storage/consensus/access.decorators';
import { grantRole } from '../roles/commands/grant-role.command';
import { revokeRole } from '../roles/commands/revoke-role.command';
import { projectRole } from '../roles/roles.permissions';
import { createToken } from '../tokens/commands/create-token.command';
import { tokensFeature } from '../tokens/tokens.feature';
import { AccessGuard } from './access.guard';
import { AdminAuthentication } from './admin-authentication';
import { beginSession } from './commands/begin-session.command';
import type { UserLimitGuard } from './user-limit.guard';

class Routes {
  @Executes({ requires: projectRole('editor') })
  @AllowApiTokens()
  @CheckedAgainOnApply()
  checkedAgain(): void {}

  @Executes({ requires: projectRole('editor') })
  @AllowApiTokens()
  other(): void {}
}

/** Builds a request with the user's API token for the project `shop`, on a node whose state is `ageMs` old. */
function aRequest(userId: string, { ageMs = 100, hasSession = false, route = 'checkedAgain' } = {}) {
  const machine = aMachineWithMembers(tokensFeature);
  const session = { familyId: 'family', userId, tokenHash: 'x', checkedPasswordHash: `${userId}-hash`, ttlMs: 60_000 };
  machine.run(beginSession, session);
  const token = { userId, tokenId: 'ci', name: 'ci', tokenHash: 'ci-hash', projectId: null, role: null, ttlMs: 1e13 };
  machine.run(createToken, token, { actor: userId });
  const credential = hasSession ? { userId, familyId: 'family', expiresAt: Infinity } : { apiTokenHash: 'ci-hash' };
  const { consensus } = aConsensus(machine);
  jest.spyOn(consensus, 'stateAgeMs', 'get').mockReturnValue(ageMs);
  const barrier = jest.spyOn(consensus, 'barrier');
  const authentication = new AdminAuthentication({} as never, consensus);
  jest.spyOn(authentication, 'verify').mockResolvedValue(credential);
  const guard = new AccessGuard(new Reflector(), consensus, authentication, {} as UserLimitGuard, {
    rateLimitAdmin: null,
  });
  const context = aContext();
  const request = { context, params: { projectId: 'shop' }, query: {}, headers: {} };
  const execution = {
    getClass: () => Routes,
    getHandler: () => Routes.prototype[route as keyof Routes],
    switchToHttp: () => ({ getRequest: () => request }),
  } as unknown as ExecutionContext;
  return { machine, barrier, context, canActivate: () => guard.canActivate(execution) };
}

describe('a write that is authorized again in apply', () => {
  it('skips the read barrier if recent state allows the request', async () => {
    const { barrier, context, canActivate } = aRequest('edith');
    await expect(canActivate()).resolves.toBe(true);
    expect(barrier).not.toHaveBeenCalled();
    expect(context.isUnconfirmed).toBe(true);
  });

  it('is rejected only after the barrier, which may reveal a new role', async () => {
    const { machine, barrier, context, canActivate } = aRequest('stan');
    await expect(canActivate()).rejects.toMatchObject({ code: 'project-not-found' });
    barrier.mockImplementation(() => {
      machine.run(grantRole, { projectId: 'shop', userId: 'stan', role: 'editor' }, asRoot);
      return Promise.resolve(machine.index);
    });
    await expect(canActivate()).resolves.toBe(true);
    expect(barrier).toHaveBeenCalledTimes(2);
    expect(context.isUnconfirmed).toBe(false);
  });

  const barrierCases: readonly (readonly [string, Parameters<typeof aRequest>[1]])[] = [
    ['on a node that has not heard from the leader recently', { ageMs: 251 }],
    ['for an access token, whose session apply does not check', { hasSession: true }],
    ['on a route that apply does not authorize again', { route: 'other' }],
  ];
  it.each(barrierCases)('waits for the barrier %s', async (_label, options) => {
    const { machine, barrier, canActivate } = aRequest('edith', options);
    barrier.mockImplementation(() => {
      machine.run(revokeRole, { projectId: 'shop', userId: 'edith', ifMatch: null }, asRoot);
      return Promise.resolve(machine.index);
    });
    await expect(canActivate()).rejects.toMatchObject({ code: 'project-not-found' });
  });
});
