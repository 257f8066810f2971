import type { Command } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import { defineCommand, withContext } from '../shared/command';

export const whoamiCommand = (): Command =>
  defineCommand('whoami', 'Show the current user and server', [
    'cg whoami',
    '# Include your roles',
    'cg whoami -o json',
  ]).action(
    withContext(async ({ api, out, env, sessions, profile }) => {
      const me = await api.get<ApiSchemas['MeDto']>('/v1/auth/me');
      const url = env['CG_TOKEN'] ? env['CG_URL'] : sessions.get(profile)?.url;
      const suffix = me.isAdmin ? ' (system administrator)' : '';
      out.object({ ...me, url, profile }, `${me.email}${suffix} on ${url}`);
      if (me.groupsWarning) out.message(`Warning: ${me.groupsWarning}`);
    }),
  );
