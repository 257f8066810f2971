import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import type { UserEntity } from './user.entity';
import { users } from './users.table';

/** A user without the password hash, safe to show, store and publish. */
export type PublicUser = Omit<UserEntity, 'passwordHash' | 'returnedAt'>;

export function publicUser({ passwordHash: _secret, returnedAt: _returnedAt, ...user }: UserEntity): PublicUser {
  return user;
}

/** Email addresses are compared and stored in lowercase. */
export const normalizeEmail = (email: string): string => email.trim().toLowerCase();

export function requireUser(state: StateView, userId: string): UserEntity {
  return state.of(users).get(userId) ?? reject('user-not-found');
}

export function requireFreeEmail(state: StateView, email: string, exceptUserId?: string): void {
  const owner = state.of(users).find('email', email);
  if (owner && owner.id !== exceptUserId) reject('email-taken');
}

/** Rejects unless another system administrator exists who is not suspended. */
export function requireAnotherAdmin(state: StateView, user: UserEntity): void {
  const others = [...state.of(users).list('byAdmin', ['true'])].filter(({ id }) => id !== user.id);
  if (others.length === 0) reject('last-admin');
  if (others.every(({ suspendedAt }) => suspendedAt))
    reject('last-admin', 'All other system administrators are suspended. Appoint another one first.');
}

/** Names a user for readers who may not see the email address. */
export const localPartOf = (email: string): string => email.slice(0, email.lastIndexOf('@'));
