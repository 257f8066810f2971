import { Alert } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { Shapes } from '../../api/client';
import { request } from '../../api/requests';
import { Icon } from '../../ui/icons';
import { TextLink } from '../../ui/links';
import { Moment } from '../../ui/moment';
import { Written } from '../../ui/written-text';

/** Shows when a temporary change to the config expires, with a link to its change request. */
export function EndingValues({ current }: { current: Shapes['ConfigDto'] }) {
  const { projectId, until, untilBy: requestId = '' } = current;
  const { data: why } = useQuery({ ...request(requestId), enabled: until !== undefined, refetchInterval: false });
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
        {why ? <Written>{why.title}</Written> : 'a change request'}
      </TextLink>{' '}
      expires at <Moment time={until} timeZone={why?.timeZone ?? null} />.
    </Alert>
  );
}
