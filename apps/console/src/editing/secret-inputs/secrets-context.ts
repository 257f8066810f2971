import { createContext, use } from 'react';
import type { Secret } from './secrets';

export interface ProjectSecrets {
  readonly projectId: string;
  readonly secrets: readonly Secret[];
  /**
   * Whether `{"$secret": "name"}` is a secret reference, which is the case once the project or a related environment
   * has had a secret. Until then it is ordinary content.
   */
  readonly resolvesReferences: boolean;
  /** For a copy of a shared config, the name of the project whose secrets it resolves. Those are not listed. */
  readonly owner?: string | undefined;
}

/** Provides the project's secrets to form fields. Undefined if the content belongs to no project, or until they load. */
export const SecretsContext = createContext<ProjectSecrets | undefined>(undefined);
export const useProjectSecrets = (): ProjectSecrets | undefined => use(SecretsContext);
