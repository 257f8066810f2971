// Explains the rejections that come from safeguards and rollouts, and offers the remedy for each.
import { isPolicyError, isApprovalError } from '@config-guardian/values';
import { Alert, Checkbox } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { type InputError, Problem } from '../../../api/problem';
import { activeRolloutsQuery, safeguardsQuery } from '../../../api/rollouts';
import { ErrorAlert } from '../../../ui/error-alert';
import { Icon } from '../../../ui/icons';
import { UserText } from '../../../ui/user-text';
import { describeProgress, RolloutLink } from './rollout-link';
import { formatStages, planErrorsOf } from './rollout-plan';
import { TextList } from '../../../ui/text-list';

type Keyword = 'stages-required' | 'rollout-running' | 'suspicious-change' | 'no-participants';

/** A missing approval has no notice, because the publish form then asks for one. */
const hasNotice = (error: InputError): boolean => isPolicyError(error) && !isApprovalError(error);

export const errorsOf = (error: unknown): readonly InputError[] =>
  error instanceof Problem ? (error.document?.errors ?? []) : [];

/** The server's advice is for users of the API and `cg`, so the console shows only the causes. */
export const causesOf = (errors: readonly InputError[], keyword: Keyword): readonly string[] => [
  ...new Set(errors.filter((error) => error.keyword === keyword).map(({ cause, message }) => cause ?? message)),
];

const rolloutIdsOf = (errors: readonly InputError[]): readonly string[] =>
  errors.flatMap(({ rolloutId }) => rolloutId ?? []);

/**
 * Collects what previews and rejected attempts have reported about a change. Rejections are remembered, because the
 * next attempt clears the error but must still have its remedy.
 */
export function useSafeguardErrors(failure: unknown, previewErrors: readonly InputError[] = []) {
  const [remembered, setRemembered] = useState<{ readonly failure?: unknown; readonly errors: readonly InputError[] }>({
    errors: [],
  });
  const [confirmedText, setConfirmedText] = useState('');
  const reported = errorsOf(failure).filter(hasNotice);
  if (reported.length > 0 && failure !== remembered.failure) {
    // A new failure replaces only the remembered errors with the same keyword.
    const others = remembered.errors.filter(({ keyword }) => !reported.some((error) => error.keyword === keyword));
    setRemembered({ failure, errors: [...others, ...reported] });
  }
  const errors = [...previewErrors, ...remembered.errors];
  const sizeWarnings = causesOf(errors, 'suspicious-change');
  // A confirmation covers only the warnings that the user saw.
  const isConfirmed = sizeWarnings.length > 0 && confirmedText === sizeWarnings.join();
  return {
    areStagesRequired: causesOf(errors, 'stages-required').length > 0,
    rolloutConflicts: rolloutIdsOf(errors),
    sizeWarnings,
    isConfirmed,
    setConfirmed: (isChecked: boolean) => setConfirmedText(isChecked ? sizeWarnings.join() : ''),
    disabledReason: sizeWarnings.length > 0 && !isConfirmed ? 'Confirm the change in size' : undefined,
  };
}

/** Whether the notices of this file, or the fields of stages and checks, already show all of the error. */
export const isExplained = (error: unknown): boolean =>
  planErrorsOf(error).size > 0 || (errorsOf(error).length > 0 && errorsOf(error).every(hasNotice));

/** Asks for the confirmation that the size guard requires, and names the rollouts that block the change. */
export function SafeguardNotices({ state }: { readonly state: ReturnType<typeof useSafeguardErrors> }) {
  const { rolloutConflicts, sizeWarnings, isConfirmed, setConfirmed } = state;
  return (
    <>
      {rolloutConflicts.length > 0 && <RolloutConflict rolloutIds={rolloutConflicts} />}
      {sizeWarnings.length > 0 && (
        <Alert color="orange" icon={<Icon name="alert" />} role="alert" title="This change is unusually large">
          <TextList items={sizeWarnings} />
          <Checkbox
            mt="xs"
            label="This is intended"
            checked={isConfirmed}
            onChange={({ currentTarget }) => setConfirmed(currentTarget.checked)}
          />
        </Alert>
      )}
    </>
  );
}

/** Disappears once the rollouts have ended. */
export function RolloutConflict({ rolloutIds }: { readonly rolloutIds: readonly string[] }) {
  const { data: active, isFetchedAfterMount } = useQuery(activeRolloutsQuery(undefined));
  const rollouts = active?.filter(({ requestId }) => rolloutIds.includes(requestId));
  if (isFetchedAfterMount && rollouts?.length === 0) return null;
  return (
    <Alert color="orange" icon={<Icon name="rollouts" />} role="alert" title="A rollout is in progress">
      <ul className="changes">
        {rollouts?.map((rollout) => (
          <li key={rollout.requestId}>
            <RolloutLink rollout={rollout} label={rollout.title} /> is changing{' '}
            <UserText isCode>{rollout.keys.join(', ')}</UserText> ({describeProgress(rollout)}).
          </li>
        ))}
      </ul>
      Wait until it finishes, or halt it on its page. An emergency change also halts it.
    </Alert>
  );
}

interface StagesRequiredProps {
  readonly projectId: string;
  /** Whether the server has just rejected the change for its stages, or for having none. */
  readonly isRejected: boolean;
}

export function StagesRequired({ projectId, isRejected }: StagesRequiredProps) {
  const stages = useQuery(safeguardsQuery(projectId)).data?.stages;
  return (
    <Alert
      color={isRejected ? 'orange' : undefined}
      icon={<Icon name="protection" />}
      role={isRejected ? 'alert' : 'status'}
    >
      This project requires a rollout for updates.
      {stages && ` Its stages must be at least as cautious as ${formatStages(stages)}.`} A rollout cannot expire, so
      temporary updates are not possible.
    </Alert>
  );
}

/** An `ErrorAlert` for the actions on a change request, which cannot change its content or stages. */
export function WriteErrorAlert({ error, title }: { readonly error: unknown; readonly title?: string }) {
  const errors = errorsOf(error);
  if (errors.length === 0 || !errors.every(hasNotice)) return <ErrorAlert error={error} title={title} />;
  return <BlockedRequest errors={errors} />;
}

/** Explains what keeps an existing change request from being published. */
export function BlockedRequest({ errors }: { readonly errors: readonly InputError[] }) {
  const conflicts = rolloutIdsOf(errors);
  const remedies = [
    ...causesOf(errors, 'suspicious-change').map((message) => `${message} Edit the change request to confirm this.`),
    ...(causesOf(errors, 'stages-required').length > 0
      ? ['This project requires a rollout with more cautious stages. Edit the change request to set them.']
      : []),
  ];
  return (
    <>
      {conflicts.length > 0 && <RolloutConflict rolloutIds={conflicts} />}
      {remedies.map((remedy) => (
        <Alert key={remedy} color="orange" icon={<Icon name="protection" />} role="alert">
          <UserText>{remedy}</UserText>
        </Alert>
      ))}
    </>
  );
}
