import { Button, Group } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import type { Secret } from '../../editing/secret-inputs/secrets';
import { useDeleteSecret, secretsQuery } from '../../editing/secret-inputs/secrets';
import { UndoRotationButton } from '../../editing/secret-inputs/undo-rotation-button';
import { PublishTarget } from '../../editing/publishing/connected-instances';
import { ClampedText } from '../../ui/clamped-text';
import { ConfirmButton } from '../../ui/confirm-button';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { SecretUsages } from './secret-usages';
import { configQuery, queryClient } from '../../api/queries';
import { notifyRejection } from '../../editing/publishing/request-notices';
import { PublishButton } from '../../editing/publishing/publish-button';
import { notifySuccess } from '../../ui/notices';
import { UserText } from '../../ui/user-text';
import { publishText, buildPublishRequest } from '../config/publish-config';

interface SecretRowProps {
  readonly secret: Secret;
  /** The environments that have no secret with this name. */
  readonly missingIn: readonly string[];
  readonly canEdit: boolean;
  readonly onRotate: () => void;
}

export function SecretRow({ secret, missingIn, canEdit, onRotate }: SecretRowProps) {
  // `namedBy` lists the configs that contain a reference to this secret which is not resolved yet.
  const { projectId, name, version, usedBy, namedBy, updatedBy, updatedByName, updatedAt } = secret;
  const remove = useDeleteSecret(secret);
  return (
    <tr>
      <td>
        <ClampedText text={name} isCode />
        {missingIn.length > 0 && <div className="aside">missing in {missingIn.join(', ')}</div>}
        {secret.pendingRotations?.map(({ requestId, state }) => (
          <div key={requestId} className="aside">
            <TextLink
              to="/projects/$projectId/requests/$requestId"
              params={{ projectId, requestId }}
              underline="always"
            >
              rotation {state}
            </TextLink>
          </div>
        ))}
      </td>
      <td data-label="Used by">
        <SecretUsages projectId={projectId} keys={usedBy} />
        {canEdit &&
          namedBy.map((key) => <RepublishNotice key={key} projectId={projectId} configKey={key} secret={name} />)}
      </td>
      <td data-label="Updated by" className="who">
        <Person id={updatedBy} name={updatedByName} />, <RelativeTime time={updatedAt} />
        {version > 1 && <div className="aside">version {version}</div>}
      </td>
      <td className="col-narrow">
        {canEdit && (
          <Group gap="xs" justify="flex-end" wrap="nowrap">
            {secret.undoableUntil && <UndoRotationButton key={version} secret={secret} />}
            <Button size="compact-sm" variant="default" onClick={onRotate} aria-label={`Rotate: ${name}`}>
              Rotate
            </Button>
            {usedBy.length === 0 && (
              <ConfirmButton
                label="Delete"
                target={name}
                message={
                  <>
                    <PublishTarget projectId={projectId} />
                    No published config references it, but a pending change request may need it. Its value cannot be
                    recovered.
                  </>
                }
                loading={remove.isPending}
                onConfirm={() => remove.mutate(undefined)}
              />
            )}
          </Group>
        )}
      </td>
    </tr>
  );
}

interface RepublishNoticeProps {
  readonly projectId: string;
  readonly configKey: string;
  readonly secret: string;
}

/**
 * Offers to republish a config that was published before the project had any secrets. The server treats the secret
 * references in such a config as plain content until the same text is published again.
 */
function RepublishNotice({ projectId, configKey: key, secret }: RepublishNoticeProps) {
  const fetchConfig = () => queryClient.fetchQuery({ ...configQuery(projectId, key), staleTime: 0 });
  const note = `Resolve the reference to secret ${secret}.`;
  const publish = useMutation({
    mutationFn: async () => {
      const { version, content } = await fetchConfig();
      return publishText({ projectId, key }, version, { text: content.text, note });
    },
    onSuccess: () => {
      void queryClient.invalidateQueries(secretsQuery(projectId));
      notifySuccess(`Services now receive the value of ${secret} in ${key}.`);
    },
    onError: (error) =>
      notifyRejection(error, async () => {
        const { version, content } = await fetchConfig();
        return buildPublishRequest({ projectId, key }, version, { text: content.text, note }, `Republish ${key}`);
      }),
  });
  return (
    <div className="aside">
      <UserText isCode>{key}</UserText> references this secret, but was published before the project had any, so
      services receive the unresolved reference.{' '}
      <PublishButton
        projectId={projectId}
        size="compact-sm"
        variant="default"
        loading={publish.isPending}
        onClick={() => publish.mutate()}
      >
        Republish {key}
      </PublishButton>
    </div>
  );
}
