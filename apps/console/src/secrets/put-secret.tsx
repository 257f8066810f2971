import { Text } from '@mantine/core';
import { useState } from 'react';
import type { Secret } from '../api/secrets';
import { usePutSecret } from '../api/secrets';
import { tellDone } from '../ui/notices';
import { SecretDialog } from './secret-dialog';
import { mistakeInName, SecretName } from './secret-name';
import { SecretValue } from './secret-value';

interface PutSecretProps {
  readonly projectId: string;
  /** Undefined if the user enters the name. */
  readonly name?: string | undefined;
  /** The existing secret, if any. */
  readonly present?: Secret | undefined;
  readonly onClose: () => void;
}

const configsOf = (keys: readonly string[]): string =>
  keys.length === 1 ? `The config ${keys[0]} gets` : `${keys.length} configs get`;

/** Creates or rotates a secret. */
export function PutSecret({ projectId, name: given, present, onClose }: PutSecretProps) {
  const [name, setName] = useState(given ?? '');
  const [value, setValue] = useState('');
  const put = usePutSecret(projectId, ({ usedBy }) => {
    const follow = usedBy.length === 0 ? '' : ` ${configsOf(usedBy)} a new version with this value.`;
    tellDone(`Saved secret ${name}.${follow}`);
    onClose();
  });
  const isNew = given === undefined;
  return (
    <SecretDialog
      projectId={projectId}
      title={present ? `Rotate ${name}` : isNew ? 'Add secret' : `Create secret ${name}`}
      label={present ? 'Rotate secret' : 'Add secret'}
      hindrance={mistakeInName(name) ?? (value === '' ? 'Enter a value' : undefined)}
      isPending={put.isPending}
      error={put.error}
      onSubmit={() => put.mutate({ name, value, expectedVersion: present?.version ?? 0 })}
      onClose={onClose}
    >
      {isNew && <SecretName name={name} onChange={setName} isFirst />}
      <SecretValue value={value} onChange={setValue} />
      {present && present.usedBy.length > 0 && (
        <Text size="sm">{configsOf(present.usedBy)} a new version immediately, without approval.</Text>
      )}
    </SecretDialog>
  );
}
