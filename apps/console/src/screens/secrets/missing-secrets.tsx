import { Button, Stack, Text, Title } from '@mantine/core';
import type { Secret } from '../../editing/secret-inputs/secrets';
import { ClampedText } from '../../ui/clamped-text';
import { Table } from '../../ui/table';
import { SecretUsages } from './secret-usages';

interface MissingSecretsProps {
  /** The base project's secrets that this environment lacks. */
  readonly secrets: readonly Secret[];
  readonly canEdit: boolean;
  readonly onCreate: (name: string) => void;
}

/** Lists the secrets that an environment needs before configs can be promoted to it. */
export const MissingSecrets = ({ secrets, canEdit, onCreate }: MissingSecretsProps) => (
  <Stack gap="xs">
    <Title order={2}>Missing in this environment</Title>
    <Text size="sm" c="dimmed">
      The base project has these secrets. A config that references one can only be promoted once the secret exists here.
    </Text>
    <Table columns={['Name', 'Used in base by']} hasActions>
      {secrets.map(({ name, projectId, usedBy }) => (
        <tr key={name}>
          <td>
            <ClampedText text={name} isCode />
          </td>
          <td data-label="Used in base by">
            <SecretUsages projectId={projectId} keys={usedBy} />
          </td>
          <td className="col-narrow">
            {canEdit && (
              <Button
                size="compact-sm"
                variant="default"
                onClick={() => onCreate(name)}
                aria-label={`Create secret: ${name}`}
              >
                Create secret
              </Button>
            )}
          </td>
        </tr>
      ))}
    </Table>
  </Stack>
);
