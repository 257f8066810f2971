import { formatCount } from '@config-guardian/values';
import { Button, Group, TextInput } from '@mantine/core';
import { useWindowEvent } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { type KeyboardEvent, type RefObject, useEffect, useId, useRef, useState } from 'react';
import { isRisk } from '../../api/dry-run';
import { rolloutPreviewQuery } from '../../api/rollouts';
import { IgnoreFields } from './stages/ignored-signals';
import { RequireWorkField } from './stages/required-work';
import { CheckFields, StageFields } from './stages/plan-fields';
import { PlanSummary } from './stages/plan-summary';
import { fromPlan, planErrorsOf, validatePlan } from './stages/rollout-plan';
import { RolloutWarnings } from './stages/rollout-warnings';
import { isExplained, SafeguardNotices, StagesRequired } from './stages/safeguard-notices';
import { Approvers } from './approvers';
import { PublishTarget } from './connected-instances';
import { DryRunWarnings, warningsOf } from './dry-run-warnings';
import { ExpectedRestarts } from './expected-restarts';
import type { ChangedConfig } from './pending-restarts';
import { PublishButton } from './publish-button';
import { ChangeButton } from '../../ui/change-button';
import { ErrorAlert } from '../../ui/error-alert';
import { Icon } from '../../ui/icons';
import { useDeferredAction } from '../../ui/use-deferred-action';
import { targetIdsOf } from './effective-changes';
import { LinkedConsumers } from './linked-consumers';
import { PublishOnApproval, ScheduleFields } from './schedule-fields';
import { type PublishActionsProps, type PublishForm, usePublishForm } from './use-publish-form';
import { notifyRisks } from './write-warnings';

/** The footer of a dialog that changes configs. Publishes immediately, opens a change request or starts a rollout. */
export function PublishActions(props: PublishActionsProps) {
  const { projectId, dryRun } = props;
  const form = usePublishForm(props);
  const { failure } = form.attempt;
  const { needsApproval, waitsOnlyForApproval, publishOnApproval, setPublishOnApproval } = form.approval;
  const { isScheduled, requiredTime, times, setTimes } = form.schedule;
  const { needsStages, isStaged } = form.stages;
  const { isEmergency, reason, setReason } = form.emergency;
  // In a long dialog, the explanation of a rejection may be out of view.
  const footer = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isExplained(failure))
      footer.current?.parentElement
        ?.querySelector('[role="alert"], [aria-invalid="true"]')
        ?.scrollIntoView({ block: 'center' });
  }, [failure]);
  /** Submits by clicking the button, because most dialogs are not forms. A disabled button ignores the click. */
  const submit = (event: Pick<Event, 'preventDefault'>): void => {
    event.preventDefault();
    footer.current?.querySelector<HTMLButtonElement>('[type="submit"]')?.click();
  };
  const submitOnEnter = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && !event.nativeEvent.isComposing) submit(event);
  };
  useWindowEvent('keydown', (event) => {
    const isCtrlEnter = event.key === 'Enter' && (event.ctrlKey || event.metaKey);
    // A key that is still held from opening the review must not publish.
    if (!isCtrlEnter || event.repeat || event.defaultPrevented) return;
    const scope = footer.current?.closest('[role="dialog"]') ?? footer.current?.closest('form');
    if (scope?.contains(document.activeElement) && !document.activeElement?.matches('a')) submit(event);
  });
  // A rollout cannot expire, so its expiry input is shown only while it has a value that must be cleared.
  const onlyTime = requiredTime ?? (isStaged && times.until === '' ? 'publishAt' : undefined);
  return (
    <>
      {dryRun && <DryRunWarnings dryRun={dryRun} />}
      <LinkedConsumers configs={changedConfigsOf(props)} />
      <ExpectedRestarts configs={changedConfigsOf(props)} />
      <RolloutFields {...props} form={form} />
      {isScheduled && (
        <ScheduleFields
          {...{ times, needsApproval, isStaged }}
          only={onlyTime}
          currentExpiry={props.currentExpiry}
          autoFocus={!requiredTime}
          onChange={setTimes}
        />
      )}
      {needsApproval && !isEmergency && <Approvers changes={props.changes ?? [{ projectId, operation: 'update' }]} />}
      {waitsOnlyForApproval && (
        <PublishOnApproval isStaged={isStaged} isChecked={publishOnApproval} onChange={setPublishOnApproval} />
      )}
      {isEmergency && (
        <TextInput
          label={needsApproval ? 'Reason for bypassing approval' : 'Reason for the emergency'}
          description={
            needsApproval || needsStages
              ? 'Visible to everyone. The change stays flagged until another editor acknowledges it.'
              : 'Visible to everyone.'
          }
          maxLength={500}
          autoFocus
          value={reason}
          onChange={(event) => setReason(event.currentTarget.value)}
          onKeyDown={submitOnEnter}
        />
      )}
      <AttemptErrors {...props} form={form} />
      <Footer {...props} form={form} ref={footer} />
    </>
  );
}

