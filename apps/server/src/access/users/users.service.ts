import { Inject, Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { namedPage } from '../../common/http/pagination/named-page';
import type { Page } from '../../common/http/pagination/page';
import { etagOf } from '../../common/http/etag';
import { withEtagInRejection } from '../../common/http/etag-in-rejection';
import { ifMatchOf } from '../../common/http/precondition';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import type { CommandDefinition } from '../../storage/consensus/command';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { toDeletionView, deletedRows } from '../../storage/consensus/deletions/deletion.rules';
import { createErasableUser } from './commands/create-user.command';
import { deleteUser } from './commands/delete-user.command';
import { restoreUser } from './commands/restore-user.command';
import { unlinkUser } from './commands/unlink-user.command';
import type { UpdateUser } from './commands/update-user.command';
import { CredentialCheck } from './credential-check';
import { PasswordRules } from './password-rules';
import { PasswordHasher } from './password-hasher';
import { type SecurityNotice, SecurityNotices } from './security-notices';
import { isSuspended } from './suspension.rules';
import type { UserEntity } from './user.entity';
import { normalizeEmail, type PublicUser, publicUser, requireFreeEmail, requireUser } from './user.rules';
import type { CreateUserDto, ListUsersQuery, UpdateUserDto } from './users.dto';
import { requireActor } from './users.permissions';
import { users } from './users.table';

@Injectable()
export class UsersService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly credentials: CredentialCheck,
    private readonly passwordRules: PasswordRules,
    private readonly hasher: PasswordHasher,
    private readonly notices: SecurityNotices,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  list(query: ListUsersQuery): Page<PublicUser> {
    if (query.deleted) return this.#listDeleted(query);
    return namedPage(query, this.settings.maxResponseBytes, {
      rowsAfter: (after) => this.consensus.state.of(users).all({ after }),
      nameOf: ({ email }) => email,
      searchableTexts: ({ email, name }) => [email, name],
      present: publicUser,
    });
  }

  #listDeleted(query: ListUsersQuery): Page<PublicUser> {
    const { state } = this.consensus;
    const deletedUsers = function* (after?: string) {
      for (const { deletion, row } of deletedRows(state, users, after))
        yield { ...row, email: deletion.name, deletion };
    };
    return namedPage(query, this.settings.maxResponseBytes, {
      rowsAfter: deletedUsers,
      nameOf: ({ email }) => email,
      searchableTexts: ({ email, name }) => [email, name],
      present: ({ deletion, ...user }) => ({
        ...publicUser(user),
        ...toDeletionView(state, deletion, state.of(users).get(deletion.deletedBy ?? '')?.email ?? null),
      }),
    });
  }

  get(userId: string): PublicUser {
    return publicUser(requireUser(this.consensus.state, userId));
  }

  async create(dto: CreateUserDto, context: RequestContext): Promise<PublicUser> {
    const email = normalizeEmail(dto.email);
    await this.passwordRules.require(dto.password, [email, dto.name]);
    // Check before hashing, which takes about 0.2 s. Skip the check for a retry, whose first attempt already created
    // the user.
    if (!this.consensus.findStoredOutcome(context)) requireFreeEmail(this.consensus.state, email);
    const passwordHash = await this.hasher.hash(dto.password, context.deadline);
    const payload = {
      userId: randomUUID(),
      email,
      name: dto.name ?? null,
      passwordHash,
      isAdmin: dto.isAdmin ?? false,
    };
    return (await this.consensus.execute(createErasableUser, payload, context)).result;
  }

  /** The caller chooses `command`, because the variant that also revokes API tokens is defined in a higher layer. */
  async update(
    command: CommandDefinition<UpdateUser, PublicUser>,
    userId: string,
    dto: Omit<UpdateUserDto, 'revokeTokens'>,
    context: RequestContext,
  ): Promise<PublicUser> {
    const { password, currentPassword: _checked, email, ...change } = dto;
    if (password !== undefined) {
      const user = this.consensus.state.of(users).get(userId);
      await this.passwordRules.require(password, [email, user?.email, dto.name, user?.name]);
    }
    const checkedPasswordHash = await this.#checkCurrentPassword(userId, dto, context);
    const payload = {
      ...change,
      userId,
      ifMatch: ifMatchOf(context, this.#etag(userId)),
      ...(email !== undefined && { email: normalizeEmail(email) }),
      ...(password !== undefined && { passwordHash: await this.hasher.hash(password, context.deadline) }),
      ...(checkedPasswordHash !== undefined && { checkedPasswordHash }),
    };
    const previousUser = this.consensus.state.of(users).get(userId);
    const { result, repeated } = await this.#withEtagInRejection(
      userId,
      context,
      this.consensus.execute(command, payload, context),
    );
    if (previousUser && !repeated) {
      if (password !== undefined) this.#sendNotice('password-changed', previousUser, context);
      if (previousUser.email !== result.email) this.#sendNotice('email-changed', previousUser, context);
    }
    // A new password turns a suspended SSO user into a password user, which lifts the suspension.
    if (password === undefined || !result.suspendedAt) return result;
    if (isSuspended(this.consensus.state, userId)) await this.consensus.executeAsSystem(unlinkUser, { userId });
    return this.get(userId);
  }

  #sendNotice(kind: SecurityNotice['kind'], { id: userId, email }: UserEntity, context: RequestContext): void {
    const { actorId, requestId } = context;
    this.notices.send({ kind, userId, email, actorId, requestId });
  }

  async delete(userId: string, context: RequestContext): Promise<void> {
    const payload = { userId, ifMatch: ifMatchOf(context, this.#etag(userId)) };
    await this.#withEtagInRejection(userId, context, this.consensus.execute(deleteUser, payload, context));
  }

  async restore(userId: string, email: string | undefined, context: RequestContext): Promise<PublicUser> {
    const payload = { userId, ...(email !== undefined && { email: normalizeEmail(email) }) };
    return (await this.consensus.execute(restoreUser, payload, context)).result;
  }

  #withEtagInRejection<T>(userId: string, context: RequestContext, write: Promise<T>): Promise<T> {
    return withEtagInRejection(context, () => this.#etag(userId), write);
  }

  #etag(userId: string): string | undefined {
    const user = this.consensus.state.of(users).get(userId);
    return user && etagOf(user.modIndex);
  }

  /**
   * Users must confirm their current password to change their own password or email address. Returns the hash that the
   * password was checked against, or undefined if no check was needed.
   */
  async #checkCurrentPassword(
    userId: string,
    dto: UpdateUserDto,
    context: RequestContext,
  ): Promise<string | undefined> {
    if (this.consensus.findStoredOutcome(context)) return undefined;
    const user = requireUser(this.consensus.state, userId);
    const changedCredential = this.#findChangedCredential(user, dto);
    if (changedCredential === undefined) return undefined;
    const { currentPassword } = dto;
    if (currentPassword === undefined && requireActor(this.consensus.state, context).id !== userId) return undefined;
    if (currentPassword === undefined) {
      reject('validation-failed', {
        errors: [{ pointer: '/currentPassword', message: `is required to change your own ${changedCredential}` }],
      });
    }
    const verifiedUser = this.credentials.checkCurrentPassword(user, currentPassword, context);
    return (await verifiedUser).passwordHash;
  }

  /** The email address counts as a credential only if it actually changes. */
  #findChangedCredential(
    user: UserEntity,
    { password, email }: UpdateUserDto,
  ): 'password' | 'email address' | undefined {
    if (password !== undefined) return 'password';
    if (email === undefined) return undefined;
    return normalizeEmail(email) === user.email ? undefined : 'email address';
  }
}
