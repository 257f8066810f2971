import { Checkbox, Group, Stack, TextInput } from '@mantine/core';
import { useInputState, useDisclosure } from '@mantine/hooks';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { retryWrite } from '../../api/retry-write';
import { useChange } from '../../ui/use-change';
import { CurrentEnvironment } from '../../shell/current-environment';
import type { Project } from '../../ui/project-family';
import { changeEach, useEnvironments } from '../../shell/use-environments';
import { ChangeButton } from '../../ui/change-button';
import { ConfirmDialog } from '../../ui/confirm-dialog';
import { ErrorAlert } from '../../ui/error-alert';
import { InlineLink } from '../../ui/links';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { UserText } from '../../ui/user-text';
import { Form } from '../../ui/form';
import { queryClient } from '../../api/queries';
import { ChangedElsewhere } from '../../ui/changed-elsewhere';
import { usePinnedFields, useSubmitIfCurrent } from '../../ui/use-pinned';

type Policy = ApiSchemas['RetentionDto'];

const route = '/v1/projects/{projectId}/retention';

const retentionQuery = (projectId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'retention'],
    queryFn: ({ signal }) => dataOf(api.GET(route, { params: { path: { projectId } }, signal })),
  });

const savePolicy = (projectId: string, body: Policy) =>
  retryWrite((header) => dataOf(api.PUT(route, { params: { path: { projectId }, header }, body })));

function describePolicy({ versions, days }: Policy): string {
  if (versions === null) return 'keeps everything';
  const period = days ? ` and the last ${days === 1 ? 'day' : `${days} days`}` : '';
  return `keeps the last ${versions === 1 ? 'version' : `${versions} versions`}${period}`;
}

export function RetentionScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/retention' });
  return (
    <Screen
      title="Retention"
      subtitle="A retention policy prunes the contents of old versions. Their authors, times and notes stay. Each environment has its own policy."
    >
      <QueryView query={useQuery(retentionQuery(projectId))}>
        {(current) => <RetentionForm key={projectId} projectId={projectId} current={current} />}
      </QueryView>
    </Screen>
  );
}

function RetentionForm({ projectId, current }: { readonly projectId: string; readonly current: Policy }) {
  const environments = useEnvironments(projectId);
  const saved = {
    isOn: current.versions !== null,
    versions: String(current.versions ?? 100),
    days: String(current.days ?? 30),
  };
  // The API takes the whole policy, so it is pinned as one field.
  const form = usePinnedFields({ inputs: saved });
  const { isOn, versions, days } = form.values.inputs;
  const edit = (changes: Partial<typeof saved>): void => form.edit({ inputs: { ...form.values.inputs, ...changes } });
  const [includesEnvironments, setIncludesEnvironments] = useInputState(false);
  const [isConfirming, dialog] = useDisclosure();
  const policy = isOn ? { versions: Number(versions), days: Number(days) } : { versions: null, days: null };
  const save = useChange(
    async (requested: Policy) => {
      queryClient.setQueryData(retentionQuery(projectId).queryKey, await savePolicy(projectId, requested));
      form.reset();
      if (includesEnvironments) await changeEach(environments, ({ id }) => savePolicy(id, requested));
    },
    { successMessage: () => 'Retention updated.', showsErrorsInline: true },
  );
  const isUnchanged = policy.versions === current.versions && policy.days === current.days && !includesEnvironments;
  const { submit, isChecking } = useSubmitIfCurrent(form, { queryKey: retentionQuery(projectId).queryKey }, () => {
    if (isOn) dialog.open();
    else save.mutate(policy);
  });
  if (isConfirming && form.isOutdated) dialog.close();
  return (
    <Form onSubmit={submit}>
      <Stack gap="lg" maw="36rem">
        <Checkbox
          label="Prune old versions"
          description="Versions that are in use, such as the base of an environment, are always kept. Turning this off does not restore pruned contents."
          checked={isOn}
          onChange={({ currentTarget }) => edit({ isOn: currentTarget.checked })}
        />
        {isOn && (
          <>
            <TextInput
              type="number"
              required
              withAsterisk
              min={1}
              label="Versions to keep"
              description="Each config keeps this many of its newest versions. Undoing the last change needs at least 2."
              value={versions}
              onChange={({ currentTarget }) => edit({ versions: currentTarget.value })}
            />
            <TextInput
              type="number"
              required
              withAsterisk
              min={0}
              label="Days to keep"
              description="It also keeps every content that was current within this many days."
              value={days}
              onChange={({ currentTarget }) => edit({ days: currentTarget.value })}
            />
          </>
        )}
        {environments.length > 0 && (
          <div>
            <Checkbox
              label="Also replace the policy of all environments"
              description="Otherwise each environment keeps its own:"
              checked={includesEnvironments}
              onChange={setIncludesEnvironments}
            />
            <ul className="changes hint" style={{ paddingInlineStart: '2rem' }}>
              {environments.map((environment) => (
                <EnvironmentPolicy key={environment.id} environment={environment} />
              ))}
            </ul>
          </div>
        )}
        <ChangedElsewhere pin={form}>Each config now {describePolicy(current)}.</ChangedElsewhere>
        {save.error && <ErrorAlert error={save.error} />}
        <Group>
          <ChangeButton
            type="submit"
            loading={isChecking || save.isPending}
            disabled={form.isOutdated}
            disabledReason={isUnchanged ? 'Nothing to update' : undefined}
          >
            Update retention
          </ChangeButton>
          <CurrentEnvironment projectId={projectId} />
        </Group>
      </Stack>
      <ConfirmDialog
        isOpen={isConfirming}
        onClose={dialog.close}
        label="Prune old versions"
        onConfirm={() => save.mutate(policy)}
      >
        Each config{includesEnvironments && ', here and in every environment,'} {describePolicy(policy)}. Older contents
        are pruned immediately and permanently.
      </ConfirmDialog>
    </Form>
  );
}

function EnvironmentPolicy({ environment: { id, name } }: { readonly environment: Project }) {
  const { data, error } = useQuery(retentionQuery(id));
  return (
    <li>
      <InlineLink to="/projects/$projectId/retention" params={{ projectId: id }}>
        <UserText>{name}</UserText>
      </InlineLink>
      : {data ? describePolicy(data) : error ? `unknown. ${error.message}` : '…'}
    </li>
  );
}
