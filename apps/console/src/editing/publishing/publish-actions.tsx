import { formatCount } from '@config-guardian/values';
import { Button, Group, TextInput } from '@mantine/core';
import { useWindowEvent } from '@mantine/hooks';
import { useMutation } from '@tanstack/react-query';
import type { KeyboardEvent, ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { projectProtectionQuery } from '../../api/change-requests';
import type { ChangeRequestDetail, ChangeRequestInput } from '../../api/change-requests';
import { hasCode } from '../../api/problem';
import type { InputError } from '../../api/problem';
import { queryClient } from '../../api/queries';
import { safeguardsQuery } from '../../api/rollouts';
import { isRisk } from '../../api/dry-run';
import type { DryRun } from '../../api/dry-run';
import { IgnoreFields } from './stages/ignored-signals';
import { CheckFields, StageFields } from './stages/plan-fields';
import { fromPlan, toPlan, validatePlan } from './stages/rollout-plan';
import type { RolloutPlan } from './stages/rollout-plan';
import { RolloutWarnings } from './stages/rollout-warnings';
import { isExplained, SafeguardNotices, StagesRequired, useSafeguardErrors } from './stages/safeguard-notices';
import { useStartRollout } from './stages/start-rollout';
import { Approvers } from './approvers';
import type { PlannedChange } from './approvers';
import { PublishTarget } from './connected-instances';
import { DryRunWarnings, warningsOf } from './dry-run-warnings';
import { PublishButton } from './publish-button';
import { ChangeButton } from '../../ui/change-button';
import { ErrorAlert } from '../../ui/error-alert';
import { Icon } from '../../ui/icons';
import { useDeferredAction } from '../../ui/use-deferred-action';
import { targetIdsOf } from './effective-changes';
import { openRequests } from './request-notices';
import type { RequestInputs, SendRequest } from './request-notices';
import { PublishOnApproval, ScheduleFields, validateTimes, emptyTimes, toScheduleFields } from './schedule-fields';
import type { ScheduleTimes, TimeName } from './schedule-fields';
import { useProtection } from './use-protection';

/** Publish normally (immediately or on approval), on a schedule, or as an emergency change that bypasses approval. */
type PublishMode = 'normal' | 'scheduled' | 'emergency';

/** The fields that every write sends along with the change. */
export interface WriteIntent {
  /** The reason for bypassing approval, stages or a running rollout. */
  readonly emergency?: string;
  /** Confirms a change that the size guard would reject. */
  readonly confirm?: boolean;
}

interface PublishActionsProps {
  readonly projectId: string;
  /** The label of the button that applies the change immediately. */
  readonly label: string;
  /** Not needed if `scheduling` requires a time. */
  readonly onPublish?: (intent: WriteIntent) => void;
  readonly isPublishing?: boolean;
  /** Its warnings are shown above the buttons. */
  readonly dryRun?: DryRun;
  /** The error from the last attempt, if any. */
  readonly error?: unknown;
  /** Refreshes the preview after a write or a change request has failed with a version conflict. */
  readonly onOutdated?: () => void;
  /** Builds a change request for the same change. */
  readonly buildRequest: () => RequestInputs | Promise<RequestInputs>;
  /** Opens the change request, if that takes another route than `POST /v1/requests`. */
  readonly sendRequest?: SendRequest;
  /** The changes, which decide the targets and who can approve. Defaults to an update in this project. */
  readonly changes?: readonly PlannedChange[];
  /** Called after a change request is opened. */
  readonly onRequested: (request: ChangeRequestDetail) => void;
  /** `none` offers no times, and the name of a time requires that one. By default, the user can choose both. */
  readonly scheduling?: 'none' | TimeName;
  /** The expiry that this change extends. */
  readonly currentExpiry?: string | null;
  /** Undefined if there is no previous step. */
  readonly onBack?: (() => void) | undefined;
  readonly backLabel?: string;
  /**
   * Set if the server has already reported whether this change needs approval. Otherwise the project's protection
   * settings decide.
   */
  readonly needsApproval?: boolean | undefined;
  /**
   * Whether the change only updates existing configs of one project, so that it can be rolled out. If undefined, stages
   * are offered only after the server has required them.
   */
  readonly canRollOut?: boolean;
  /** The configs that a rollout would cover, for the warnings about it. */
  readonly rolloutKeys?: readonly string[] | undefined;
  /** Set if `buildRequest` returns several change requests that have their own stages. None of them is started. */
  readonly isSplit?: boolean;
  /** Replaces the notice that this project requires stages. */
  readonly stagesNotice?: ReactNode;
  /** The errors of the change's dry run. If set, they decide whether stages are required, not the project's safeguards. */
  readonly previewErrors?: readonly InputError[];
  /** Set if the project's required stages do not apply to this change. */
  readonly isExemptFromStages?: boolean;
  readonly disabledReason?: string | undefined;
  readonly disabled?: boolean;
  /** False while the last edit is being validated, so `disabledReason` may be stale. */
  readonly isValidated?: boolean;
  readonly color?: string;
  /** Shown before the buttons, in place of the connected instances. */
  readonly children?: ReactNode;
}

/** The footer of a dialog that changes configs. Publishes immediately, opens a change request or starts a rollout. */
export function PublishActions({
  projectId,
  label,
  error,
  buildRequest,
  onPublish,
  onRequested,
  ...props
}: PublishActionsProps) {
  const targetIds = props.changes && targetIdsOf(props.changes);
  const {
    dryRun,
    disabledReason,
    disabled = false,
    isValidated = true,
    isSplit = false,
    children = <PublishTarget projectId={projectId} targetIds={targetIds} />,
  } = props;
  const { isLoaded, approvals, safeguards, canMakeEmergency } = useProtection(projectId);
  const requiredTime = props.scheduling === 'none' ? undefined : props.scheduling;
  const initialMode = requiredTime ? 'scheduled' : 'normal';
  const [mode, setMode] = useState<PublishMode>(initialMode);
  const [publishOnApproval, setPublishOnApproval] = useState(true);
  /** Whether the user has just returned from another mode, so that the focus can be restored. */
  const [hasReturned, setHasReturned] = useState(false);
  const [times, setTimes] = useState(emptyTimes);
  const [reason, setReason] = useState('');
  const [wantsStages, setWantsStages] = useState(false);
  const [editedPlan, setEditedPlan] = useState<RolloutPlan>();
  const plan = editedPlan ?? toPlan(safeguards?.defaultStages ?? []);
  const start = useStartRollout();
  const submitRequest = useMutation({
    mutationFn: async ({ startsRollout, ...options }: Partial<ChangeRequestInput> & { startsRollout: boolean }) => {
      const isStartable = ({ actions }: ChangeRequestDetail) => startsRollout && actions.includes('start');
      const [request] = await openRequests(await buildRequest(), options, isStartable, props.sendRequest);
      // If the start fails, the change request's page opens and shows why.
      if (request && isStartable(request)) await start.mutateAsync({ request }).catch(() => undefined);
      return request;
    },
    onSuccess: (request) => request && onRequested(request),
  });
  const failure = submitRequest.error ?? error;
  const isOutdated = (each: unknown): boolean => props.onOutdated !== undefined && hasCode(each, 'version-conflict');
  const hasConflict = [error, submitRequest.error].some(isOutdated);
  // oxlint-disable-next-line react/exhaustive-deps -- Refresh once per failed attempt; `onOutdated` is new on every render.
  useEffect(() => void (hasConflict && props.onOutdated?.()), [error, submitRequest.error]);
  const needsAlert = (each: unknown): boolean => Boolean(each) && !isExplained(each) && !isOutdated(each);
  const safeguardErrors = useSafeguardErrors(failure, props.previewErrors);
  const wasApprovalRequired = hasCode(error, 'approval-required');
  // An `approval-required` error means that the project was protected after this page loaded, so refetch its settings.
  useEffect(
    () => void (wasApprovalRequired && queryClient.invalidateQueries(projectProtectionQuery(projectId))),
    [wasApprovalRequired, projectId],
  );
  const wereStagesRequired = hasCode(failure, 'stages-required');
  useEffect(
    () => void (wereStagesRequired && queryClient.invalidateQueries(safeguardsQuery(projectId))),
    [wereStagesRequired, projectId],
  );
  // In a long dialog, the explanation of a rejection may be out of view.
  const footer = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isExplained(failure))
      footer.current?.parentElement
        ?.querySelector('[role="alert"], [aria-invalid="true"]')
        ?.scrollIntoView({ block: 'center' });
  }, [failure]);
  const isEmergency = mode === 'emergency';
  const isScheduled = mode === 'scheduled';
  const needsStages =
    safeguardErrors.areStagesRequired ||
    Boolean(props.canRollOut && !props.isExemptFromStages && !props.previewErrors && safeguards?.stages);
  const isStaged = !isEmergency && (needsStages || wantsStages);
  const hasPlan = isStaged && props.canRollOut !== false;
  // Ignore `props.needsApproval` when scheduling or staging: an undo may be exempt from approval now, but not as a
  // change request.
  const needsApproval =
    wasApprovalRequired || ((isScheduled || isStaged ? undefined : props.needsApproval) ?? approvals > 0);
  const isImmediate = isEmergency || (mode === 'normal' && !needsApproval && !isStaged);
  const waitsOnlyForApproval =
    needsApproval && !isSplit && !isEmergency && times.publishAt === '' && requiredTime !== 'publishAt';
  const startsRollout = isStaged && !isSplit && !needsApproval && !isScheduled;
  const isRestricted = needsApproval || needsStages || safeguardErrors.rolloutConflicts.length > 0;
  const findInputError = (): string | undefined => {
    if (isEmergency) return reason.trim() === '' ? 'Enter a reason' : undefined;
    if (isSplit && safeguardErrors.rolloutConflicts.length > 0) return 'A selected config is in a rollout';
    if (isStaged && !hasPlan && !isSplit) return 'A rollout only updates existing configs in one environment';
    if (isStaged && times.until !== '') return 'A rollout cannot expire';
    return (hasPlan ? validatePlan(plan) : undefined) ?? (isScheduled ? validateSchedule(times) : undefined);
  };
  const blockedReason = disabledReason ?? findInputError() ?? safeguardErrors.disabledReason;
  const isBlocked = disabled || blockedReason !== undefined;
  const riskCount = dryRun ? warningsOf(dryRun).filter(isRisk).length : 0;
  const showRisks = (): void =>
    footer.current?.parentElement?.querySelector('[data-risks]')?.scrollIntoView({ block: 'center' });
  const isChecked = isValidated && !dryRun?.isPending;
  /** Recorded from the DOM event, because `PublishButton` may report the click later. */
  const wasCheckedAtClick = useRef(false);
  const { trigger, isWaiting } = useDeferredAction(isChecked, () => {
    if (isBlocked) return;
    // The user submitted before the risks were known, so they have to decide again.
    if (riskCount > 0 && !wasCheckedAtClick.current) return showRisks();
    const confirmation = safeguardErrors.isConfirmed && { confirm: true };
    if (isImmediate) return onPublish?.({ ...confirmation, ...(isEmergency && { emergency: reason.trim() }) });
    submitRequest.mutate({
      startsRollout,
      ...confirmation,
      ...toScheduleFields(times),
      ...(hasPlan && fromPlan(plan)),
      // The project may have been protected since its settings were loaded, so this is sent even if it seems unneeded.
      ...(times.publishAt === '' && publishOnApproval && !startsRollout && !isSplit && { publishOnApproval }),
    });
  });
  const switchMode = (next: PublishMode): void => {
    setMode(next);
    setHasReturned(next === 'normal');
    setTimes(emptyTimes);
    submitRequest.reset();
  };
  const chooseStages = (isChosen: boolean): void => {
    setWantsStages(isChosen);
    switchMode('normal');
    setHasReturned(!isChosen);
  };
  /** Most dialogs are not forms. Clicking the button respects every reason for which it is disabled. */
  const submit = (event: Pick<Event, 'preventDefault'>): void => {
    event.preventDefault();
    footer.current?.querySelector<HTMLButtonElement>('[type="submit"]')?.click();
  };
  const submitOnEnter = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && !event.nativeEvent.isComposing) submit(event);
  };
  useWindowEvent('keydown', (event) => {
    // A key that is still held from opening the review must not publish.
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || event.repeat || event.defaultPrevented) return;
    const scope = footer.current?.closest('[role="dialog"]') ?? footer.current?.closest('form');
    if (scope?.contains(document.activeElement) && !document.activeElement?.matches('a')) submit(event);
  });
  const goBack =
    mode !== initialMode ? () => switchMode('normal') : wantsStages ? () => chooseStages(false) : undefined;
  const onlyTime = requiredTime ?? (isStaged && times.until === '' ? 'publishAt' : undefined);
  const chooseRequestLabel = (): string => {
    if (isSplit) return 'Open change requests';
    if (needsApproval) return 'Request approval';
    if (startsRollout) return 'Start rollout';
    return requiredTime ? label : 'Schedule';
  };
  const buttonProps = {
    // A submit button, so that Enter in a form field triggers it.
    type: 'submit' as const,
    title: 'Ctrl+Enter',
    onClick: trigger,
    disabledReason: blockedReason,
    isValidated,
    disabled: disabled || !isLoaded,
    loading: props.isPublishing || submitRequest.isPending || isWaiting,
  };
  return (
    <>
      {dryRun && <DryRunWarnings dryRun={dryRun} />}
      {needsStages &&
        !isEmergency &&
        (props.stagesNotice ?? <StagesRequired projectId={projectId} isRejected={wereStagesRequired} />)}
      {hasPlan && (
        <>
          <StageFields plan={plan} onChange={setEditedPlan} error={failure} autoFocus={wantsStages} />
          <CheckFields plan={plan} onChange={setEditedPlan} error={failure} required={safeguards?.checks} />
          <IgnoreFields plan={plan} onChange={setEditedPlan} />
          {props.rolloutKeys && !isScheduled && validatePlan(plan) === undefined && (
            <RolloutWarnings projectId={projectId} keys={props.rolloutKeys} stages={fromPlan(plan).stages} />
          )}
        </>
      )}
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
      <SafeguardNotices state={safeguardErrors} />
      {wasApprovalRequired && !isEmergency ? (
        <ErrorAlert
          error={new Error('This change requires approval. Your edits are not lost: request approval to continue.')}
        />
      ) : (
        needsAlert(error) && <ErrorAlert error={error} />
      )}
      {hasConflict && (
        <ErrorAlert
          error={
            new Error('Some configs changed after you opened this preview. It has been refreshed, so review it again.')
          }
        />
      )}
      {needsAlert(submitRequest.error) && <ErrorAlert error={submitRequest.error} />}
      <Group justify="flex-end" gap="sm" className="foot" ref={footer}>
        <div className="audience">
          {children}
          {/* The footer stays in view while a long dialog scrolls, but the warnings do not. */}
          {riskCount > 0 && (
            <Button variant="light" color="red" size="compact-xs" onClick={showRisks}>
              {formatCount(riskCount, 'risk')}
            </Button>
          )}
          {isSplit && mode === 'normal' && (
            <div>Changes that need no rollout or approval are published immediately.</div>
          )}
        </div>
        {mode === 'normal' && isRestricted && canMakeEmergency && (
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
        {mode === 'normal' && !isStaged && props.canRollOut && safeguards && (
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
        <Group gap="xs" wrap="nowrap" onClickCapture={() => (wasCheckedAtClick.current = isChecked)}>
          {isImmediate ? (
            <PublishButton
              {...buttonProps}
              projectId={projectId}
              targetIds={targetIds}
              color={isEmergency ? 'red' : props.color}
            >
              {isEmergency ? `${label} ${needsApproval ? 'without approval' : 'immediately'}` : label}
            </PublishButton>
          ) : (
            <ChangeButton {...buttonProps}>{chooseRequestLabel()}</ChangeButton>
          )}
        </Group>
      </Group>
    </>
  );
}

const validateSchedule = (times: ScheduleTimes): string | undefined =>
  times.publishAt === '' && times.until === '' ? 'Choose a time' : validateTimes(times);
