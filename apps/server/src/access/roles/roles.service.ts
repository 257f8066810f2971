import { Inject, Injectable } from '@nestjs/common';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { decodeCursor, type Page, type PageQuery, toPage } from '../../common/http/pagination/page';
import { etagOf } from '../../common/http/etag';
import { withEtagInRejection } from '../../common/http/etag-in-rejection';
import { ifMatchOf } from '../../common/http/precondition';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { encodeKey } from '../../storage/consensus/state/table-definition';
import { normalizeEmail, requireUser } from '../users/user.rules';
import { users } from '../users/users.table';
import { changeRole } from './commands/change-role.command';
import { grantRole } from './commands/grant-role.command';
import { revokeRole } from './commands/revoke-role.command';
import type { RoleEntity, RoleName } from './role.entity';
import { highestRole, type RoleView, withEmail } from './role.rules';
import type { GrantRoleDto, RoleDto } from './roles.dto';
import { roles } from './roles.table';
import { requireTeam } from './team.rules';

@Injectable()
export class RolesService {
  constructor(
    private readonly consensus: ConsensusService,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  list(projectId: string, { limit, cursor }: PageQuery): Page<RoleDto> {
    const { state } = this.consensus;
    const after = cursor === undefined ? undefined : encodeKey([projectId, ...decodeCursor(cursor, 1)]);
    return toPage(
      state.of(roles).list('byProject', [projectId], { after }),
      { limit, maxBytes: this.settings.maxResponseBytes },
      (role) => ({ ...withEmail(role, requireUser(state, role.userId)), ...this.#higherRole(role) }),
      ({ userId }) => [userId],
    );
  }

  async grant(projectId: string, dto: GrantRoleDto, context: RequestContext): Promise<RoleView> {
    // For a retry, `execute` returns the stored result and ignores the payload, so the user ID can be empty.
    const userId = this.consensus.findStoredOutcome(context) ? '' : this.#userIdOf(dto);
    return (await this.consensus.execute(grantRole, { projectId, userId, role: dto.role }, context)).result;
  }

  async change(projectId: string, userId: string, role: RoleName, context: RequestContext): Promise<RoleView> {
    const payload = { projectId, userId, role, ifMatch: ifMatchOf(context, this.#etag(projectId, userId)) };
    return (
      await this.#withEtagInRejection(projectId, userId, context, this.consensus.execute(changeRole, payload, context))
    ).result;
  }

  async revoke(projectId: string, userId: string, context: RequestContext): Promise<void> {
    const payload = { projectId, userId, ifMatch: ifMatchOf(context, this.#etag(projectId, userId)) };
    await this.#withEtagInRejection(projectId, userId, context, this.consensus.execute(revokeRole, payload, context));
  }

  #higherRole({ projectId, userId }: RoleEntity): Pick<RoleDto, 'higher' | 'higherTeam'> {
    const { state } = this.consensus;
    const { role, group, teamId } = highestRole(state, projectId, userId) ?? {};
    if (role && teamId) return { higherTeam: { teamId, teamName: requireTeam(state, teamId).name, role } };
    return role && group ? { higher: { group, role } } : {};
  }

  #withEtagInRejection<T>(projectId: string, userId: string, context: RequestContext, write: Promise<T>): Promise<T> {
    return withEtagInRejection(context, () => this.#etag(projectId, userId), write);
  }

  #etag(projectId: string, userId: string): string | undefined {
    const role = this.consensus.state.of(roles).get(projectId, userId);
    return role && etagOf(role.modIndex);
  }

  #userIdOf({ userId, email }: GrantRoleDto): string {
    if ((userId === undefined) === (email === undefined)) {
      reject('validation-failed', { errors: [{ pointer: '', message: 'must have either userId or email' }] });
    }
    if (userId !== undefined) return userId;
    const user = this.consensus.state.of(users).find('email', normalizeEmail(email ?? ''));
    return user?.id ?? reject('user-not-found', 'No user has this email address.');
  }
}
