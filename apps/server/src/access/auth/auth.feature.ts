import type { Feature } from '../../storage/consensus/command.registry';
import { beginSession, beginSessionV2 } from './commands/begin-session.command';
import { endSession } from './commands/end-session.command';
import { purgeExpiredSessions } from './commands/purge-expired-sessions.command';
import { renewSession } from './commands/renew-session.command';

/**
 * Sessions are stored in the `refreshFamilies` table. The users feature registers that table, because changes to users
 * end their sessions.
 */
export const authFeature: Feature = {
  commands: [beginSession, beginSessionV2, renewSession, endSession, purgeExpiredSessions],
  tags: { Authentication: 'Log in, refresh tokens and log out.' },
  module: async () => (await import('./auth.module.js')).AuthModule,
};
