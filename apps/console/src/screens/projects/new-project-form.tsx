import { Textarea, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useMutation } from '@tanstack/react-query';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { retryWrite } from '../../api/retry-write';
import { queryClient } from '../../api/queries';
import { DialogForm } from '../../ui/form';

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
