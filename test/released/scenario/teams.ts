import { anyJsonSchemaId } from '@config-guardian/values';
import { logInAs } from '../recorded-users';
import type { SeededBasics } from './basics';
import { act, open } from './change-requests';
import type { Created, CreatedProject, Seeder } from './seeder';
import { sendWithToken, untilUsesAreRecorded } from './tokens';
import { patch } from './value-changes';

/**
 * Seeds a project whose roles and approvers are teams. Olga, who has roles only through her team, creates an
 * environment like a sibling, and her manage token creates a project like the whole.
 */
export async function seedTeams(seeder: Seeder, { admin: adminId, olga: olgaId }: SeededBasics) {
  const { admin } = seeder;
  const createTeam = async (name: string, members: readonly string[]): Promise<string> => {
    const { id } = await admin.call<Created>('POST', '/v1/teams', { name });
    for (const userId of members) await admin.call('PUT', `/v1/teams/${id}/members/${userId}`);
    return id;
  };
  const bakers = await createTeam('bakers', [olgaId, adminId]);
  const empty = await createTeam('tasters', []);
  const deleted = await createTeam('millers', [olgaId]);
  await admin.call('DELETE', `/v1/teams/${bakers}/members/${adminId}`);
  await admin.call('DELETE', `/v1/teams/${deleted}`);

  const { id: pizzeria } = await seeder.project('pizzeria');
  const { id: production } = await admin.call<Created>('POST', `/v1/projects/${pizzeria}/environments`, {
    name: 'production',
  });
  await admin.call('POST', `/v1/projects/${pizzeria}/team-roles`, {
    teamId: bakers,
    role: 'admin',
    allEnvironments: true,
  });
  await admin.call('POST', `/v1/projects/${production}/team-roles`, { teamId: empty, role: 'viewer' });
  await admin.call('PUT', `/v1/projects/${pizzeria}/delegation`, {
    adminsCopyProject: true,
    editorsCreateConfigs: true,
  });
  await seeder.create(production, 'oven', anyJsonSchemaId, { celsius: 220 });
  await seeder.change('PUT', `/v1/projects/${production}/protection`, { approvals: 1, approvers: [`team:${bakers}`] });

  const olga = await logInAs(admin.url, 'olga');
  const request = await open(admin, 'Bake hotter', { items: [patch(production, 'oven', '/celsius', 240)] });
  await act(olga, 'approve', request);
  const sibling = await olga.call<Created>('POST', `/v1/projects/${pizzeria}/environments`, {
    name: 'production-eu',
    like: production,
  });

  const { token } = await olga.call<{ token: string }>('POST', `/v1/users/${olgaId}/tokens`, {
    name: 'provisioning',
    scope: 'manage',
  });
  type Copy = CreatedProject & { readonly environments: readonly Created[] };
  const copy = await sendWithToken<Copy>(admin.url, token, 'POST', '/v1/projects', {
    name: 'creperie',
    like: pizzeria,
  });
  await untilUsesAreRecorded(admin, olgaId, 2);
  return {
    teams: [bakers, empty, deleted],
    projects: [pizzeria, production, sibling.id, copy.id, ...copy.environments.map(({ id }) => id)],
    manageToken: token,
    tokenProject: pizzeria,
  };
}
