import { Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { projectProtectionQuery } from '../../api/change-requests';
import { projectPermissionsQuery } from '../../api/queries';
import { useEnvironments } from '../../shell/use-environments';
import { FormSection } from '../../ui/form-section';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { factsOf, type Protection, useMembers } from './protection-facts';
import { ProtectionForm } from './protection-form';
import { SafeguardsSection } from './safeguards-section';
import { FactList } from '../../shell/settings-review';

/** A read-only view for users who cannot change protection. Disabled inputs would have poor contrast. */
function ProtectionSummary({ projectId, current }: { readonly projectId: string; readonly current: Protection }) {
  const facts = factsOf(current, useMembers(projectId));
  return (
    <Stack>
      <FactList facts={facts} />
      <Text size="sm" c="dimmed">
        Project admins can change these settings.
      </Text>
    </Stack>
  );
}

/** Configures how many approvals a config change requires, and the project's safeguards. */
export function ProtectionScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/protection' });
  const protectionQuery = useQuery(projectProtectionQuery(projectId));
  const permissionsQuery = useQuery(projectPermissionsQuery(projectId));
  const environments = useEnvironments(projectId);
  return (
    <Screen title="Protection" subtitle="Require approvals for config changes, and limit the damage of a bad one.">
      <FormSection
        title="Approvals"
        description="Project admins can turn on protection. Only system administrators can weaken or remove it."
      >
        <QueryView query={protectionQuery}>
          {(current) => (
            <QueryView query={permissionsQuery}>
              {({ role, isAdmin }) =>
                isAdmin || role === 'admin' ? (
                  <ProtectionForm
                    key={projectId}
                    projectId={projectId}
                    current={current}
                    environments={environments}
                    access={isAdmin ? 'weaken' : 'strengthen'}
                  />
                ) : (
                  <ProtectionSummary projectId={projectId} current={current} />
                )
              }
            </QueryView>
          )}
        </QueryView>
      </FormSection>
      <SafeguardsSection projectId={projectId} environments={environments} />
    </Screen>
  );
}
