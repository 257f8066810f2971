import { Alert } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { ApiSchemas } from '../../api/client';
import { request } from '../../api/change-requests';
import { Icon } from '../../ui/icons';
import { TextLink } from '../../ui/links';
import { ScheduledTime } from '../../ui/scheduled-time';
import { UserText } from '../../ui/user-text';

/** Shows when a temporary change to the config expires, with a link to its change request. */
export function TemporaryChangeNotice({ current }: { current: ApiSchemas['ConfigDto'] }) {
  const { projectId, until, untilBy: requestId = '' } = current;
  const { data: changeRequest } = useQuery({
    ...request(requestId),
    enabled: until !== undefined,
    refetchInterval: false,
  });
  if (until === undefined) return null;
  return (
    <Alert icon={<Icon name="clock" />} role="status">
      A temporary change from{' '}
      <TextLink
        to="/projects/$projectId/requests/$requestId"
        params={{ projectId, requestId }}
        underline="always"
        inherit
      >
        {changeRequest ? <UserText>{changeRequest.title}</UserText> : 'a change request'}
      </TextLink>{' '}
      expires at <ScheduledTime time={until} timeZone={changeRequest?.timeZone ?? null} />.
    </Alert>
  );
}
