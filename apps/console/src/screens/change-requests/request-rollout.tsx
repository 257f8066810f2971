import { Alert } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { ChangeRequestDetail } from '../../api/change-requests';
import { rewordForConsole } from '../../editing/publishing/stages/rollout-text';
import { isActive, rolloutQuery } from '../../api/rollouts';
import { formatIgnored } from '../../editing/publishing/stages/ignored-signals';
import { requiredWorkDescription } from '../../editing/publishing/stages/required-work';
import { CheckList } from '../../editing/publishing/stages/plan-fields';
import { RolloutLink } from '../../editing/publishing/stages/rollout-link';
import { formatStages } from '../../editing/publishing/stages/rollout-plan';
import { RolloutWarnings } from '../../editing/publishing/stages/rollout-warnings';
import { BlockedRequest } from '../../editing/publishing/stages/safeguard-notices';
import { StartFailure } from '../../editing/publishing/stages/start-rollout';
import { Icon } from '../../ui/icons';
import { UserText } from '../../ui/user-text';

/** Loads the latest rollout, if the change request may have had one. An edit removes `rollout`, but its halt still matters. */
export const useRolloutOf = ({ id, stages, rollout, events }: ChangeRequestDetail) =>
  useQuery({
    ...rolloutQuery(id),
    enabled: Boolean(
      stages && (rollout ?? events.some(({ type }) => ['edited', 'published', 'withdrawn'].includes(type))),
    ),
  });

/** The state of a change request's rollout, and the safeguards that block the change request. */
export function RequestRollout({ request }: { readonly request: ChangeRequestDetail }) {
  const { id: requestId, projectIds, stages, state, items } = request;
  const { data: lastAttempt } = useRolloutOf(request);
  const rollout = request.rollout ?? (lastAttempt?.state === 'halted' ? lastAttempt : undefined);
  const link = <RolloutLink rollout={{ projectId: projectIds[0] ?? '', requestId }} label="View rollout" />;
  const keys = request.rotation?.usedBy ?? items.map(({ key }) => key);
  const isUpToUser = request.actions.some((action) => action === 'approve' || action === 'start');
  if (state === 'published') return stages && <p>Published by a rollout. {link}</p>;
  return (
    <>
      <StartFailure request={request} />
      {stages && isUpToUser && (
        <RolloutWarnings projectId={projectIds[0] ?? ''} keys={keys} stages={stages} ownRequestId={requestId} />
      )}
      <BlockedRequest errors={items.flatMap(({ errors }) => errors)} />
      {rollout && isActive(rollout) && (
        <Alert color="orange" py="xs" icon={<Icon name="rollouts" />} role="status">
          Its rollout is {rollout.state}. Editing or withdrawing the change request halts it. {link}
        </Alert>
      )}
      {rollout?.state === 'halted' && (
        <Alert color="red" icon={<Icon name="alert" />} role="status" title="Its last rollout was halted">
          <div>
            <UserText>{rewordForConsole(rollout.reason ?? '')}</UserText>
          </div>
          {link}
        </Alert>
      )}
    </>
  );
}

/** Entries for the list of a change request's facts. */
export const RolloutFacts = ({
  request: { stages, checks = [], ignore = [], requireWork },
}: {
  readonly request: ChangeRequestDetail;
}) =>
  stages && (
    <>
      <dt>Stages</dt>
      <dd>{formatStages(stages)}</dd>
      {requireWork !== undefined && (
        <>
          <dt>Required work</dt>
          <dd>{requireWork ? requiredWorkDescription : 'None, so the change may be published untested.'}</dd>
        </>
      )}
      {ignore.length > 0 && (
        <>
          <dt>Ignored signals</dt>
          <dd>{formatIgnored(ignore)}</dd>
        </>
      )}
      {checks.length > 0 && (
        <>
          <dt>Checks</dt>
          <dd>
            <CheckList checks={checks} />
          </dd>
        </>
      )}
    </>
  );
