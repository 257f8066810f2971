import { type ReactNode, useEffect, useState } from 'react';
import { useAction } from '../../api/actions';
import type { ChangeRequestDetail, ChangeRequestInput } from '../../api/change-requests';
import { hasCode, type InputError } from '../../api/problem';
import { risksDeclined } from '../../api/retry-write';
import type { DryRun } from '../../api/dry-run';
import { fromPlan, type RolloutPlan, toPlan, validatePlan } from './stages/rollout-plan';
import { isExplained, useSafeguardErrors } from './stages/safeguard-notices';
import { useStartRollout } from './stages/start-rollout';
import type { PlannedChange } from './approvers';
import { openRequests, type RequestInputs, type SendRequest } from './request-notices';
import { emptyTimes, type ScheduleTimes, type TimeName, toScheduleFields, validateTimes } from './schedule-fields';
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

export interface PublishActionsProps {
  readonly projectId: string;
  /** The label of the button that applies the change immediately. */
  readonly label: string;
  /** Not needed if `scheduling` requires a time. */
  readonly onPublish?: (intent: WriteIntent) => void;
  /** Its warnings are shown above the buttons. */
  readonly dryRun?: DryRun;
  /** The state of the action that `onPublish` starts. */
  readonly mutation?: { readonly isPending: boolean; readonly error: unknown };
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
  /** Set for an undo, a restore or a rollback, whose risks are only reported. */
  readonly isRecovery?: boolean | undefined;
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

/** Opens the change request, and interprets the failure of the last attempt, whether a write or a change request. */
function useAttempt({ mutation, buildRequest, onRequested, ...props }: PublishActionsProps) {
  const error = mutation?.error;
  const start = useStartRollout();
  const submitRequest = useAction({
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
  const needsAlert = (each: unknown): boolean =>
    Boolean(each) && !hasCode(each, risksDeclined) && !isExplained(each) && !isOutdated(each);
  const safeguardErrors = useSafeguardErrors(failure, props.previewErrors);
  const wasApprovalRequired = hasCode(error, 'approval-required');
  const wereStagesRequired = hasCode(failure, 'stages-required');
  return { submitRequest, failure, hasConflict, needsAlert, safeguardErrors, wasApprovalRequired, wereStagesRequired };
}

export type PublishForm = ReturnType<typeof usePublishForm>;

/**
 * Combines the user's choices with the project's protection to decide how a change is published. An immediate change is
 * written by `onPublish`. Every other change becomes a change request, which is also how a rollout starts.
 */
export function usePublishForm(props: PublishActionsProps) {
  const { projectId, onPublish, isSplit = false } = props;
  const attempt = useAttempt(props);
  const { submitRequest, safeguardErrors, wasApprovalRequired } = attempt;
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

  const isEmergency = mode === 'emergency';
  const isScheduled = mode === 'scheduled';
  const needsStages =
    safeguardErrors.areStagesRequired ||
    Boolean(props.canRollOut && !props.isExemptFromStages && !props.previewErrors && safeguards?.stages);
  const isStaged = !isEmergency && (needsStages || wantsStages);
  // Stages can be required of a change that cannot be rolled out. Such a change has no plan to edit or send.
  const hasPlan = isStaged && props.canRollOut !== false;
  // Ignore `props.needsApproval` when scheduling or staging: an undo may be exempt from approval now, but not as a
  // change request.
  const reportedNeedsApproval = isScheduled || isStaged ? undefined : props.needsApproval;
  const needsApproval = wasApprovalRequired || (reportedNeedsApproval ?? approvals > 0);
  const isImmediate = isEmergency || (mode === 'normal' && !needsApproval && !isStaged);
  const waitsOnlyForApproval =
    needsApproval && !isSplit && !isEmergency && times.publishAt === '' && requiredTime !== 'publishAt';
  const startsRollout = isStaged && !isSplit && !needsApproval && !isScheduled;
  const hasRuleToBypass = needsApproval || needsStages || safeguardErrors.rolloutConflicts.length > 0;

  const findInputError = (): string | undefined => {
    if (isEmergency) return reason.trim() === '' ? 'Enter a reason' : undefined;
    if (isSplit && safeguardErrors.rolloutConflicts.length > 0) return 'A selected config is in a rollout';
    if (isStaged && !hasPlan && !isSplit) return 'A rollout only updates existing configs in one environment';
    if (isStaged && times.until !== '') return 'A rollout cannot expire';
    return (hasPlan ? validatePlan(plan) : undefined) ?? (isScheduled ? validateSchedule(times) : undefined);
  };
  const send = (): void => {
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
  };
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
  const leaveStages = wantsStages ? () => chooseStages(false) : undefined;
  const goBack = mode === initialMode ? leaveStages : () => switchMode('normal');
  return {
    attempt,
    isLoaded,
    safeguards,
    mode,
    switchMode,
    goBack,
    hasReturned,
    isImmediate,
    send,
    blockedReason: props.disabledReason ?? findInputError() ?? safeguardErrors.disabledReason,
    approval: { needsApproval, waitsOnlyForApproval, publishOnApproval, setPublishOnApproval },
    schedule: { isScheduled, requiredTime, times, setTimes },
    stages: { needsStages, wantsStages, isStaged, startsRollout, hasPlan, plan, setEditedPlan, chooseStages },
    emergency: { isEmergency, isOffered: hasRuleToBypass && canMakeEmergency, reason, setReason },
  };
}

const validateSchedule = (times: ScheduleTimes): string | undefined =>
  times.publishAt === '' && times.until === '' ? 'Choose a time' : validateTimes(times);