const changedConfigsOf = ({ projectId, rolloutKeys, dryRun }: PublishActionsProps): readonly ChangedConfig[] =>
  rolloutKeys?.map((key) => ({ projectId, key })) ?? dryRun?.previews ?? [];

interface PartProps extends PublishActionsProps {
  readonly form: PublishForm;
}

function RolloutFields({ form, projectId, ...props }: PartProps) {
  const { needsStages, wantsStages, hasPlan, plan, setEditedPlan } = form.stages;
  const { failure, wereStagesRequired } = form.attempt;
  const [isEditing, setIsEditing] = useState(false);
  const configs = changedConfigsOf({ projectId, ...props });
  // A rollout covers one project, which for a promotion is its target.
  const target = {
    projectId: configs[0]?.projectId ?? projectId,
    keys: configs.map(({ key }) => key),
    stages: fromPlan(plan).stages,
  };
  const canPreview = hasPlan && configs.length > 0 && !form.schedule.isScheduled && validatePlan(plan) === undefined;
  const { data: preview } = useQuery({
    ...rolloutPreviewQuery(target.projectId, target.keys, target.stages),
    enabled: canPreview,
  });
  // The server's objections to a plan are shown at its fields.
  if (!isEditing && planErrorsOf(failure).size > 0) setIsEditing(true);
  if (form.emergency.isEmergency) return null;
  // The default plan meets the requirement, so it matters only to a user who cannot use that plan or changes it.
  const showsRequirement = needsStages && (!hasPlan || isEditing || wereStagesRequired);
  return (
    <>
      {showsRequirement &&
        (props.stagesNotice ?? <StagesRequired projectId={projectId} isRejected={wereStagesRequired} />)}
      {hasPlan && !isEditing && (
        <PlanSummary
          plan={plan}
          safeguards={form.safeguards}
          preview={canPreview ? preview : undefined}
          onChange={setEditedPlan}
          onEdit={() => setIsEditing(true)}
          autoFocus={wantsStages}
        />
      )}
      {hasPlan && isEditing && (
        <>
          <StageFields plan={plan} onChange={setEditedPlan} error={failure} autoFocus />
          <CheckFields plan={plan} onChange={setEditedPlan} error={failure} required={form.safeguards?.checks} />
          <RequireWorkField plan={plan} onChange={setEditedPlan} isEnforced={form.safeguards?.requireWork} />
          <IgnoreFields plan={plan} onChange={setEditedPlan} />
        </>
      )}
      {canPreview && <RolloutWarnings {...target} />}
    </>
  );
}

function AttemptErrors({ form, mutation }: PartProps) {
  const { submitRequest, safeguardErrors, wasApprovalRequired, hasConflict, needsAlert } = form.attempt;
  return (
    <>
      <SafeguardNotices state={safeguardErrors} />
      {wasApprovalRequired && !form.emergency.isEmergency ? (
        <ErrorAlert
          error={new Error('This change requires approval. Your edits are not lost: request approval to continue.')}
        />
      ) : (
        needsAlert(mutation?.error) && <ErrorAlert error={mutation?.error} />
      )}
      {hasConflict && (
        <ErrorAlert
          error={
            new Error('Some configs changed after you opened this preview. It has been refreshed, so review it again.')
          }
        />
      )}
      {needsAlert(submitRequest.error) && <ErrorAlert error={submitRequest.error} />}
    </>
  );
}

