import { Inject, Injectable } from '@nestjs/common';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import type { Page, PageQuery } from '../common/http/page';
import { decodeCursor, toPage } from '../common/http/page';
import type { RequestContext } from '../common/http/request-context';
import { ConsensusService } from '../consensus/consensus.service';
import { encodeKey } from '../consensus/state/table-definition';
import type { RoleEntity, RoleName } from '../roles/role.entity';
import { projectsWithRole, roleOf } from '../roles/roles.permissions';
import { roles } from '../roles/roles.table';
import { publicUser, requireUser } from '../users/user.rules';
import { requireActor } from '../users/users.permissions';
import { placeOf } from './environment.rules';
import { requireProject } from './project.rules';
import type { MeDto, ProjectRoleDto } from './projects.dto';

type HeldRole = Pick<RoleEntity, 'projectId' | 'role'>;
const isRole = (held: { readonly projectId: string; readonly role: RoleName | null }): held is HeldRole =>
  held.role !== null;

/**
 * Lists a user's roles across projects. This is not in the roles feature because the response includes project names.
 */
@Injectable()
export class MembershipsService {
  constructor(
    private readonly consensus: ConsensusService,
    @Inject(ENVIRONMENT) private readonly environment: Environment,
  ) {}

  /** For an API token, the roles reflect the token's restrictions. */
  me(context: RequestContext): MeDto {
    const { state } = this.consensus;
    const user = requireActor(state, context);
    const held = Array.from(projectsWithRole(state, user.id), (projectId) => ({
      projectId,
      role: roleOf(state, context, projectId),
    }));
    return { ...publicUser(user), roles: held.filter(isRole).map(this.#withName) };
  }

  list(userId: string, { limit, cursor }: PageQuery): Page<ProjectRoleDto> {
    const { state } = this.consensus;
    requireUser(state, userId);
    const after = cursor === undefined ? undefined : encodeKey([...decodeCursor(cursor, 1), userId]);
    return toPage(
      state.of(roles).list('byUser', [userId], { after }),
      { limit, maxBytes: this.environment.maxResponseBytes },
      this.#withName,
      ({ projectId }) => [projectId],
    );
  }

  readonly #withName = ({ projectId, role }: HeldRole): ProjectRoleDto => {
    const { name: projectName, parentId } = placeOf(requireProject(this.consensus.state, projectId));
    return { projectId, projectName, ...(parentId !== null && { parentId }), role };
  };
}
