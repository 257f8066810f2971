import { Checkbox, Group, Select, Stack, TextInput, Textarea } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { retryWrite } from '../../api/retry-write';
import { useChange } from '../../ui/use-change';
import { CurrentEnvironment } from '../../shell/current-environment';
import type { Project } from '../../ui/project-family';
import { changeEach } from '../../shell/use-environments';
import { ChangeButton } from '../../ui/change-button';
import { ErrorAlert } from '../../ui/error-alert';
import { Form } from '../../ui/form';
import { Approvers } from '../../editing/publishing/approvers';
import { EnvironmentScopeField, undecidedScopeReason } from './environment-scope';
import type { EnvironmentScope } from './environment-scope';
import { useApproverNames } from './use-approver-names';
import { RadioList } from '../../ui/radio-list';

type Protection = ApiSchemas['ProtectionDto'];

export const approvalOptions = [
  { value: '0', label: 'None: editors publish directly' },
  { value: '1', label: '1 approval' },
  ...[2, 3, 4, 5].map((count) => ({ value: String(count), label: `${count} approvals` })),
];

export const emergencyOptions: readonly { readonly value: Protection['emergency']; readonly label: string }[] = [
  { value: 'nobody', label: 'No one' },
  { value: 'admin', label: 'Project admins' },
  { value: 'editor', label: 'Project admins and editors' },
];

const maxUndoHours = 720;
const emergencyRank = (protection: Protection): number =>
  emergencyOptions.findIndex(({ value }) => value === protection.emergency);

const allowsMoreApprovers = (
  { approvers: before = [] }: Protection,
  { approvers: after = before }: Protection,
): boolean => before.length > 0 && (after.length === 0 || after.some((approver) => !before.includes(approver)));

/** Whether `next` allows anything that `current` does not. */
export const isWeaker = (current: Protection, next: Protection): boolean =>
  current.approvals > 0 &&
  (next.approvals < current.approvals ||
    next.undoHours > current.undoHours ||
    emergencyRank(next) > emergencyRank(current) ||
    (current.secrets === true && next.secrets === false) ||
    allowsMoreApprovers(current, next));

interface ProtectionFormProps {
  readonly projectId: string;
  readonly current: Protection;
  /** Project admins can strengthen protection. Only system administrators can weaken it. */
  readonly access: 'strengthen' | 'weaken';
  readonly environments?: readonly Project[];
}

const saveProtection = (
  projectId: string,
  { approverTeams: _readOnly, ...protection }: Protection & { readonly tightenOnly?: true },
): Promise<unknown> =>
  retryWrite(async (header) => {
    const params = { path: { projectId }, header };
    if (protection.approvals > 0)
      await dataOf(api.PUT('/v1/projects/{projectId}/protection', { params, body: protection }));
    else await dataOf(api.DELETE('/v1/projects/{projectId}/protection', { params }));
  });

const useSaveProtection = (projectId: string, environments: readonly Project[]) =>
  useChange(
    async (requested: Protection) => {
      await saveProtection(projectId, requested);
      await changeEach(environments, ({ id }) => saveProtection(id, { ...requested, tightenOnly: true }));
    },
    {
      invalidates: [['project'], ['projects'], ['requests']],
      successMessage: (_result, { approvals }) => (approvals > 0 ? 'Protection updated.' : 'Protection removed.'),
      showsErrorsInline: true,
    },
  );

export function ProtectionForm({ projectId, current, access, environments = [] }: ProtectionFormProps) {
  const [formValues, setFormValues] = useState(current);
  const [hours, setHours] = useState(String(current.undoHours));
  const [coversSecrets, setCoversSecrets] = useInputState(current.secrets ?? current.approvals === 0);
  const { toName, toApprover } = useApproverNames(projectId, current);
  const [editedApprovers, setEditedApprovers] = useState<string>();
  const approversText = editedApprovers ?? current.approvers?.map(toName).join('\n') ?? '';
  const [scope, setScope] = useState<EnvironmentScope>('undecided');
  const includesEnvironments = scope === 'all';
  const save = useSaveProtection(projectId, includesEnvironments ? environments : []);
  const isProtected = formValues.approvals > 0;
  const isValidHours = /^\d+$/.test(hours) && Number(hours) <= maxUndoHours;
  const approvers = approversText
    .split('\n')
    .map((line) => toApprover(line.trim()))
    .filter((approver) => approver !== '');
  const requested = {
    ...formValues,
    undoHours: Number(hours),
    // An existing protection that never covered secrets leaves that setting of each environment alone.
    ...((coversSecrets || current.secrets || current.approvals === 0) && { secrets: coversSecrets }),
    ...((approvers.length > 0 || current.approvers) && { approvers }),
  };
  const isUnchanged =
    JSON.stringify(requested) === JSON.stringify(current) || requested.approvals + current.approvals === 0;
  const findDisabledReason = (): string | undefined => {
    if (isProtected && !isValidHours) return `The undo window must be a whole number from 0 to ${maxUndoHours}`;
    if (isUnchanged && !includesEnvironments) return 'No changes';
    if (environments.length > 0 && scope === 'undecided') return undecidedScopeReason;
    const isAllowed = access === 'weaken' || !isWeaker(current, requested);
    return isAllowed ? undefined : 'Only a system administrator can weaken protection';
  };
  return (
    <Form onSubmit={() => save.mutate(requested)}>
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
            isRemoval={!isProtected}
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
    </Form>
  );
}
