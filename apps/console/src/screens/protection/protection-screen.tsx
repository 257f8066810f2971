import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { permissions } from '../../api/queries';
import { protection } from '../../api/change-requests';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { ProtectionSummary } from './protection-summary';
import { ProtectionForm } from './protection-form';

/** Configures how many approvals a config change requires. */
export function ProtectionScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/protection' });
  const protectionQuery = useQuery(protection(projectId));
  const permissionsQuery = useQuery(permissions(projectId));
  return (
    <Screen
      title="Protection"
      subtitle="In a protected project, config changes require approval. Each environment has its own protection settings."
    >
      <QueryView answer={protectionQuery}>
        {(current) => (
          <QueryView answer={permissionsQuery}>
            {({ role, isAdmin }) =>
              isAdmin || role === 'admin' ? (
                <ProtectionForm
                  key={`${projectId} ${JSON.stringify(current)}`}
                  projectId={projectId}
                  current={current}
                  access={isAdmin ? 'weaken' : 'strengthen'}
                />
              ) : (
                <ProtectionSummary current={current} />
              )
            }
          </QueryView>
        )}
      </QueryView>
    </Screen>
  );
}
