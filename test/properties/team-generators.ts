import { environmentsOf } from '../../apps/server/src/access/projects/environment.rules';
import { environments } from '../../apps/server/src/access/projects/projects.table';
import { teamMembers, teamRoles, teams } from '../../apps/server/src/access/roles/teams.table';
import { addTeamMember } from '../../apps/server/src/access/teams/commands/add-team-member.command';
import { createTeam } from '../../apps/server/src/access/teams/commands/create-team.command';
import { deleteTeam } from '../../apps/server/src/access/teams/commands/delete-team.command';
import { removeTeamMember } from '../../apps/server/src/access/teams/commands/remove-team-member.command';
import { revokeTeamRole } from '../../apps/server/src/access/teams/commands/revoke-team-role.command';
import { setTeamRole } from '../../apps/server/src/access/teams/commands/set-team-role.command';
import { createEnvironmentV2 } from '../../apps/server/src/changes/environments/commands/create-environment.command';
import {
  createEnvironmentLike,
  createEnvironmentLikeV2,
} from '../../apps/server/src/changes/environments/commands/create-environment-like.command';
import { createProjectLike } from '../../apps/server/src/changes/environments/commands/create-project-like.command';
import { findInheritance } from '../../apps/server/src/changes/environments/inherited-settings';
import type { GeneratorContext } from './generator-context';
import { generatorFor, type ProposalGenerator } from './proposal-generator';
import { text } from './random-strings';

/** Usually picks one of the rows, and otherwise nothing. */
function usuallyOneOf<Row>({ pick }: GeneratorContext, rows: Iterable<Row>): Row | undefined {
  const existing = [...rows];
  return existing.length > 0 && pick.chance(0.85) ? pick.of(existing) : undefined;
}

const aTeamId = (context: GeneratorContext): string =>
  usuallyOneOf(context, context.state.of(teams).all())?.id ?? 'nothing';

function aTeamRole(context: GeneratorContext): { readonly projectId: string; readonly teamId: string } {
  const existing = usuallyOneOf(context, context.state.of(teamRoles).all());
  return { projectId: existing?.projectId ?? context.projectId(), teamId: existing?.teamId ?? aTeamId(context) };
}

const aKey = (context: GeneratorContext) => ({ apiKeyHash: context.newId('key'), apiKeyHint: 'hint' });
const anIdentity = (context: GeneratorContext) => ({ id: context.newId('project'), ...aKey(context) });

export const teamGenerators: readonly ProposalGenerator[] = [
  generatorFor(createTeam, (context) => ({ teamId: context.newId('team'), name: text(context.pick, 'team') })),
  generatorFor(deleteTeam, (context) => ({ teamId: aTeamId(context) })),
  generatorFor(addTeamMember, (context) => ({ teamId: aTeamId(context), userId: context.userId() })),
  generatorFor(removeTeamMember, (context) => {
    const existing = usuallyOneOf(context, context.state.of(teamMembers).all());
    return { teamId: existing?.teamId ?? aTeamId(context), userId: existing?.userId ?? context.userId() };
  }),
  generatorFor(setTeamRole, (context) => ({
    ...(context.pick.chance(0.3) ? aTeamRole(context) : { projectId: context.projectId(), teamId: aTeamId(context) }),
    role: context.role(),
    mode: context.pick.of(['grant', 'change', 'everywhere'] as const),
  })),
  generatorFor(revokeTeamRole, aTeamRole),
  generatorFor(createProjectLike, (context) => {
    const projectId = context.projectId();
    // A proposer with stale state misses an environment.
    const sources = [...environmentsOf(context.state, projectId)].filter(() => context.pick.chance(0.9));
    return {
      projectId,
      name: text(context.pick, 'project'),
      description: null,
      copy: anIdentity(context),
      environments: sources.map((source) => ({ sourceId: source.projectId, ...anIdentity(context) })),
    };
  }),
  generatorFor(createEnvironmentLike, anEnvironmentLike),
  generatorFor(createEnvironmentLikeV2, (context) => {
    const payload = anEnvironmentLike(context);
    return { ...payload, ...findInheritance(context.state, payload) };
  }),
  generatorFor(createEnvironmentV2, (context) => {
    const { sourceId: _sourceId, ...payload } = anEnvironmentLike(context);
    return { ...payload, ...findInheritance(context.state, payload) };
  }),
];

function anEnvironmentLike(context: GeneratorContext) {
  const source = usuallyOneOf(context, context.state.of(environments).all());
  return {
    projectId: source?.parentId ?? context.projectId(),
    sourceId: source?.projectId ?? context.projectId(),
    environmentId: context.newId('project'),
    name: text(context.pick, 'environment'),
    description: null,
    ...aKey(context),
  };
}
