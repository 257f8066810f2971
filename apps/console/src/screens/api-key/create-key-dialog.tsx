import { TextInput } from '@mantine/core';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../ui/use-change';
import { CurrentEnvironment } from '../../shell/current-environment';
import { ApiKeyReveal } from '../../ui/api-key-reveal';
import { FormDialog } from '../../ui/form-dialog';

export function CreateKeyDialog({ projectId, onClose }: { projectId: string; onClose: () => void }) {
  const [name, setName] = useState('');
  const [patterns, setPatterns] = useState('');
  const create = useChange(
    (_input: undefined, header) => {
      const body = { name: name.trim(), ...(patterns && { configs: patterns.split(/[\s,]+/).filter(Boolean) }) };
      return dataOf(api.POST('/v1/projects/{projectId}/api-keys', { params: { path: { projectId }, header }, body }));
    },
    { invalidates: [['project', projectId]], showsErrorsInline: true },
  );
  return (
    <FormDialog
      title={create.data ? 'Your new API key' : 'Create API key'}
      size="lg"
      submitLabel={patterns ? 'Create key' : 'Create key for all configs'}
      mutation={create}
      onSubmit={() => create.mutate(undefined)}
      onClose={onClose}
      result={create.data && <ApiKeyReveal apiKey={create.data.apiKey} onDone={onClose} />}
    >
      <span className="audience">
        <CurrentEnvironment projectId={projectId} />
      </span>
      <TextInput
        label="Name"
        description="Usually the service that uses the key, in lowercase."
        required
        withAsterisk={false}
        data-autofocus
        value={name}
        onChange={(event) => setName(event.currentTarget.value)}
      />
      <TextInput
        label="Configs"
        description="Config keys, or prefixes followed by *, such as “orders, orders-*”. You cannot change this list later."
        placeholder="All configs"
        value={patterns}
        onChange={(event) => setPatterns(event.currentTarget.value)}
      />
    </FormDialog>
  );
}