function Footer({ form, ref: footer, ...props }: PartProps & { readonly ref: RefObject<HTMLDivElement | null> }) {
  const { projectId, dryRun, isSplit, disabled = false, isValidated = true } = props;
  const { mode, isLoaded, isImmediate, blockedReason } = form;
  const targetIds = props.changes && targetIdsOf(props.changes);
  const { children = <PublishTarget projectId={projectId} targetIds={targetIds} configs={changedConfigsOf(props)} /> } =
    props;
  const risks = dryRun ? warningsOf(dryRun).filter(isRisk) : [];
  const showRisks = (): void =>
    footer.current?.parentElement?.querySelector('[data-risks]')?.scrollIntoView({ block: 'center' });
  // A click that comes before validation and the dry run have finished is deferred until they have.
  const isChecked = isValidated && !dryRun?.isPending;
  /** Recorded from the DOM event, because `PublishButton` may report the click later. */
  const wasCheckedAtClick = useRef(false);
  const { trigger, isWaiting } = useDeferredAction(isChecked, () => {
    if (disabled || blockedReason !== undefined) return;
    // A user who submitted before the risks were known has to decide again, unless that would delay a recovery.
    if (risks.length > 0 && !wasCheckedAtClick.current) {
      if (!props.isRecovery && !form.emergency.isEmergency) return showRisks();
      notifyRisks(risks);
    }
    form.send();
  });
  const color = form.emergency.isEmergency ? 'red' : props.color;
  const buttonProps = {
    // A submit button, so that Enter in a form field triggers it.
    type: 'submit' as const,
    title: 'Ctrl+Enter',
    children: chooseSubmitLabel(form, props),
    onClick: trigger,
    disabledReason: blockedReason,
    isValidated,
    disabled: disabled || !isLoaded,
    loading: props.mutation?.isPending === true || form.attempt.submitRequest.isPending || isWaiting,
  };
  return (
    <Group justify="flex-end" gap="sm" className="foot" ref={footer}>
      <div className="audience">
        {children}
        {/* The footer stays in view while a long dialog scrolls, but the warnings do not. */}
        {risks.length > 0 && (
          <Button variant="light" color="red" size="compact-xs" onClick={showRisks}>
            {formatCount(risks.length, 'risk')}
          </Button>
        )}
        {isSplit && mode === 'normal' && <div>Nothing is live until you publish or start each change request.</div>}
      </div>
      <ModeButtons {...props} form={form} />
      <Group gap="xs" wrap="nowrap" onClickCapture={() => (wasCheckedAtClick.current = isChecked)}>
        {isImmediate ? (
          <PublishButton {...buttonProps} projectId={projectId} targetIds={targetIds} color={color} />
        ) : (
          <ChangeButton {...buttonProps} />
        )}
      </Group>
    </Group>
  );
}

function chooseSubmitLabel(form: PublishForm, { label, isSplit }: PublishActionsProps): string {
  const { needsApproval } = form.approval;
  if (form.emergency.isEmergency) return `${label} ${needsApproval ? 'without approval' : 'immediately'}`;
  if (form.isImmediate) return label;
  if (isSplit) return 'Open change requests';
  if (needsApproval) return 'Request approval';
  if (form.stages.startsRollout) return 'Start rollout';
  return form.schedule.requiredTime ? label : 'Schedule';
}

function ModeButtons({ form, disabled, disabledReason, ...props }: PartProps) {
  const { mode, switchMode, goBack, hasReturned, safeguards } = form;
  const { isStaged, chooseStages } = form.stages;
  const offersStages = mode === 'normal' && !isStaged && safeguards !== undefined;
  const spansProjects = new Set(props.changes?.map(({ projectId }) => projectId)).size > 1;
  return (
    <>
      {mode === 'normal' && form.emergency.isOffered && (
        <Button
          className="alternative"
          variant="subtle"
          color="gray"
          px="xs"
          onClick={() => switchMode('emergency')}
          disabled={disabled}
        >
          Emergency…
        </Button>
      )}
      {(goBack ?? props.onBack) && (
        <Button variant="default" onClick={goBack ?? props.onBack}>
          {goBack ? 'Back' : (props.backLabel ?? 'Back')}
        </Button>
      )}
      {offersStages && props.canRollOut === false && spansProjects && <StagesUnavailable />}
      {offersStages && props.canRollOut && (
        <Button className="alternative" variant="default" onClick={() => chooseStages(true)} disabled={disabled}>
          Roll out in stages
        </Button>
      )}
      {mode === 'normal' && props.scheduling === undefined && (
        <Button
          variant="default"
          px="xs"
          leftSection={<Icon name="clock" size={15} />}
          autoFocus={hasReturned}
          disabled={disabled || disabledReason !== undefined}
          onClick={() => switchMode('scheduled')}
        >
          Schedule…
        </Button>
      )}
    </>
  );
}

function StagesUnavailable() {
  const id = useId();
  return (
    <>
      <span id={id} className="hint foot-note">
        A rollout covers one environment. To use stages, select the changes of only one.
      </span>
      <Button className="alternative" variant="default" disabled aria-describedby={id}>
        Roll out in stages
      </Button>
    </>
  );
}
