import { delegationOf } from '../../access/projects/delegation.rules';
import { configs } from '../../content/configs/tables/configs.table';
import type { StateView } from '../../storage/consensus/state/state';

interface Family {
  readonly id: string;
  readonly name: string;
  /** The project and its environments. */
  readonly projectIds: readonly string[];
}

/** A service may be copied too, or be named `email-template`, but it has configs. */
export function isTemplate(state: StateView, { id, name, projectIds }: Family): boolean {
  const isMeantForCopying = delegationOf(state, id).adminsCopyProject || /template$/i.test(name);
  return isMeantForCopying && !projectIds.some((projectId) => hasConfigs(state, projectId));
}

function hasConfigs(state: StateView, projectId: string): boolean {
  const [first] = state.of(configs).list('byProject', [projectId]);
  return first !== undefined;
}
