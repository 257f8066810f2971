import { Checkbox, Group, Select, Stack, TextInput, Textarea } from '@mantine/core';
import { useState } from 'react';
import { projectProtectionQuery } from '../../api/change-requests';
import { api, dataOf } from '../../api/client';
import { allMembersQuery, queryClient } from '../../api/queries';
import { retryWrite } from '../../api/retry-write';
import { CurrentEnvironment } from '../../shell/current-environment';
import type { Project } from '../../ui/project-family';
import { useSaveSettings, wouldWeaken, type WriteMode } from '../../shell/use-save-settings';
import { ChangeButton } from '../../ui/change-button';
import { ErrorAlert } from '../../ui/error-alert';
import { Form } from '../../ui/form';
import { Approvers } from '../../editing/publishing/approvers';
import { type EnvironmentScope, EnvironmentScopeField, undecidedScopeReason } from './environment-scope';
import {
  approvalOptions,
  approverNamesOf,
  emergencyOptions,
  factsOf,
  type Protection,
  useMembers,
} from './protection-facts';
import { RadioList } from '../../ui/radio-list';
import { ChangedElsewhere } from '../../ui/changed-elsewhere';
import { FactList, type SettingsPreview } from '../../shell/settings-review';
import { pickEdited, usePinnedFields } from '../../ui/use-pinned';

const maxUndoHours = 720;

interface ProtectionFormProps {
  readonly projectId: string;
  readonly current: Protection;
  /** Project admins can strengthen protection. Only system administrators can weaken it. */
  readonly access: 'strengthen' | 'weaken';
  readonly environments?: readonly Project[];
}

const fetchProtection = (projectId: string) =>
  queryClient.fetchQuery({ ...projectProtectionQuery(projectId), staleTime: 0 });

/** The server keeps omitted fields, but requires `approvals`. */
async function saveProtection(
  projectId: string,
  { approverTeams: _readOnly, ...changes }: Partial<Protection>,
  mode: WriteMode,
): Promise<void> {
  const approvals = changes.approvals ?? (await fetchProtection(projectId)).approvals;
  if (approvals === 0 && changes.approvals === undefined) throw new Error('The protection has been removed elsewhere.');
  await retryWrite(async (header) => {
    const params = { path: { projectId }, header };
    if (approvals > 0)
      await dataOf(
        api.PUT('/v1/projects/{projectId}/protection', { params, body: { ...changes, approvals, ...mode } }),
      );
    else await dataOf(api.DELETE('/v1/projects/{projectId}/protection', { params }));
  });
}

/** `formProjectId` is the project whose members the form has resolved the approvers with. */
async function previewProtection(
  projectId: string,
  changes: Partial<Protection>,
  formProjectId: string,
): Promise<SettingsPreview> {
  const current = await fetchProtection(projectId);
  const requested = { ...current, ...changes };
  const members = await Promise.all(
    [projectId, formProjectId].map((id) => queryClient.fetchQuery(allMembersQuery(id))),
  );
  const isWeakening =
    changes.approvals === 0
      ? current.approvals > 0
      : await wouldWeaken((mode) => saveProtection(projectId, changes, mode));
  return { before: factsOf(current, members.flat()), after: factsOf(requested, members.flat()), isWeakening };
}

export function ProtectionForm({ projectId, current, access, environments = [] }: ProtectionFormProps) {
  const form = usePinnedFields({
    approvals: current.approvals,
    undoHours: String(current.undoHours),
    emergency: current.emergency,
    secrets: current.secrets ?? current.approvals === 0,
    approvers: current.approvers ?? [],
  });
  const { values } = form;
  const members = useMembers(projectId);
  const { toName, toApprover } = approverNamesOf(members, current);
  const [scope, setScope] = useState<EnvironmentScope>('undecided');
  const includesEnvironments = scope === 'all';
  const save = useSaveSettings(projectId, form);
  const isProtected = values.approvals > 0;
  const isValidHours = /^\d+$/.test(values.undoHours) && Number(values.undoHours) <= maxUndoHours;
  const approvers = values.approvers.map((line) => toApprover(line.trim())).filter((approver) => approver !== '');
  const requested = { ...values, undoHours: Number(values.undoHours), approvers };
  const { approverTeams } = current;
  // This project's existing protection gets only the edited fields. A new protection and each environment get them all.
  const changesIn = (id: string): Partial<Protection> =>
    id === projectId && current.approvals > 0 ? pickEdited(form, requested) : { ...requested, approverTeams };
  const isUnchanged =
    JSON.stringify(factsOf({ ...requested, approverTeams }, members)) === JSON.stringify(factsOf(current, members));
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
      preview: (id) => previewProtection(id, changesIn(id), projectId),
      write: (id, mode) => saveProtection(id, changesIn(id), mode),
    });
  return (
    <Form onSubmit={submit}>
      <Stack maw="36rem" gap="lg">
        <Select
          label="Required approvals"
          description="Authors cannot approve their own changes, even if they are administrators."
          data={approvalOptions}
          allowDeselect={false}
          value={String(values.approvals)}
          onChange={(count) => form.edit({ approvals: Number(count) })}
        />
        {isProtected && (
          <>
            <Checkbox
              label="Protect secrets too"
              description="Rotating a secret requires the same approvals and stages as changing a config."
              checked={values.secrets}
              onChange={({ currentTarget }) => form.edit({ secrets: currentTarget.checked })}
            />
            <Textarea
              label="Approvers"
              description="One email address, team (team:NAME) or SSO group (group:NAME) per line. They also need the role for the change. If empty, everyone with that role can approve."
              autosize
              minRows={2}
              spellCheck={false}
              value={values.approvers.map(toName).join('\n')}
              onChange={({ currentTarget }) =>
                form.edit({ approvers: currentTarget.value.split('\n').map(toApprover) })
              }
            />
            {current.approvers && isUnchanged && <Approvers changes={[{ projectId, operation: 'update' }]} />}
            <TextInput
              label="Undo window (hours)"
              description="Within this time after a change, undoing it does not require approval."
              inputMode="numeric"
              value={values.undoHours}
              onChange={(event) => form.edit({ undoHours: event.currentTarget.value.trim() })}
            />
            <RadioList
              label="Who can make emergency changes"
              description="An emergency change bypasses approval. It requires a reason, and stays flagged until another editor acknowledges it."
              value={values.emergency}
              options={emergencyOptions}
              onChange={(emergency) => form.edit({ emergency })}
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
        <ChangedElsewhere pin={form}>
          <FactList facts={factsOf(current, members)} />
        </ChangedElsewhere>
        {save.error && <ErrorAlert error={save.error} />}
        <Group>
          <ChangeButton
            type="submit"
            loading={save.isPending}
            disabled={form.isOutdated}
            disabledReason={findDisabledReason()}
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
