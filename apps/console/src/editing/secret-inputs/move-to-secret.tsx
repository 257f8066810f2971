import { Text } from '@mantine/core';
import { useState } from 'react';
import { usePutSecret } from './secrets';
import type { Path } from '../../json/json-tree';
import { SecretDialog } from './secret-dialog';
import { validateSecretName, suggestSecretName, SecretNameInput } from './secret-name-input';
import { SecretValueInput } from './secret-value-input';
import type { ProjectSecrets } from './secrets-context';

interface MoveToSecretProps {
  readonly projectSecrets: Pick<ProjectSecrets, 'projectId' | 'secrets'>;
  /** The field's path, from which a secret name is suggested. */
  readonly path: Path;
  /** The field's current value. */
  readonly text: string;
  readonly onMoved: (name: string) => void;
  readonly onClose: () => void;
}

/** Moves a field's value to a new secret, or references an existing one. */
export function MoveToSecret({
  projectSecrets: { projectId, secrets },
  path,
  text,
  onMoved,
  onClose,
}: MoveToSecretProps) {
  const existingNames = secrets.map((secret) => secret.name);
  const [name, setName] = useState(() => suggestSecretName(path, existingNames));
  const [enteredValue, setEnteredValue] = useState('');
  const saveSecret = usePutSecret(projectId, (secret) => onMoved(secret.name));
  const exists = existingNames.includes(name);
  const value = text || enteredValue;
  return (
    <SecretDialog
      projectId={projectId}
      title="Move to secret"
      label={exists ? 'Use this secret' : 'Move to secret'}
      disabledReason={validateSecretName(name) ?? (value === '' && !exists ? 'Enter a value' : undefined)}
      isPending={saveSecret.isPending}
      error={saveSecret.error}
      onSubmit={() => (exists ? onMoved(name) : saveSecret.mutate({ name, value, expectedVersion: 0 }))}
      onClose={onClose}
    >
      <SecretNameInput name={name} onChange={setName} autoFocus={text !== ''} />
      {exists ? (
        <Text size="sm">
          A secret with this name already exists. The field will reference it, and the secret's value will not change.
        </Text>
      ) : text === '' ? (
        <SecretValueInput value={enteredValue} onChange={setEnteredValue} />
      ) : (
        <Text size="sm">
          The field's value becomes the secret's value, which only services can read. If it was published before, it
          remains readable in the history, so change that password or key and then rotate the secret without keeping the
          previous value.
        </Text>
      )}
    </SecretDialog>
  );
}
