import { Group, Stack, Textarea, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { projectQuery, queryClient } from '../../api/queries';
import { useChange } from '../../ui/use-change';
import type { Project } from '../../ui/project-family';
import { ChangeButton } from '../../ui/change-button';
import { ErrorAlert } from '../../ui/error-alert';
import { Form } from '../../ui/form';

type Edits = ApiSchemas['UpdateProjectDto'];

/** Edits the name and description of a project or an environment. */
export function ProjectForm({ project, onSaved }: { project: Project; onSaved?: () => void }) {
  // Only edited fields are sent, so that another user's change to the other field stays.
  const [edits, setEdits] = useState<Edits>({});
  const save = useChange(
    (body: Edits, header) =>
      dataOf(api.PATCH('/v1/projects/{projectId}', { params: { path: { projectId: project.id }, header }, body })),
    {
      invalidates: [['project'], ['projects']],
      successMessage: ({ name }) => `Saved ${name}.`,
      onDone: (saved) => {
        queryClient.setQueryData(projectQuery(saved.id).queryKey, saved);
        setEdits({});
        onSaved?.();
      },
      showsErrorsInline: true,
    },
  );
  const { name, description } = { ...project, ...edits };
  return (
    <Form onSubmit={() => save.mutate(edits)}>
      <Stack maw="36rem">
        <TextInput
          label="Name"
          description="After a rename, update the scripts and clients that use the name. The ID and API key stay the same."
          required
          data-autofocus
          value={name}
          onChange={({ currentTarget }) => setEdits({ ...edits, name: currentTarget.value })}
        />
        <Textarea
          label="Description"
          rows={3}
          value={description ?? ''}
          onChange={({ currentTarget }) => setEdits({ ...edits, description: currentTarget.value || null })}
        />
        {save.error && <ErrorAlert error={save.error} />}
        <Group>
          <ChangeButton
            type="submit"
            loading={save.isPending}
            disabled={name === project.name && description === project.description}
          >
            Save
          </ChangeButton>
        </Group>
      </Stack>
    </Form>
  );
}
