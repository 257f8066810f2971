import type { Api } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import { abortCommand } from '../../terminal/command-error';

export type Team = ApiSchemas['TeamDto'];

/** Returns `payments` for `team:payments`, and undefined for an email address. */
export const teamNameOf = (member: string): string | undefined => /^team:(.+)$/s.exec(member)?.[1];

/** Finds a team by its exact name. Project admins find every team, and other users those that they may see. */
export async function findTeam(api: Api, name: string): Promise<Team> {
  const [team] = await api.list<Team>('/v1/teams', { name });
  return team ?? abortCommand('failed', `Team "${name}" was not found. Run \`cg team list\` to see your teams.`);
}
