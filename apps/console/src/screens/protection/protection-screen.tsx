import { Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { projectProtectionQuery } from '../../api/change-requests';
import type { ApiSchemas } from '../../api/client';
import { projectPermissionsQuery } from '../../api/queries';
import { useEnvironments } from '../../shell/use-environments';
import { FormSection } from '../../ui/form-section';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { UserText } from '../../ui/user-text';
import { ProtectionForm, emergencyOptions, approvalOptions } from './protection-form';
import { SafeguardsSection } from './safeguards-section';
import { useApproverNames } from './use-approver-names';

/** A read-only view for users who cannot change protection. Disabled inputs would have poor contrast. */
function ProtectionSummary({
  projectId,
  current,
}: {
  readonly projectId: string;
  readonly current: ApiSchemas['ProtectionDto'];
}) {
  const { approvals, undoHours, emergency, secrets, approvers } = current;
  const { toName } = useApproverNames(projectId, current);
  const labelOf = (choices: readonly { readonly value: string; readonly label: string }[], selectedValue: string) =>
    choices.find(({ value }) => value === selectedValue)?.label;
  return (
    <Stack>
      <dl className="facts">
        <dt>Required approvals</dt>
        <dd>{labelOf(approvalOptions, String(approvals))}</dd>
        {approvals > 0 && (
          <>
            <dt>Secrets</dt>
            <dd>{secrets ? 'A rotation requires approval' : 'Editors rotate them directly'}</dd>
            <dt>Approvers</dt>
            <dd>
              <UserText>{approvers?.map(toName).join(', ') ?? 'Everyone with the role for the change'}</UserText>
            </dd>
            <dt>Undo window (hours)</dt>
            <dd>{undoHours}</dd>
            <dt>Who can make emergency changes</dt>
            <dd>{labelOf(emergencyOptions, emergency)}</dd>
          </>
        )}
      </dl>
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
                    key={`${projectId} ${JSON.stringify(current)}`}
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
