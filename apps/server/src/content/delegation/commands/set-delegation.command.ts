import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { type Delegation, delegationOf, saveDelegation } from '../../../access/projects/delegation.rules';
import { environmentOf } from '../../../access/projects/environment.rules';
import { projectRole } from '../../../access/roles/roles.permissions';
import { requireActor } from '../../../access/users/users.permissions';
import { ensureAnyJsonSchema } from '../../schemas/any-json-schema.rules';

/** An omitted setting keeps its value. */
export interface SetDelegation extends Partial<Delegation> {
  readonly projectId: string;
}

export const setDelegation = defineCommand<SetDelegation, Delegation>({
  type: 'delegation.set',
  version: 1,
  since: 8,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  // It can add one small schema, once for the whole cluster.
  isExemptFromBudget: () => true,
  apply(state, payload, context) {
    const { projectId } = payload;
    const current = delegationOf(state, projectId);
    const adminsCopyProject = payload.adminsCopyProject ?? current.adminsCopyProject;
    const editorsCreateConfigs = payload.editorsCreateConfigs ?? current.editorsCreateConfigs;
    if (adminsCopyProject !== current.adminsCopyProject && !requireActor(state, context).isAdmin)
      reject('forbidden', 'Only a logged-in system administrator can change adminsCopyProject.');
    if (adminsCopyProject && environmentOf(state, projectId)) {
      const message = 'cannot be enabled in an environment; enable it in the base project';
      reject('validation-failed', { errors: [{ pointer: '/adminsCopyProject', message }] });
    }
    const delegation = { adminsCopyProject, editorsCreateConfigs };
    saveDelegation(state, projectId, delegation, context);
    // Editors cannot write schemas, so they need one that fits any config.
    if (editorsCreateConfigs) ensureAnyJsonSchema(state, context);
    return delegation;
  },
  audit: (payload, result) => {
    const settings = result ?? payload;
    const parts = (['adminsCopyProject', 'editorsCreateConfigs'] as const)
      .filter((name) => settings[name] !== undefined)
      .map((name) => `${name} ${settings[name] ? 'on' : 'off'}`);
    return {
      subject: { type: 'project', id: payload.projectId, projectId: payload.projectId },
      summary: `set delegation: ${parts.join(', ') || 'no change'}`,
    };
  },
});
