import {
  resetPasswordAndRevokeTokens,
  updateUserAndRevokeTokens,
} from '../../apps/server/src/access/password-changes/commands/change-password-and-revoke-tokens.command';
import { createToken } from '../../apps/server/src/access/tokens/commands/create-token.command';
import { type GoldenStep, step } from './golden-step';

const userId = 'erasable';
const aToken = (name: string): GoldenStep =>
  step(
    name,
    createToken,
    { userId, tokenId: name, name, tokenHash: name, projectId: null, role: null, ttlMs: 3_600_000 },
    userId,
  );
const change = { userId, passwordHash: 'next hash', ifMatch: null };
const reset = { userId, passwordHash: 'reset hash', nodeId: 'node-1' };

export const passwordChangeSteps: readonly GoldenStep[] = [
  aToken('token-before-new-password'),
  step('new-password-revoking-stale', updateUserAndRevokeTokens, { ...change, ifMatch: 1 }, 'root'),
  step('new-password-revoking', updateUserAndRevokeTokens, change, 'root'),
  aToken('token-before-reset'),
  step('reset-revoking-nobody', resetPasswordAndRevokeTokens, { ...reset, userId: 'gone' }),
  step('reset-revoking', resetPasswordAndRevokeTokens, reset),
];
