import { listNames } from '../../common/problems/list-names';
import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import { parseProjectName } from './environment.rules';
import type { EmergencyRole, ProtectionEntity } from './protection.entity';
import { projects, protections } from './projects.table';

export type Protection = Pick<ProtectionEntity, 'approvals' | 'undoHours' | 'emergency'>;

export const emergencyRoles = ['admin', 'editor', 'nobody'] as const satisfies readonly EmergencyRole[];
export const defaultProtection = { undoHours: 24, emergency: 'admin' } as const;

/** Returns undefined if the project is not protected. */
export const protectionOf = (state: StateView, projectId: string): ProtectionEntity | undefined =>
  state.of(protections).get(projectId);

const permissiveness: Readonly<Record<EmergencyRole, number>> = { nobody: 0, admin: 1, editor: 2 };

/** Returns whether `next` is less strict than `current` in any respect. */
export const isWeaker = (current: Protection, next: Protection): boolean =>
  next.approvals < current.approvals ||
  next.undoHours > current.undoHours ||
  permissiveness[next.emergency] > permissiveness[current.emergency];

/** Deleting a project removes its configs without creating revisions, so it needs its own protection check. */
export function requireUnprotected(state: StateView, projectIds: readonly string[]): void {
  const names = projectIds.flatMap((projectId) => {
    const project = protectionOf(state, projectId) && state.of(projects).get(projectId);
    return project ? [parseProjectName(project).name] : [];
  });
  if (names.length === 0) return;
  const pronoun = names.length === 1 ? 'it' : 'each';
  reject(
    'approval-required',
    `Protected: ${listNames(names)}. Before ${pronoun} is deleted, a system administrator has to lift the protection.`,
  );
}
