import { Link } from '@tanstack/react-router';
import { EnvironmentBadge } from '../ui/environment';
import type { Destination } from './destinations';
import { useProjectFamily } from '../ui/project-family';

/** Shows which environment a screen applies to, and links to the same screen in the others. */
export function EnvironmentTabs({ projectId, to }: { projectId: string | undefined; to: Destination['to'] }) {
  const family = useProjectFamily(projectId);
  if (!family?.hasEnvironments) return null;
  return (
    <div className="scope-tabs" role="group" aria-label="Applies to">
      <span className="hint">Applies to</span>
      {family.accessible.map((project) => (
        <Link key={project.id} to={to} params={{ projectId: project.id }}>
          <EnvironmentBadge project={project} />
        </Link>
      ))}
    </div>
  );
}
