import { stageOfEnvironment, stageRankOf } from '@config-guardian/values';
import type { Project } from '../../ui/project-family';

/**
 * The default source of a promotion: the current environment if it precedes the target, otherwise the preceding stage
 * or the base project.
 */
export function defaultSourceFor(target: Project, current: Project, all: readonly Project[]): Project {
  const precedesTarget = ({ environment }: Project): boolean =>
    stageOfEnvironment(environment) !== 'unknown' && stageRankOf(environment) < stageRankOf(target.environment);
  if (current.parentId !== null && precedesTarget(current)) return current;
  const [nearest] = all
    .filter(precedesTarget)
    .toSorted((a, b) => stageRankOf(b.environment) - stageRankOf(a.environment));
  return nearest ?? all.find(({ parentId }) => parentId === null) ?? current;
}
