import type { Project } from '../../ui/project-family';
import { stageOf } from '../../ui/environment';

/**
 * The default source of a promotion: the current environment if it precedes the target, otherwise the preceding stage
 * or the base project.
 */
export function defaultSourceFor(target: Project, current: Project, all: readonly Project[]): Project {
  const precedesTarget = (project: Project): boolean => stageOf(project) < stageOf(target);
  if (current.parentId !== null && precedesTarget(current)) return current;
  const [nearest] = all.filter(precedesTarget).toSorted((a, b) => stageOf(b) - stageOf(a));
  return nearest ?? all.find(({ parentId }) => parentId === null) ?? current;
}
