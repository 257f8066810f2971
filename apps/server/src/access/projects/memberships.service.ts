import { Inject, Injectable } from '@nestjs/common';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { decodeCursor, type Page, type PageQuery, toPage } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { encodeKey } from '../../storage/consensus/state/table-definition';
import type { RoleEntity, RoleName } from '../roles/role.entity';
import { projectsWithRole, roleOf } from '../roles/roles.permissions';
import { roles } from '../roles/roles.table';
import { publicUser, requireUser } from '../users/user.rules';
import { requireActor } from '../users/users.permissions';
import { parseProjectName } from './environment.rules';
import { requireProject } from './project.rules';
import { groupsProblemOf } from '../users/accounts.table';
import { describeGroupsProblem } from '../users/groups-warning';
import type { MeDto, ProjectRoleDto } from './projects.dto';

type Membership = Pick<RoleEntity, 'projectId' | 'role'>;
const hasRole = (candidate: { readonly projectId: string; readonly role: RoleName | null }): candidate is Membership =>
  candidate.role !== null;

/**
 * Lists a user's roles across projects. This is not in the roles feature because the response includes project names.
 */
@Injectable()
export class MembershipsService {
  constructor(
    private readonly consensus: ConsensusService,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  /** For an API token, the roles reflect the token's restrictions. */
  me(context: RequestContext): MeDto {
    const { state } = this.consensus;
    const user = requireActor(state, context);
    const candidates = Array.from(projectsWithRole(state, user.id), (projectId) => ({
      projectId,
      role: roleOf(state, context, projectId),
    }));
    const groupsProblem = groupsProblemOf(state, user.id);
    return {
      ...publicUser(user),
      roles: candidates.filter(hasRole).map(this.#withName),
      ...(groupsProblem && { groupsWarning: describeGroupsProblem(groupsProblem) }),
    };
  }

  list(userId: string, { limit, cursor }: PageQuery): Page<ProjectRoleDto> {
    const { state } = this.consensus;
    requireUser(state, userId);
    const after = cursor === undefined ? undefined : encodeKey([...decodeCursor(cursor, 1), userId]);
    return toPage(
      state.of(roles).list('byUser', [userId], { after }),
      { limit, maxBytes: this.settings.maxResponseBytes },
      this.#withName,
      ({ projectId }) => [projectId],
    );
  }

  readonly #withName = ({ projectId, role }: Membership): ProjectRoleDto => {
    const { name: projectName, parentId } = parseProjectName(requireProject(this.consensus.state, projectId));
    const base = parentId !== null && { parentId, parentName: requireProject(this.consensus.state, parentId).name };
    return { projectId, projectName, ...base, role };
  };
}
