import { Alert, Checkbox, Group, Stack } from '@mantine/core';
import { useQueries, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { projectPermissionsQuery, queryClient } from '../../api/queries';
import { retryWrite } from '../../api/retry-write';
import { type Safeguards, safeguardsQuery } from '../../api/rollouts';
import { CheckFields, CheckList, StageFields } from '../../editing/publishing/stages/plan-fields';
import { requiredWorkDescription } from '../../editing/publishing/stages/required-work';
import {
  formatBounds,
  formatStages,
  fromPlan,
  planErrorsOf,
  type RolloutPlan,
  toPlan,
  validatePlan,
} from '../../editing/publishing/stages/rollout-plan';
import { CurrentEnvironment } from '../../shell/current-environment';
import type { Project } from '../../ui/project-family';
import type { Facts, SettingsPreview } from '../../shell/settings-review';
import { useSaveSettings, wouldWeaken, type WriteMode } from '../../shell/use-save-settings';
import { ChangeButton } from '../../ui/change-button';
import { ErrorAlert } from '../../ui/error-alert';
import { FormSection } from '../../ui/form-section';
import { InlineLink, RequestLink } from '../../ui/links';
import { QueryView } from '../../ui/query-view';
import { UserText } from '../../ui/user-text';
import { Form } from '../../ui/form';
import { type EnvironmentScope, EnvironmentScopeField, undecidedScopeReason } from './environment-scope';
import { ChangedElsewhere } from '../../ui/changed-elsewhere';
import { pickEdited, usePinnedFields } from '../../ui/use-pinned';

type Settings = Pick<Safeguards, 'stages' | 'checks' | 'requireWork' | 'sizeGuard'>;

interface BlockedSchedule {
  readonly projectId: string;
  readonly id: string;
  readonly title: string;
}

interface SafeguardsProps {
  readonly projectId: string;
  readonly environments: readonly Project[];
}

/** The required stages, the checks and required work of all rollouts, and the size guard. */
export function SafeguardsSection({ projectId, environments }: SafeguardsProps) {
  const query = useQuery(safeguardsQuery(projectId));
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const [blocked, setBlocked] = useState<readonly BlockedSchedule[]>([]);
  return (
    <FormSection
      title="Safeguards"
      description="They apply with or without approvals. Project admins can add them. Only system administrators can weaken or remove them."
    >
      <QueryView query={query}>
        {(current) =>
          access?.isAdmin || access?.role === 'admin' ? (
            <SafeguardsForm key={projectId} {...{ projectId, environments, current }} onBlocked={setBlocked} />
          ) : (
            <SafeguardsSummary current={current} />
          )
        }
      </QueryView>
      {blocked.length > 0 && <BlockedSchedules requests={blocked} />}
    </FormSection>
  );
}

const BlockedSchedules = ({ requests }: { readonly requests: readonly BlockedSchedule[] }) => (
  <Alert color="orange" role="alert" title="These scheduled changes will fail unless they are edited">
    <ul className="changes">
      {requests.map(({ projectId, id: requestId, title }) => (
        <li key={`${projectId} ${requestId}`}>
          <RequestLink projectId={projectId} requestId={requestId} label={title} />
        </li>
      ))}
    </ul>
  </Alert>
);

const SafeguardsSummary = ({ current: { stages, checks, requireWork, sizeGuard } }: { readonly current: Settings }) => (
  <dl className="facts">
    <dt>Required stages</dt>
    <dd>{stages ? formatStages(stages) : 'None'}</dd>
    <dt>Checks</dt>
    <dd>{checks.length > 0 ? <CheckList checks={checks} /> : 'None'}</dd>
    <dt>Work in each stage</dt>
    <dd>{requireWork ? 'Required' : 'Required if counted'}</dd>
    <dt>Size guard</dt>
    <dd>{sizeGuard ? 'On' : 'Off'}</dd>
  </dl>
);

const saveSafeguards = (projectId: string, body: Partial<Settings> & WriteMode) =>
  retryWrite((header) =>
    dataOf(api.PUT('/v1/projects/{projectId}/safeguards', { params: { path: { projectId }, header }, body })),
  );

const factsOf = ({ stages, checks, requireWork, sizeGuard }: Settings): Facts => ({
  'Required stages': stages ? formatStages(stages) : 'None',
  Checks: checks.map((check) => `${check.name} (${check.query}, ${formatBounds(check)})`).join('; ') || 'None',
  'Work in each stage': requireWork ? 'Required' : 'Required if counted',
  'Size guard': sizeGuard ? 'On' : 'Off',
});

async function previewSafeguards(projectId: string, changes: Partial<Settings>): Promise<SettingsPreview> {
  const current = await queryClient.fetchQuery({ ...safeguardsQuery(projectId), staleTime: 0 });
  const isWeakening = await wouldWeaken((mode) => saveSafeguards(projectId, { ...changes, ...mode }));
  return { before: factsOf(current), after: factsOf({ ...current, ...changes }), isWeakening };
}

interface FormProps extends SafeguardsProps {
  readonly current: Safeguards;
  readonly onBlocked: (requests: readonly BlockedSchedule[]) => void;
}

function SafeguardsForm({ projectId, environments, current, onBlocked }: FormProps) {
  const savedPlan = toPlan(current.defaultStages, current);
  const form = usePinnedFields({
    stages: { isRequired: current.stages !== null, inputs: savedPlan.stages },
    checks: savedPlan.checks,
    requireWork: current.requireWork === true,
    sizeGuard: current.sizeGuard,
  });
  const { stages, checks, requireWork, sizeGuard } = form.values;
  const plan = { ...savedPlan, stages: stages.inputs, checks };
  const setPlan = (next: RolloutPlan): void =>
    form.edit({ stages: { ...stages, inputs: next.stages }, checks: next.checks });
  const [scope, setScope] = useState<EnvironmentScope>('undecided');
  const includesEnvironments = scope === 'all';
  const save = useSaveSettings(projectId, form);
  const usedPlan = stages.isRequired ? plan : { ...plan, stages: savedPlan.stages };
  const body = fromPlan(usedPlan);
  const requested = { stages: stages.isRequired ? body.stages : null, checks: body.checks, requireWork, sizeGuard };
  const changesIn = (id: string): Partial<Settings> => (id === projectId ? pickEdited(form, requested) : requested);
  const isUnchanged = JSON.stringify(factsOf(requested)) === JSON.stringify(factsOf(current));
  const findDisabledReason = (): string | undefined => {
    if (isUnchanged && !includesEnvironments) return 'Nothing to update';
    return environments.length > 0 && scope === 'undecided' ? undecidedScopeReason : validatePlan(usedPlan);
  };
  const submit = (): void => {
    const blocked: BlockedSchedule[] = [];
    save.submit({
      label: 'Change safeguards',
      warning: 'This weakens the safeguards.',
      successMessage: 'Safeguards updated.',
      environments: includesEnvironments ? environments : [],
      preview: (id) => previewSafeguards(id, changesIn(id)),
      write: async (id, mode) => {
        const { blockedSchedules } = await saveSafeguards(id, { ...changesIn(id), ...mode });
        blocked.push(...blockedSchedules.map((request) => ({ ...request, projectId: id })));
        onBlocked([...blocked]);
      },
    });
  };
  return (
    <Form onSubmit={submit}>
      <Stack gap="lg">
        <Checkbox
          label="Require rollouts"
          description="Updates need stages that are at least as cautious as the required ones. Emergency changes, and undo within the undo window, are still published immediately."
          checked={stages.isRequired}
          onChange={({ currentTarget }) => form.edit({ stages: { ...stages, isRequired: currentTarget.checked } })}
        />
        {stages.isRequired && <StageFields plan={plan} onChange={setPlan} error={save.error} />}
        <CheckFields plan={plan} onChange={setPlan} error={save.error} />
        <Checkbox
          label="Require work in every rollout"
          description={`${requiredWorkDescription} Otherwise that applies only if an instance counts them, and a change request can opt out.`}
          checked={requireWork}
          onChange={({ currentTarget }) => form.edit({ requireWork: currentTarget.checked })}
        />
        <Checkbox
          label="Size guard"
          description="Asks for confirmation if a list, object or text of ten or more entries or lines loses over half of them, or doubles."
          checked={sizeGuard}
          onChange={({ currentTarget }) => form.edit({ sizeGuard: currentTarget.checked })}
        />
        {environments.length > 0 && (
          <div>
            <EnvironmentScopeField label="Apply the safeguards to" value={scope} onChange={setScope} />
            <EnvironmentSafeguards environments={environments} />
          </div>
        )}
        <ChangedElsewhere pin={form}>
          <SafeguardsSummary current={current} />
        </ChangedElsewhere>
        {save.error && planErrorsOf(save.error).size === 0 && <ErrorAlert error={save.error} />}
        <Group>
          <ChangeButton
            type="submit"
            loading={save.isPending}
            disabled={form.isOutdated}
            disabledReason={findDisabledReason()}
          >
            Update safeguards
          </ChangeButton>
          <CurrentEnvironment projectId={projectId} />
        </Group>
      </Stack>
      {save.dialog}
    </Form>
  );
}

export function summarizeSafeguards({ stages, checks, requireWork, sizeGuard }: Settings): string {
  const parts = [
    stages && 'required rollouts',
    checks.length > 0 && 'checks',
    requireWork && 'required work',
    sizeGuard && 'size guard',
  ];
  return parts.filter(Boolean).join(', ') || 'no safeguards';
}

function EnvironmentSafeguards({ environments }: Pick<SafeguardsProps, 'environments'>) {
  const queries = useQueries({ queries: environments.map(({ id }) => safeguardsQuery(id)) });
  return (
    <ul className="changes hint" style={{ paddingInlineStart: '2rem' }}>
      {environments.map(({ id, name }, index) => {
        const { data, error } = queries[index] ?? {};
        return (
          <li key={id}>
            <InlineLink to="/projects/$projectId/protection" params={{ projectId: id }}>
              <UserText>{name}</UserText>
            </InlineLink>
            : {data ? summarizeSafeguards(data) : error ? `unknown. ${error.message}` : '…'}
          </li>
        );
      })}
    </ul>
  );
}
