import { Button, Group } from '@mantine/core';
import type { Secret } from '../../editing/secret-inputs/secrets';
import { useDeleteSecret } from '../../editing/secret-inputs/secrets';
import { UndoRotationButton } from '../../editing/secret-inputs/undo-rotation-button';
import { PublishTarget } from '../../editing/publishing/connected-instances';
import { ClampedText } from '../../ui/clamped-text';
import { ConfirmButton } from '../../ui/confirm-button';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { RepublishNotice } from './republish-notice';
import { SecretUsages } from './secret-usages';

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
