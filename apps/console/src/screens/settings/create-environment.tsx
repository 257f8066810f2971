import { TextInput } from '@mantine/core';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../api/use-change';
import { ApiKeyReveal } from '../../ui/api-key-reveal';
import { FormDialog } from '../../ui/form-dialog';

export function CreateEnvironment({ parentId, onClose }: { parentId: string; onClose: () => void }) {
  const [name, setName] = useState('');
  const create = useChange(
    (_input: undefined, header) =>
      dataOf(
        api.POST('/v1/projects/{projectId}/environments', {
          params: { path: { projectId: parentId }, header },
          body: { name },
        }),
      ),
    { invalidates: [['project', parentId, 'environments'], ['me']], showsErrorsInline: true },
  );
  return (
    <FormDialog
      title={create.data ? `API key for ${create.data.environment ?? name}` : 'Create environment'}
      size="lg"
      submitLabel="Create environment"
      mutation={create}
      onSubmit={() => create.mutate(undefined)}
      onClose={onClose}
      result={create.data && <ApiKeyReveal apiKey={create.data.apiKey} onDone={onClose} />}
    >
      <TextInput
        label="Name"
        description="For example, staging or production. It starts empty, with the same members as the project."
        required
        withAsterisk={false}
        data-autofocus
        value={name}
        onChange={(event) => setName(event.currentTarget.value)}
      />
    </FormDialog>
  );
}
