import { Button, Stack, Text, Title } from '@mantine/core';
import type { Secret } from '../../api/secrets';
import { Brief } from '../../ui/brief';
import { SecretUsers } from './secret-users';

interface LackingSecretsProps {
  /** The base project's secrets that this environment lacks. */
  readonly secrets: readonly Secret[];
  readonly mayPut: boolean;
  readonly onPut: (name: string) => void;
}

/** Lists the secrets that an environment needs before configs can be promoted to it. */
export const LackingSecrets = ({ secrets, mayPut, onPut }: LackingSecretsProps) => (
  <Stack gap="xs">
    <Title order={2}>Missing in this environment</Title>
    <Text size="sm" c="dimmed">
      The base project has these secrets. A config that references one can only be promoted once the secret exists here.
    </Text>
    <table className="rows">
      <thead>
        <tr>
          <th>Name</th>
          <th>Used in base by</th>
          <th>
            <span className="sr-only">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {secrets.map(({ name, projectId, usedBy }) => (
          <tr key={name}>
            <td>
              <Brief text={name} isCode />
            </td>
            <td data-label="Used in base by">
              <SecretUsers projectId={projectId} keys={usedBy} />
            </td>
            <td className="col-narrow">
              {mayPut && (
                <Button
                  size="compact-sm"
                  variant="default"
                  onClick={() => onPut(name)}
                  aria-label={`Create secret: ${name}`}
                >
                  Create secret
                </Button>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  </Stack>
);
