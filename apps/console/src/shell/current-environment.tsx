import { EnvironmentBadge } from '../ui/environment';
import { useProjectFamily } from '../ui/project-family';

/** Shown next to buttons that change something, so that users do not change the wrong environment by mistake. */
export function CurrentEnvironment({ projectId }: { projectId: string }) {
  const family = useProjectFamily(projectId);
  return family?.hasEnvironments ? <EnvironmentBadge project={family.current} /> : null;
}
