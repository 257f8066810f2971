import { Button, Group, Modal, Stack, Textarea, TextInput } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import type { FormEvent } from 'react';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { retryWrite } from '../../api/retry-write';
import { queryClient } from '../../api/queries';
import { ApiKeyReveal } from '../../ui/api-key-reveal';
import { ErrorAlert } from '../../ui/error-alert';

interface CreateProjectProps {
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

export function CreateProject({ isOpen, onClose }: CreateProjectProps) {
  const [created, setCreated] = useState<ApiSchemas['CreatedProjectDto']>();
  const navigate = useNavigate();
  const close = (): void => {
    setCreated(undefined);
    onClose();
    if (created) void navigate({ to: '/projects/$projectId/configs', params: { projectId: created.id } });
  };
  return (
    <Modal
      opened={isOpen}
      onClose={close}
      title={created ? 'API key for the new project' : 'Create project'}
      size="lg"
      // The key is shown only once, so neither an outside click nor Escape may close the dialog.
      closeOnClickOutside={!created}
      closeOnEscape={!created}
    >
      {created ? <ApiKeyReveal apiKey={created.apiKey} onDone={close} /> : <ProjectForm onCreated={setCreated} />}
    </Modal>
  );
}

function ProjectForm({ onCreated }: { onCreated: (project: ApiSchemas['CreatedProjectDto']) => void }) {
  const [name, setName] = useState('');
  const [description, setDescription] = useState('');
  const create = useMutation({
    mutationFn: () =>
      retryWrite((header) =>
        dataOf(api.POST('/v1/projects', { params: { header }, body: { name, ...(description && { description }) } })),
      ),
    onSuccess: (project) => {
      void queryClient.invalidateQueries({ queryKey: ['projects'] });
      onCreated(project);
    },
  });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    create.mutate();
  };
  return (
    <form onSubmit={submit}>
      <Stack>
        <TextInput
          label="Name"
          description="Usually a product or team name, e.g. shop"
          required
          withAsterisk={false}
          data-autofocus
          value={name}
          onChange={(event) => setName(event.currentTarget.value)}
        />
        <Textarea
          label="Description"
          description="Optional"
          autosize
          value={description}
          onChange={(event) => setDescription(event.currentTarget.value)}
        />
        {create.error && <ErrorAlert error={create.error} />}
        <Group justify="flex-end">
          <Button type="submit" loading={create.isPending}>
            Create project
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
