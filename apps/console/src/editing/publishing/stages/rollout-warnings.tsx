import { Alert } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { ApiSchemas } from '../../../api/client';
import { rolloutPreviewQuery } from '../../../api/rollouts';
import { Icon } from '../../../ui/icons';
import { UserText } from '../../../ui/user-text';
import { rewordForConsole } from './rollout-text';

interface RolloutWarningsProps {
  readonly projectId: string;
  readonly keys: readonly string[];
  readonly stages: ApiSchemas['PreviewRolloutDto']['stages'];
  /** A scheduled change request gets no warning about its own schedule. */
  readonly ownRequestId?: string;
}

/** A failed preview shows nothing, because starting the rollout reports the same error. */
export function RolloutWarnings({ projectId, keys, stages, ownRequestId }: RolloutWarningsProps) {
  const { data: preview } = useQuery(rolloutPreviewQuery(projectId, keys, stages));
  return (preview?.warnings ?? [])
    .filter(({ requestId }) => requestId === undefined || requestId !== ownRequestId)
    .map(({ code, requestId, message }) => (
      <Alert key={requestId ?? code} color="orange" py="xs" icon={<Icon name="alert" />} role="status">
        <UserText>{rewordForConsole(message)}</UserText>
      </Alert>
    ));
}
