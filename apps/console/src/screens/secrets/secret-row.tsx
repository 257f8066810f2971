import { Button, Group } from '@mantine/core';
import type { Secret } from '../../api/secrets';
import { useDeleteSecret } from '../../api/secrets';
import { Brief } from '../../ui/brief';
import { ConfirmButton } from '../../ui/confirm-button';
import { Person } from '../../ui/people';
import { When } from '../../ui/when';
import { PublishAgain } from './publish-again';
import { SecretUsers } from './secret-users';

interface SecretRowProps {
  readonly secret: Secret;
  /** The environments that have no secret with this name. */
  readonly lackedBy: readonly string[];
  readonly mayPut: boolean;
  readonly onPut: () => void;
}

export function SecretRow({ secret, lackedBy, mayPut, onPut }: SecretRowProps) {
  const { projectId, name, version, usedBy, namedBy, updatedBy, updatedByName, updatedAt } = secret;
  const remove = useDeleteSecret(secret);
  return (
    <tr>
      <td>
        <Brief text={name} isCode />
        {lackedBy.length > 0 && <div className="aside">missing in {lackedBy.join(', ')}</div>}
      </td>
      <td data-label="Used by">
        <SecretUsers projectId={projectId} keys={usedBy} />
        {mayPut && namedBy.map((key) => <PublishAgain key={key} projectId={projectId} configKey={key} secret={name} />)}
      </td>
      <td data-label="Updated by" className="who">
        <Person id={updatedBy} name={updatedByName} />, <When time={updatedAt} />
        {version > 1 && <div className="aside">version {version}</div>}
      </td>
      <td className="col-narrow">
        {mayPut && (
          <Group gap="xs" justify="flex-end" wrap="nowrap">
            <Button size="compact-sm" variant="default" onClick={onPut} aria-label={`Rotate: ${name}`}>
              Rotate
            </Button>
            {usedBy.length === 0 && (
              <ConfirmButton
                label="Delete"
                of={name}
                question="No configs reference it. Its value cannot be recovered."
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
