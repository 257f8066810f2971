import type { Command } from 'commander';
import { formatLastUse } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { formatProject } from '../activity/show-activity.command';
import { type Context, defineCommand, withContext, withCsvOutput } from '../shared/command';

type Access = ApiSchemas['AccessDto'];

export const accessCommand = (): Command =>
  withCsvOutput(
    defineCommand('access', 'List who can read or change each project, and through what', [
      'cg access --production -o csv > access.csv',
      'cg access -p shop/production',
    ]),
  )
    .option('--production', 'Only production environments')
    .addHelpText('after', '\nNeeds a system administrator, or an audit token: cg token create NAME --audit')
    .action(withContext(listAccess));

async function listAccess(
  { api, out, projectFlag }: Context,
  { production }: { readonly production?: true },
): Promise<void> {
  const projects = await api.list<ApiSchemas['ProjectAccessDto']>('/v1/access-review', {
    project: projectFlag,
    production,
  });
  if (projects.length === 0) out.message(`No ${production ? 'production environments' : 'projects'} found.`);
  const rows = projects
    .toSorted((a, b) => formatProject(a).localeCompare(formatProject(b)))
    .flatMap(({ access, ...project }) => access.map((entry) => ({ ...project, ...entry })));
  out.list(rows, {
    PROJECT: formatProject,
    KIND: ({ kind }) => kind,
    NAME: ({ name, hint }) => (hint === undefined ? name : `${name} …${hint}`),
    ROLE: ({ role }) => role,
    VIA: ({ via }) => via,
    USER: formatUser,
    EXPIRES: ({ expiresAt }) => expiresAt ?? null,
    CONFIGS: ({ configs }) => configs?.join(', ') ?? '(all)',
    THROUGH: ({ through }) => through?.join(', ') ?? null,
    'KEY LAST USED': (entry) => (entry.kind === 'api-key' ? formatLastUse(entry) : null),
  });
}

/** Names the user, the owner of the token, or the creator of the API key. */
function formatUser({ userId, email = userId, userState }: Access): string | null {
  if (email === undefined) return null;
  return userState ? `${email} (${userState})` : email;
}
