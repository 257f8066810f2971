import { beginSessionV2 } from '../../apps/server/src/access/auth/commands/begin-session.command';
import { grantLogin } from '../../apps/server/src/access/cli-login/commands/grant-login.command';
import { redeemLoginGrantV2 } from '../../apps/server/src/access/cli-login/commands/redeem-login-grant.command';
import { signInV2 } from '../../apps/server/src/access/sso/commands/sign-in.command';
import { type GoldenStep, step } from './golden-step';

const session = (familyId: string) => ({ familyId, tokenHash: `token of ${familyId}`, ttlMs: 60_000 });

const withPassword = {
  ...session('with-password'),
  userId: 'erasable',
  checkedPasswordHash: 'reset hash',
  client: { kind: 'api', machine: null },
} as const;

const withGrant = {
  ...session('with-grant'),
  code: 'c0de',
  answerHash: null,
  client: { kind: 'cli', machine: 'a "laptop"' },
} as const;

const withSso = {
  ...session('with-sso'),
  issuer: 'https://login.example.com',
  subject: 'noor',
  email: 'noor@example.com',
  name: null,
  groups: [],
  adminGroup: null,
  token: '',
  newUserId: 'noor',
  newPasswordHash: '-',
  client: { kind: 'sso', machine: 'Firefox on Linux' },
} as const;

export const sessionClientSteps: readonly GoldenStep[] = [
  step('client-with-wrong-password', beginSessionV2, { ...withPassword, checkedPasswordHash: 'a guess' }),
  step('client-with-password', beginSessionV2, withPassword),
  step('client-without-grant', redeemLoginGrantV2, withGrant),
  step('client-grant', grantLogin, { code: 'c0de', machine: 'a "laptop"', answerHash: null }, 'root'),
  step('client-with-grant', redeemLoginGrantV2, withGrant),
  step('client-with-unlinked-sso', signInV2, { ...withSso, email: 'root@example.com' }),
  step('client-with-sso', signInV2, withSso),
];
