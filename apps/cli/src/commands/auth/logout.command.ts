import type { Command } from 'commander';
import { ConnectionError, sendRequest } from '../../api/send-request';
import { defineCommand, withContext } from '../shared/command';
import { abortCommand, CommandError } from '../../terminal/command-error';
import type { Session } from '../../api/session-store';

export const logoutCommand = (): Command =>
  defineCommand('logout', 'Log out and revoke the session on the server', ['cg logout', 'cg logout --profile staging'])
    .option('--strict', 'Exit with 2 if the session could not be revoked', true)
    .option('--no-strict', 'Exit with 0 even then')
    .action(
      withContext(async ({ out, env, sessions, profile }, { strict }: { readonly strict: boolean }) => {
        const warnings: string[] = [];
        try {
          await sessions.update(profile, async (session) => {
            if (!session) out.message('You are not logged in.');
            else if (await revokeSession(session)) out.message(`Logged out of ${session.url}.`);
            else
              warnings.push(
                `Logged out locally. Could not revoke the session on ${session.url}, so it stays valid until it expires.`,
              );
            return undefined;
          });
        } catch (error) {
          // A full or read-only disk prevents removing the session from the file, but it must still be revoked.
          const session = error instanceof CommandError ? sessions.get(profile) : undefined;
          if (!session || !(await revokeSession(session))) throw error;
          const warning = 'The tokens are revoked, but could not be removed because the session file is not writable.';
          abortCommand('failed', `Logged out of ${session.url}. ${warning}`);
        } finally {
          if (env['CG_TOKEN'])
            out.message('CG_TOKEN is set and still authenticates your commands. To stop using it, run: unset CG_TOKEN');
        }
        if (warnings.length > 0 && strict)
          abortCommand('failed', [...warnings, 'To exit with 0 in this case, use --no-strict.']);
        out.message(warnings);
      }),
    );

async function revokeSession(session: Session): Promise<boolean> {
  const body = JSON.stringify({ refreshToken: session.refreshToken });
  try {
    const response = await sendRequest(session, { method: 'POST', path: '/v1/auth/logout', body, timeoutMs: 10_000 });
    // A proxy's sign-in page has the status 200.
    return response.status === 204;
  } catch (error) {
    if (error instanceof ConnectionError) return false;
    throw error;
  }
}
