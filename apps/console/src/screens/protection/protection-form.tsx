import { Checkbox, Group, Select, Stack, TextInput, Textarea } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useState } from 'react';
import { projectProtectionQuery } from '../../api/change-requests';
import { api, dataOf } from '../../api/client';
import { allMembersQuery, queryClient } from '../../api/queries';
import { retryWrite } from '../../api/retry-write';
import { CurrentEnvironment } from '../../shell/current-environment';
import type { Project } from '../../ui/project-family';
import type { SettingsPreview } from '../../shell/settings-review';
import type { WriteMode } from '../../shell/use-save-settings';
import { useSaveSettings, wouldWeaken } from '../../shell/use-save-settings';
import { ChangeButton } from '../../ui/change-button';
import { ErrorAlert } from '../../ui/error-alert';
import { Form } from '../../ui/form';
import { Approvers } from '../../editing/publishing/approvers';
import { EnvironmentScopeField, undecidedScopeReason } from './environment-scope';
import type { EnvironmentScope } from './environment-scope';
import type { Protection } from './protection-facts';
import { approvalOptions, approverNamesOf, emergencyOptions, factsOf, useMembers } from './protection-facts';
import { RadioList } from '../../ui/radio-list';

const maxUndoHours = 720;

interface ProtectionFormProps {
  readonly projectId: string;
  readonly current: Protection;
  /** Project admins can strengthen protection. Only system administrators can weaken it. */
  readonly access: 'strengthen' | 'weaken';
  readonly environments?: readonly Project[];
}

const saveProtection = (projectId: string, { approverTeams: _readOnly, ...protection }: Protection, mode: WriteMode) =>
  retryWrite(async (header) => {
    const params = { path: { projectId }, header };
    if (protection.approvals > 0)
      await dataOf(api.PUT('/v1/projects/{projectId}/protection', { params, body: { ...protection, ...mode } }));
    else await dataOf(api.DELETE('/v1/projects/{projectId}/protection', { params }));
  });

/** `formProjectId` is the project whose members the form has resolved the approvers with. */
async function previewProtection(
  projectId: string,
  requested: Protection,
  formProjectId: string,
): Promise<SettingsPreview> {
  const current = await queryClient.fetchQuery({ ...projectProtectionQuery(projectId), staleTime: 0 });
  const members = await Promise.all(
    [projectId, formProjectId].map((id) => queryClient.fetchQuery(allMembersQuery(id))),
  );
  const isWeakening =
    requested.approvals === 0
      ? current.approvals > 0
      : await wouldWeaken((mode) => saveProtection(projectId, requested, mode));
  return { before: factsOf(current, members.flat()), after: factsOf(requested, members.flat()), isWeakening };
}

export function ProtectionForm({ projectId, current, access, environments = [] }: ProtectionFormProps) {
  const [formValues, setFormValues] = useState(current);
  const [hours, setHours] = useState(String(current.undoHours));
  const [coversSecrets, setCoversSecrets] = useInputState(current.secrets ?? current.approvals === 0);
  const members = useMembers(projectId);
  const { toName, toApprover } = approverNamesOf(members, current);
  const [editedApprovers, setEditedApprovers] = useState<string>();
  const approversText = editedApprovers ?? current.approvers?.map(toName).join('\n') ?? '';
  const [scope, setScope] = useState<EnvironmentScope>('undecided');
  const includesEnvironments = scope === 'all';
  const save = useSaveSettings(projectId);
  const isProtected = formValues.approvals > 0;
  const isValidHours = /^\d+$/.test(hours) && Number(hours) <= maxUndoHours;
  const approvers = approversText
    .split('\n')
    .map((line) => toApprover(line.trim()))
    .filter((approver) => approver !== '');
  const requested = { ...formValues, undoHours: Number(hours), secrets: coversSecrets, approvers };
  const isUnchanged = JSON.stringify(factsOf(requested, members)) === JSON.stringify(factsOf(current, members));
  const findDisabledReason = (): string | undefined => {
    if (isProtected && !isValidHours) return `The undo window must be a whole number from 0 to ${maxUndoHours}`;
    if (isUnchanged && !includesEnvironments) return 'No changes';
    if (environments.length > 0 && scope === 'undecided') return undecidedScopeReason;
    const isRemoval = current.approvals > 0 && !isProtected;
    return isRemoval && access !== 'weaken' ? 'Only a system administrator can remove protection' : undefined;
  };
  const submit = (): void =>
    save.submit({
      label: isProtected ? 'Change protection' : 'Remove protection',
      warning: isProtected ? 'This weakens the protection.' : 'This removes the protection.',
      successMessage: isProtected ? 'Protection updated.' : 'Protection removed.',
      environments: includesEnvironments ? environments : [],
      preview: (id) => previewProtection(id, requested, projectId),
      write: (id, mode) => saveProtection(id, requested, mode),
    });
  return (
    <Form onSubmit={submit}>
      <Stack maw="36rem" gap="lg">
        <Select
          label="Required approvals"
          description="Authors cannot approve their own changes, even if they are administrators."
          data={approvalOptions}
          allowDeselect={false}
          value={String(formValues.approvals)}
          onChange={(count) => setFormValues({ ...formValues, approvals: Number(count) })}
        />
        {isProtected && (
          <>
            <Checkbox
              label="Protect secrets too"
              description="Rotating a secret requires the same approvals and stages as changing a config."
              checked={coversSecrets}
              onChange={setCoversSecrets}
            />
            <Textarea
              label="Approvers"
              description="One email address, team (team:NAME) or SSO group (group:NAME) per line. They also need the role for the change. If empty, everyone with that role can approve."
              autosize
              minRows={2}
              spellCheck={false}
              value={approversText}
              onChange={({ currentTarget }) => setEditedApprovers(currentTarget.value)}
            />
            {current.approvers && isUnchanged && <Approvers changes={[{ projectId, operation: 'update' }]} />}
            <TextInput
              label="Undo window (hours)"
              description="Within this time after a change, undoing it does not require approval."
              inputMode="numeric"
              value={hours}
              onChange={(event) => setHours(event.currentTarget.value.trim())}
            />
            <RadioList
              label="Who can make emergency changes"
              description="An emergency change bypasses approval. It requires a reason, and stays flagged until another editor acknowledges it."
              value={formValues.emergency}
              options={emergencyOptions}
              onChange={(emergency) => setFormValues({ ...formValues, emergency })}
            />
          </>
        )}
        {environments.length > 0 && (
          <EnvironmentScopeField
            label="Apply the protection to"
            description={environments
              .map(({ name, isProtected: isOn }) => `${name} is ${isOn ? '' : 'NOT '}protected.`)
              .join(' ')}
            value={scope}
            onChange={setScope}
          />
        )}
        {save.error && <ErrorAlert error={save.error} />}
        <Group>
          <ChangeButton type="submit" loading={save.isPending} disabledReason={findDisabledReason()}>
            Save
          </ChangeButton>
          <CurrentEnvironment projectId={projectId} />
        </Group>
      </Stack>
      {save.dialog}
    </Form>
  );
}
