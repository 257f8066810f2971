import { Textarea, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useMutation } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { retryWrite } from '../../api/retry-write';
import { queryClient } from '../../api/queries';
import { ApiKeyReveal } from '../../ui/api-key-reveal';
import { DialogForm, CredentialDialog } from '../../ui/form-dialog';

export function CreateProject({ onClose }: { onClose: () => void }) {
  const [created, setCreated] = useState<ApiSchemas['CreatedProjectDto']>();
  const navigate = useNavigate();
  const close = (): void => {
    onClose();
    if (created) void navigate({ to: '/projects/$projectId/configs', params: { projectId: created.id } });
  };
  return (
    <CredentialDialog
      opened
      onClose={close}
      title={created ? 'API key for the new project' : 'Create project'}

      isRevealed={Boolean(created)}
    >
      {created ? <ApiKeyReveal apiKey={created.apiKey} onDone={close} /> : <NewProjectForm onCreated={setCreated} />}
    </CredentialDialog>
  );
}

export function NewProjectForm({ onCreated }: { onCreated: (project: ApiSchemas['CreatedProjectDto']) => void }) {
  const [name, setName] = useInputState('');
  const [description, setDescription] = useInputState('');
  const create = useMutation({
    mutationFn: () =>
      retryWrite((header) =>
        dataOf(api.POST('/v1/projects', { params: { header }, body: { name, ...(description && { description }) } })),
      ),
    onSuccess: (project) => {
      void queryClient.invalidateQueries({ queryKey: ['projects'] });
      void queryClient.invalidateQueries({ queryKey: ['me'] });
      onCreated(project);
    },
  });
  return (
    <DialogForm submitLabel="Create project" mutation={create} onSubmit={() => create.mutate()}>
      <TextInput
        label="Name"
        description="Usually a product or team name, e.g. shop"
        required
        data-autofocus
        value={name}
        onChange={setName}
      />
      <Textarea label="Description" description="Optional" autosize value={description} onChange={setDescription} />
    </DialogForm>
  );
}
