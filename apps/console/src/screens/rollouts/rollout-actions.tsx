import { Text, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useEffect, useRef, useState } from 'react';
import type { ChangeRequestDetail } from '../../api/change-requests';
import { api, dataOf } from '../../api/client';
import { hasCode } from '../../api/problem';
import { cacheRollout, type Rollout } from '../../api/rollouts';
import { useChange } from '../../ui/use-change';
import { useProtection } from '../../editing/publishing/use-protection';
import { StartButton } from '../../editing/publishing/stages/start-rollout';
import { PublishTarget } from '../../editing/publishing/connected-instances';
import { ChangeButton } from '../../ui/change-button';
import { FormDialog } from '../../ui/form-dialog';
import { ButtonLink } from '../../ui/links';

type Action = Rollout['actions'][number];

interface Control {
  readonly action: Action;
  readonly note?: string;
  readonly emergency?: string;
}

const useControl = (requestId: string, onDone?: () => void) =>
  useChange(
    async ({ action, ...body }: Control, header) => {
      const params = { path: { requestId }, header };
      return cacheRollout(await dataOf(api.POST(`/v1/rollouts/{requestId}/${action}`, { params, body })));
    },
    { showsErrorsInline: onDone !== undefined, ...(onDone && { onDone }) },
  );

const RolloutTarget = ({ rollout: { projectId, keys } }: { readonly rollout: Rollout }) => (
  <PublishTarget projectId={projectId} configs={keys.map((key) => ({ projectId, key }))} />
);

interface RolloutActionsProps {
  readonly rollout: Rollout;
  readonly request: ChangeRequestDetail | undefined;
}

/** The bar with the actions that the server currently allows the user to take. */
export function RolloutActions({ rollout, request }: RolloutActionsProps) {
  const { requestId, projectId, state, actions } = rollout;
  const [dialog, setDialog] = useState<'halt' | 'finish'>();
  // Close the dialog when the rollout ends, so that it does not reappear after a restart.
  if (dialog && !actions.includes(dialog)) setDialog(undefined);
  const control = useControl(requestId);
  const { safeguards, canMakeEmergency } = useProtection(projectId);
  // The focused button disappears when the rollout ends. Keyboard users must not restart at the top of the page.
  const shownState = useRef(state);
  useEffect(() => {
    if (shownState.current !== state && document.activeElement === document.body)
      document.getElementById('content')?.focus({ preventScroll: true });
    shownState.current = state;
  }, [state]);
  const toggle = actions.find((action) => action === 'pause' || action === 'resume');
  const canEdit = state === 'halted' && request?.actions.includes('edit');
  // An edited change request is started from its own page, which shows the new content.
  const canRestart = state === 'halted' && request?.rollout && request.actions.includes('start');
  if (actions.length === 0 && !canEdit && !canRestart) return null;
  return (
    <div className="below">
      <div className="edit-bar">
        <RolloutTarget rollout={rollout} />
        {actions.includes('finish') && (!safeguards?.stages || canMakeEmergency) && (
          <ChangeButton variant="default" onClick={() => setDialog('finish')}>
            Finish now…
          </ChangeButton>
        )}
        <span className="rest" />
        {toggle && (
          <ChangeButton variant="default" onClick={() => control.mutate({ action: toggle })}>
            {toggle === 'pause' ? 'Pause' : 'Resume'}
          </ChangeButton>
        )}
        {actions.includes('halt') && (
          <ChangeButton color="red.9" onClick={() => setDialog('halt')}>
            Halt…
          </ChangeButton>
        )}
        {canRestart && <StartButton request={request} />}
        {canEdit && (
          <ButtonLink
            to="/projects/$projectId/requests/$requestId"
            params={{ projectId, requestId }}
            search={{ edit: true }}
          >
            Fix the change
          </ButtonLink>
        )}
      </div>
      {dialog && (
        <EndDialog
          rollout={rollout}
          action={dialog}
          areStagesRequired={Boolean(safeguards?.stages)}
          onClose={() => setDialog(undefined)}
        />
      )}
    </div>
  );
}

interface EndDialogProps {
  readonly rollout: Rollout;
  readonly action: 'halt' | 'finish';
  readonly areStagesRequired: boolean;
  readonly onClose: () => void;
}

function EndDialog({ rollout, action, areStagesRequired, onClose }: EndDialogProps) {
  const [text, setText] = useInputState('');
  const control = useControl(rollout.requestId, onClose);
  const isRejectedForStages = hasCode(control.error, 'stages-required');
  const isEmergency = action === 'finish' && (areStagesRequired || isRejectedForStages);
  const reason = text.trim();
  return (
    <FormDialog
      title={action === 'halt' ? 'Halt the rollout?' : 'Finish the rollout now?'}
      submitLabel={action === 'halt' ? 'Halt' : 'Publish to all instances'}
      canSubmit={!isEmergency || reason !== ''}
      mutation={{ isPending: control.isPending, error: isRejectedForStages ? null : control.error }}
      onSubmit={() => control.mutate({ action, ...(reason && { [isEmergency ? 'emergency' : 'note']: reason }) })}
      onClose={onClose}
    >
      <RolloutTarget rollout={rollout} />
      <Text>
        {action === 'halt'
          ? 'All instances return to the published values. You can start the rollout again later.'
          : 'This skips the remaining stages, and publishes the change to all instances immediately.'}
      </Text>
      <TextInput
        label={isEmergency ? 'Reason for the emergency' : 'Reason'}
        description={
          isEmergency
            ? 'This project requires all stages. The change stays flagged until another editor acknowledges it.'
            : 'Optional. Shown in the timeline.'
        }
        maxLength={500}
        data-autofocus
        value={text}
        onChange={setText}
      />
    </FormDialog>
  );
}
