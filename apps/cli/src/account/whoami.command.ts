import type { Command } from 'commander';
import { aCommand, running } from '../command-line/command';

interface Me {
  readonly email: string;
  readonly isAdmin: boolean;
  readonly roles: readonly { readonly projectName?: string; readonly projectId: string; readonly role: string }[];
}

export const whoamiCommand = (): Command =>
  aCommand('whoami', 'Show the current user and server', [
    'cg whoami',
    '# Include your roles',
    'cg whoami -o json',
  ]).action(
    running(async ({ api, out, variables, logins, profile }) => {
      const me = await api.get<Me>('/v1/auth/me');
      const url = variables['CG_TOKEN'] ? variables['CG_URL'] : logins.get(profile)?.url;
      const what = me.isAdmin ? '(system administrator)' : '';
      out.object({ ...me, url, profile }, `${me.email}${what} on ${url}`);
    }),
  );
