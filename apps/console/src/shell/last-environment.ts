// Remembers in which environment of each project the user last worked, in this browser.
import { useQuery } from '@tanstack/react-query';
import { login } from '../api/login';
import { projectsByIdQuery } from '../api/overview';
import type { Project } from '../ui/project-family';

function storageKeyOf(baseProjectId: string): string {
  const state = login.state.get();
  return `last environment of ${state.status === 'signedIn' ? state.user.id : ''} in ${baseProjectId}`;
}

export function rememberEnvironment({ id, parentId }: Pick<Project, 'id' | 'parentId'>): void {
  if (parentId === null) localStorage.removeItem(storageKeyOf(id));
  else localStorage.setItem(storageKeyOf(parentId), id);
}

/**
 * Returns the ID under which a project opens. The remembered environment counts only if it is among `readable`, because
 * it may have been deleted, or the user may have lost their role there.
 */
export function lastEnvironmentOf(projectId: string, readable: readonly Pick<Project, 'id'>[]): string {
  const rememberedId = localStorage.getItem(storageKeyOf(projectId));
  return readable.find(({ id }) => id === rememberedId)?.id ?? projectId;
}

/** `lastEnvironmentOf` for a short list of projects whose environments have not been loaded. */
export function useLastEnvironments(projects: readonly Pick<Project, 'id'>[]) {
  const rememberedIds = projects.flatMap(({ id }) => localStorage.getItem(storageKeyOf(id)) ?? []);
  const { data: readable = [], isLoading } = useQuery(projectsByIdQuery(rememberedIds));
  return { projectIdToOpen: (projectId: string): string => lastEnvironmentOf(projectId, readable), isLoading };
}
