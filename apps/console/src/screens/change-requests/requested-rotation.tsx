import { formatCount } from '@config-guardian/values';
import { Title } from '@mantine/core';
import type { ApiSchemas } from '../../api/client';
import { InstanceCount } from '../../editing/publishing/connected-instances';
import { TextLink } from '../../ui/links';
import { UserText } from '../../ui/user-text';
import { SecretUsages } from '../secrets/secret-usages';

interface RequestedRotationProps {
  readonly projectId: string;
  readonly rotation: ApiSchemas['RotationDto'];
}

/** Takes the place of the diff in a change request that rotates a secret. */
export function RequestedRotation({ projectId, rotation: { name, usedBy, keepPrevious } }: RequestedRotationProps) {
  return (
    <>
      <Title order={2}>Rotation</Title>
      <dl className="facts">
        <dt>Secret</dt>
        <dd>
          <TextLink to="/projects/$projectId/secrets" params={{ projectId }} underline="always">
            <UserText isCode>{name}</UserText>
          </TextLink>
        </dd>
        <dt>New value</dt>
        <dd>Never shown</dd>
        <dt>Previous value</dt>
        <dd>{keepPrevious ? 'Kept for seven days, for an undo' : 'Not kept, so the rotation cannot be undone'}</dd>
        <dt>Used by</dt>
        <dd>
          <SecretUsages projectId={projectId} keys={usedBy} />
          {usedBy.length > 0 && (
            <div>
              <InstanceCount projectId={projectId} configKey={usedBy.length === 1 ? usedBy[0] : undefined}>
                {(count) => `${formatCount(count, 'connected instance')} may read it.`}
              </InstanceCount>
            </div>
          )}
        </dd>
      </dl>
    </>
  );
}
