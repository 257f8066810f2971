import { isProductionName } from '@config-guardian/values';
import { environmentsOf } from '../../access/projects/environment.rules';
import { requireProject } from '../../access/projects/project.rules';
import { protectionOf } from '../../access/projects/protection.rules';
import { safeguardsOf } from '../../content/write-gate/safeguards.rules';
import type { StateView } from '../../storage/consensus/state/state';
import { hasCopyableSafeguards, type Inheritance } from './project-copy.rules';

interface NewEnvironment {
  /** The base project. */
  readonly projectId: string;
  readonly name: string;
  /** The environment that it is created like. */
  readonly sourceId?: string;
}

/**
 * Returns where a new environment gets the protection and safeguards that its source, if any, does not give it: from
 * the oldest production that has them if it is a production too, and otherwise from its base project.
 */
export function findInheritance(state: StateView, { projectId, name, sourceId }: NewEnvironment): Inheritance {
  const candidateIds = [...(isProductionName(name) ? listProductions(state, projectId) : []), projectId];
  const findFirst = (hasSetting: (id: string) => boolean): string | undefined =>
    sourceId !== undefined && hasSetting(sourceId) ? undefined : candidateIds.find(hasSetting);
  return {
    protectionFrom: findFirst((id) => protectionOf(state, id) !== undefined),
    safeguardsFrom: findFirst((id) => hasCopyableSafeguards(safeguardsOf(state, id))),
  };
}

export const inheritsAny = ({ protectionFrom, safeguardsFrom }: Inheritance): boolean =>
  protectionFrom !== undefined || safeguardsFrom !== undefined;

/** Returns their IDs, the oldest first. */
function listProductions(state: StateView, baseId: string): readonly string[] {
  return [...environmentsOf(state, baseId)]
    .filter(({ name }) => isProductionName(name))
    .map(({ projectId }) => requireProject(state, projectId))
    .toSorted((a, b) => a.createdAt.localeCompare(b.createdAt))
    .map(({ id }) => id);
}
