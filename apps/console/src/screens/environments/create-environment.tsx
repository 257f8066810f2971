import { Button, Group, Modal, Stack, TextInput } from '@mantine/core';
import type { FormEvent } from 'react';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../api/use-change';
import { ApiKeyReveal } from '../../ui/api-key-reveal';
import { ErrorAlert } from '../../ui/error-alert';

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
    { changes: [['project', parentId, 'environments'], ['me']], isQuiet: true },
  );
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    create.mutate(undefined);
  };
  return (
    <Modal
      opened
      onClose={onClose}
      size="lg"
      title={create.data ? `API key for ${create.data.environment ?? name}` : 'Create environment'}
      closeOnClickOutside={!create.data}
      closeOnEscape={!create.data}
    >
      {create.data ? (
        <ApiKeyReveal apiKey={create.data.apiKey} onDone={onClose} />
      ) : (
        <form onSubmit={submit}>
          <Stack>
            <TextInput
              label="Name"
              description="For example, staging or production. It starts empty, with the same members as the project."
              required
              withAsterisk={false}
              data-autofocus
              value={name}
              onChange={(event) => setName(event.currentTarget.value)}
            />
            {create.error && <ErrorAlert error={create.error} />}
            <Group justify="flex-end">
              <Button type="submit" loading={create.isPending}>
                Create environment
              </Button>
            </Group>
          </Stack>
        </form>
      )}
    </Modal>
  );
}
