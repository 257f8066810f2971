import type { Command } from 'commander';
import { Unreachable, sendRequest } from '../api/send-request';
import { aCommand, running } from '../command-line/command';
import { stop, Stopped } from '../command-line/stopped';
import type { Login } from './logins';

export const logoutCommand = (): Command =>
  aCommand('logout', 'Log out and revoke the session on the server', [
    'cg logout',
    'cg logout --profile staging',
  ]).action(
    running(async ({ out, logins, profile }) => {
      try {
        await logins.change(profile, async (held) => {
          if (!held) out.tell('You are not logged in.');
          else if (await endOnServer(held)) out.tell(`Logged out of ${held.url}.`);
          else
            out.tell(
              `Logged out locally. Could not revoke the session on ${held.url}, so it stays valid until it expires.`,
            );
          return undefined;
        });
      } catch (error) {
        // A full or read-only disk prevents removing the session from the file, but it must still be revoked.
        const held = error instanceof Stopped ? logins.get(profile) : undefined;
        if (!held || !(await endOnServer(held))) throw error;
        const left = 'The tokens are revoked, but could not be removed because the session file is not writable.';
        stop('failed', `Logged out of ${held.url}. ${left}`);
      }
    }),
  );

async function endOnServer(held: Login): Promise<boolean> {
  const body = JSON.stringify({ refreshToken: held.refreshToken });
  try {
    const answer = await sendRequest(held, { method: 'POST', path: '/v1/auth/logout', body, patienceMs: 10_000 });
    return answer.status < 300;
  } catch (error) {
    if (error instanceof Unreachable) return false;
    throw error;
  }
}
