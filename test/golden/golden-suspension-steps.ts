import { noteFailedCheck } from '../../apps/server/src/access/sso/commands/note-failed-check.command';
import { renewAccount } from '../../apps/server/src/access/sso/commands/renew-account.command';
import { resumeAccount } from '../../apps/server/src/access/sso/commands/resume-account.command';
import { suspendAccount } from '../../apps/server/src/access/sso/commands/suspend-account.command';
import { unlinkUser } from '../../apps/server/src/access/users/commands/unlink-user.command';
import { updateUser } from '../../apps/server/src/access/users/commands/update-user.command';
import { type GoldenStep, step } from './golden-step';

/** This SSO user has no provider session left after the earlier steps. */
const userId = 'id of kim';
const failedAt = '2028-01-01T00:00:00.000Z';
const confirmedAt = '2028-01-01T00:30:00.000Z';
const rename = { userId, name: 'Kim', ifMatch: null };

export const suspensionSteps: readonly GoldenStep[] = [
  step('check-failed', noteFailedCheck, { userId, askedAt: null, token: '' }, { at: Date.parse(failedAt) }),
  step('check-failed-stale', noteFailedCheck, { userId, askedAt: null, token: 'stale' }),
  step('check-failed-again', noteFailedCheck, { userId, askedAt: failedAt, token: 'rotated' }),
  step('suspend-stale', suspendAccount, { userId, askedAt: confirmedAt, reason: 'rejected' }),
  step('suspend-unconfirmed', suspendAccount, { userId, askedAt: failedAt, reason: 'unconfirmed' }),
  step('resume-unconfirmed', resumeAccount, { userId }),
  step('act-while-suspended', updateUser, rename, userId),
  step(
    'confirm-suspended',
    renewAccount,
    { userId, askedAt: failedAt, token: 'next' },
    { at: Date.parse(confirmedAt) },
  ),
  step('resume', resumeAccount, { userId }),
  step('act-after-resuming', updateUser, rename, userId),
  step('suspend-rejected', suspendAccount, { userId, askedAt: confirmedAt, reason: 'rejected' }),
  step('unlink', unlinkUser, { userId }),
  step('act-after-unlinking', updateUser, rename, userId),
];
