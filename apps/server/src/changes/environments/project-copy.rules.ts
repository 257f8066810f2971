import { copyDelegation, requireMayCopyProject } from '../../access/projects/delegation.rules';
import type { ProjectRow } from '../../access/projects/project.rules';
import { protections } from '../../access/projects/projects.table';
import { protectionOf } from '../../access/projects/protection.rules';
import { copyRoles } from '../../access/roles/copy-roles.rules';
import { type Safeguards, safeguardsOf } from '../../content/write-gate/safeguards.rules';
import { safeguards } from '../../content/pending-changes/rollouts.table';
import type { ApplyContext, AuditNote, Permission, PermissionRule } from '../../storage/consensus/command';
import { stampCreation } from '../../storage/consensus/stamp';
import type { WritableState } from '../../storage/consensus/state/transaction';

/** Requires the permission to create a project like the one identified by `projectId`. */
export const projectCopier: Permission = { rule: 'project-copier' };

export const projectCopierRule: PermissionRule = {
  rule: projectCopier.rule,
  check: (state, caller, { projectId }) => requireMayCopyProject(state, caller, String(projectId)),
};

export interface CopiedEnvironment {
  readonly id: string;
  readonly name: string;
  readonly isProtected: boolean;
}

export interface ProjectCopy {
  readonly project: ProjectRow;
  readonly sourceName: string;
  readonly environments: readonly CopiedEnvironment[];
}

/** Gives a new project or environment the roles, protection, safeguards and `editorsCreateConfigs` of the source. */
export function copySettings(state: WritableState, sourceId: string, projectId: string, context: ApplyContext): void {
  copyRoles(state, sourceId, projectId, context);
  copyProtection(state, sourceId, projectId, context);
  copySafeguards(state, sourceId, projectId, context);
  copyDelegation(state, sourceId, projectId, context);
}

/** The projects whose protection and safeguards a new environment starts with. The proposer selects them. */
export interface Inheritance {
  readonly protectionFrom?: string | undefined;
  readonly safeguardsFrom?: string | undefined;
}

export function inheritSettings(
  state: WritableState,
  { protectionFrom, safeguardsFrom }: Inheritance,
  projectId: string,
  context: ApplyContext,
): void {
  if (protectionFrom !== undefined) copyProtection(state, protectionFrom, projectId, context);
  if (safeguardsFrom !== undefined) copySafeguards(state, safeguardsFrom, projectId, context);
}

/** Adds the inherited settings to an audit record. */
export function withInheritance(note: AuditNote, { protectionFrom, safeguardsFrom }: Inheritance): AuditNote {
  const parts = [note.summary];
  if (protectionFrom !== undefined) parts.push(`with the protection of ${protectionFrom}`);
  if (safeguardsFrom !== undefined) parts.push(`with the safeguards of ${safeguardsFrom}`);
  return { ...note, summary: parts.join(', ') };
}

function copyProtection(state: WritableState, sourceId: string, projectId: string, context: ApplyContext): void {
  const protection = protectionOf(state, sourceId);
  if (protection) state.of(protections).put({ ...protection, projectId, ...stampCreation(context) });
}

export const hasCopyableSafeguards = (source: Safeguards | undefined): boolean =>
  Boolean(source?.stages || source?.sizeGuard || source?.requireWork);

/** Prometheus checks are not copied, because their queries measure the source's service. */
function copySafeguards(state: WritableState, sourceId: string, projectId: string, { index }: ApplyContext): void {
  const source = safeguardsOf(state, sourceId);
  if (source && hasCopyableSafeguards(source))
    state.of(safeguards).put({ ...source, projectId, checks: null, modIndex: index });
}
