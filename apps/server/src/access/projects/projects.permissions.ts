import type { Caller } from '../../common/caller';
import { reject } from '../../common/problems/rejected';
import type { PermissionRule, PermissionSubject } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import { includesRole, roleNames } from '../roles/role.rules';
import {
  targetProjectAdmin,
  projectRestorer,
  requireMember,
  requireProjectRole,
  roleOf,
  systemAdminOfProject,
} from '../roles/roles.permissions';
import { requireActor } from '../users/users.permissions';
import { type DeletedProject, findDeletedProject } from './deleted-project.rules';
import { environmentOf } from './environment.rules';
import { requireProject } from './project.rules';
import { projects } from './projects.table';

/** Implements the permissions that `roles/` declares. They live here because `roles/` must not depend on projects. */
export const projectPermissions: readonly PermissionRule[] = [
  {
    rule: 'project-role',
    check: checkProjectRole,
  },
  {
    rule: targetProjectAdmin.rule,
    check: (state, caller, subject) => {
      checkProjectRole(state, caller, subject, 'admin');
      rejectApiToken(state, caller, String(subject['projectId']));
    },
  },
  {
    rule: projectRestorer.rule,
    check: (state, caller, { projectId }) => {
      const deleted = findDeletedProject(state, String(projectId));
      if (!deleted || !mayRestore(state, caller, deleted)) reject('project-not-found');
      if (caller.token && deleted.parentId === null) rejectApiToken(state, caller, String(projectId));
    },
  },
  {
    rule: systemAdminOfProject.rule,
    check: (state, caller, subject) => {
      const projectId = requireProjectId(state, caller, subject);
      if (isAdminOfBaseProject(state, caller, projectId)) return;
      const { actor } = requireMember(state, caller, projectId);
      if (actor.isAdmin) return rejectApiToken(state, caller, projectId);
      const baseProjectHint = environmentOf(state, projectId)
        ? ', or the role admin in the project of the environment'
        : '';
      reject('forbidden', `This needs a system administrator${baseProjectHint}.`);
    },
  },
];

/** API tokens may create, update and delete environments, but not top-level projects. */
function rejectApiToken(state: StateView, { token }: Caller, projectId: string): void {
  if (token && !environmentOf(state, projectId))
    reject('forbidden', 'With a token for programs only environments are changed, not the project itself: log in.');
}

/**
 * System administrators can restore any project. An environment can also be restored by the user who deleted it, if
 * they are still an admin of its base project.
 */
export function mayRestore(state: StateView, caller: Caller, { deletion, parentId }: DeletedProject): boolean {
  const actor = requireActor(state, caller);
  if (deletion.withId !== null) return false;
  if (actor.isAdmin) return true;
  if (parentId === null || deletion.deletedBy !== actor.id) return false;
  const role = state.of(projects).get(parentId) ? roleOf(state, caller, parentId) : null;
  return role !== null && includesRole(role, 'admin');
}

/**
 * Admins of a base project can create its environments, so they can also delete them, regardless of their role in the
 * environment.
 */
export function isAdminOfBaseProject(state: StateView, caller: Caller, projectId: string): boolean {
  const environment = environmentOf(state, projectId);
  const role = environment ? roleOf(state, caller, environment.parentId) : null;
  return role !== null && includesRole(role, 'admin');
}

/** Also called by commands that change several projects, where the required roles are known only at apply time. */
export function checkProjectRole(
  state: StateView,
  caller: Caller,
  subject: PermissionSubject,
  argument: string | undefined,
): void {
  const requiredRole = roleNames.find((role) => role === argument);
  if (!requiredRole) throw new Error(`there is no project role ${argument}`);
  requireProjectRole(state, caller, requireProjectId(state, caller, subject), requiredRole);
}

/**
 * Returns the ID of the subject's project. Checks the actor first, so that unauthenticated callers cannot discover
 * which projects exist.
 */
function requireProjectId(state: StateView, caller: Caller, { projectId }: PermissionSubject): string {
  requireActor(state, caller);
  return requireProject(state, String(projectId)).id;
}
