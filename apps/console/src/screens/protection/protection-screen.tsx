import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { permissions } from '../../api/queries';
import { protection } from '../../api/requests';
import { Awaited } from '../../ui/awaited';
import { Screen } from '../../ui/screen';
import { ProtectionFacts } from './protection-facts';
import { ProtectionForm } from './protection-form';

/** Configures how many approvals a config change requires. */
export function ProtectionScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/protection' });
  const rules = useQuery(protection(projectId));
  const may = useQuery(permissions(projectId));
  return (
    <Screen
      title="Protection"
      about="In a protected project, config changes require approval. Each environment has its own protection settings."
    >
      <Awaited answer={rules}>
        {(present) => (
          <Awaited answer={may}>
            {({ role, isAdmin }) =>
              isAdmin || role === 'admin' ? (
                <ProtectionForm
                  key={`${projectId} ${JSON.stringify(present)}`}
                  projectId={projectId}
                  present={present}
                  may={isAdmin ? 'weaken' : 'strengthen'}
                />
              ) : (
                <ProtectionFacts present={present} />
              )
            }
          </Awaited>
        )}
      </Awaited>
    </Screen>
  );
}
