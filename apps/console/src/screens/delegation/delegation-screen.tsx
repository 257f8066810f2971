import { Checkbox, Group, Stack } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { type Delegation, delegationQuery, setDelegation } from '../../api/delegation';
import { projectPermissionsQuery, projectQuery, queryClient } from '../../api/queries';
import { CurrentEnvironment } from '../../shell/current-environment';
import type { Facts, SettingsPreview } from '../../shell/settings-review';
import { useEnvironments } from '../../shell/use-environments';
import { useSaveSettings } from '../../shell/use-save-settings';
import { ChangeButton } from '../../ui/change-button';
import { ErrorAlert } from '../../ui/error-alert';
import { Form } from '../../ui/form';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { UserText } from '../../ui/user-text';
import { EditorsCreateConfigs } from './editors-create-configs';
import { usePinnedFields } from '../../ui/use-pinned';

export function DelegationScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/delegation' });
  const delegation = useQuery(delegationQuery(projectId));
  const permissions = useQuery(projectPermissionsQuery(projectId));
  const { data: project } = useQuery(projectQuery(projectId));
  const isBase = project?.parentId === null;
  return (
    <Screen
      title="Delegation"
      subtitle="Let members do more without an administrator. Approvals and safeguards still apply."
    >
      <QueryView query={delegation}>
        {(current) => (
          <QueryView query={permissions}>
            {({ role, isAdmin }) =>
              isAdmin || role === 'admin' ? (
                <DelegationForm key={projectId} {...{ projectId, current, isBase }} isSystemAdmin={isAdmin} />
              ) : (
                <DelegationSummary current={current} isBase={isBase} />
              )
            }
          </QueryView>
        )}
      </QueryView>
    </Screen>
  );
}

interface DelegationSummaryProps {
  readonly current: Delegation;
  /** Only a base project can be copied. */
  readonly isBase: boolean;
}

const DelegationSummary = ({ current, isBase }: DelegationSummaryProps) => (
  <dl className="facts">
    <dt>Editors can create configs</dt>
    <dd>{current.editorsCreateConfigs ? 'Yes' : 'No'}. Project admins can change this.</dd>
    {isBase && (
      <>
        <dt>Admins can create projects like this one</dt>
        <dd>{current.adminsCopyProject ? 'Yes' : 'No'}. System administrators can change this.</dd>
      </>
    )}
  </dl>
);

const factsOf = ({ editorsCreateConfigs, adminsCopyProject }: Delegation): Facts => ({
  'Editors can create configs': editorsCreateConfigs ? 'Yes' : 'No',
  'Admins can create projects like this one': adminsCopyProject ? 'Yes' : 'No',
});

async function previewDelegation(projectId: string, edits: Partial<Delegation>): Promise<SettingsPreview> {
  const current = await queryClient.fetchQuery({ ...delegationQuery(projectId), staleTime: 0 });
  const next = { ...current, ...edits };
  const isWeakening = (['editorsCreateConfigs', 'adminsCopyProject'] as const).some(
    (name) => next[name] && !current[name],
  );
  return { before: factsOf(current), after: factsOf(next), isWeakening };
}

interface DelegationFormProps extends DelegationSummaryProps {
  readonly projectId: string;
  readonly isSystemAdmin: boolean;
}

function DelegationForm({ projectId, current, isBase, isSystemAdmin }: DelegationFormProps) {
  // Both fields are switches, so another user's change cannot conflict with an edit.
  const form = usePinnedFields(current);
  const { editorsCreateConfigs, adminsCopyProject } = form.values;
  const [includesEnvironments, setIncludesEnvironments] = useInputState(false);
  const environments = useEnvironments(projectId);
  const save = useSaveSettings(projectId, form);
  const editsIn = (id: string): Partial<Delegation> => (id === projectId ? form.edits : { editorsCreateConfigs });
  const submit = (): void =>
    save.submit({
      label: 'Change delegation',
      warning: 'This lets members do more.',
      successMessage: 'Delegation updated.',
      environments: includesEnvironments ? environments : [],
      preview: (id) => previewDelegation(id, editsIn(id)),
      write: (id) => setDelegation(id, editsIn(id)),
    });
  return (
    <Form onSubmit={submit}>
      <Stack maw="36rem" gap="lg">
        <EditorsCreateConfigs
          checked={editorsCreateConfigs}
          onChange={({ currentTarget }) => form.edit({ editorsCreateConfigs: currentTarget.checked })}
        />
        {environments.length > 0 && (
          <div className="chosen">
            <Checkbox
              label="Apply to all environments"
              description={
                <>
                  Nothing is inherited. This saves the choice above in{' '}
                  <UserText>{environments.map(({ name }) => name).join(', ')}</UserText> too.
                </>
              }
              checked={includesEnvironments}
              onChange={setIncludesEnvironments}
            />
          </div>
        )}
        {isBase && isSystemAdmin && (
          <Checkbox
            label="Admins can create projects like this one"
            description="A copy gets its environments, roles, protection and safeguards, but not this permission."
            checked={adminsCopyProject}
            onChange={({ currentTarget }) => form.edit({ adminsCopyProject: currentTarget.checked })}
          />
        )}
        {isBase && !isSystemAdmin && (
          <p>
            Admins {current.adminsCopyProject ? 'can' : 'cannot'} create projects like this one. Only a system
            administrator can change that.
          </p>
        )}
        {save.error && <ErrorAlert error={save.error} />}
        <Group>
          <ChangeButton
            type="submit"
            loading={save.isPending}
            disabledReason={!form.isEdited && !includesEnvironments ? 'No changes' : undefined}
          >
            Save
          </ChangeButton>
          <CurrentEnvironment projectId={projectId} />
        </Group>
      </Stack>
      {save.dialog}
    </Form>
  );
}
