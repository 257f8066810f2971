import { byStage } from '../../ui/environment';
import type { Project } from '../../ui/project-family';

/** An environment of the owner, and the consumer's environment that would link its config. */
export interface EnvironmentPair {
  readonly source: Project;
  readonly consumer: Project;
}

export const baseIdOf = ({ id, parentId }: Pick<Project, 'id' | 'parentId'>): string => parentId ?? id;

/**
 * Pairs each source with the environment of the same name in each consumer, and a base project with a base project.
 * This is only a proposal: the server stores IDs, because an environment can be renamed.
 */
export const proposePairs = (
  sources: readonly Project[],
  consumerBaseIds: readonly string[],
  projects: readonly Project[],
): readonly EnvironmentPair[] =>
  consumerBaseIds.flatMap((baseId) =>
    sources.toSorted(byStage).flatMap((source) => {
      const consumer = projects.find((each) => baseIdOf(each) === baseId && each.environment === source.environment);
      return consumer ? [{ source, consumer }] : [];
    }),
  );
