import { Group, Stack, Textarea, TextInput } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { projectQuery, queryClient } from '../../api/queries';
import { ifUnchanged } from '../../api/retry-write';
import { useChange } from '../../ui/use-change';
import type { Project } from '../../ui/project-family';
import { ChangeButton } from '../../ui/change-button';
import { ErrorAlert } from '../../ui/error-alert';
import { Form } from '../../ui/form';
import { ChangedElsewhere } from '../../ui/changed-elsewhere';
import { usePinnedFields, useSubmitIfCurrent } from '../../ui/use-pinned';
import { FactList } from '../../shell/settings-review';

type Edits = ApiSchemas['UpdateProjectDto'];

export const ProjectFacts = ({ project: { name, description } }: { readonly project: Project }) => (
  <FactList facts={{ Name: name, Description: description ?? 'None' }} />
);

/** Edits the name and description of a project or an environment. */
export function ProjectForm({ project: listedProject, onSaved }: { project: Project; onSaved?: () => void }) {
  const query = projectQuery(listedProject.id);
  const { data: project = listedProject } = useQuery(query);
  const form = usePinnedFields<Edits>({ name: project.name, description: project.description });
  const save = useChange(
    (body: Edits, header) =>
      dataOf(
        api.PATCH('/v1/projects/{projectId}', {
          params: { path: { projectId: project.id }, header: ifUnchanged(header, project) },
          body,
        }),
      ),
    {
      successMessage: ({ name }) => `Saved ${name}.`,
      onDone: (saved) => {
        queryClient.setQueryData(query.queryKey, saved);
        form.reset();
        onSaved?.();
      },
      showsErrorsInline: true,
    },
  );
  const { submit, isChecking } = useSubmitIfCurrent(form, { queryKey: query.queryKey, exact: true }, () =>
    save.mutate(form.edits),
  );
  const { name, description } = form.values;
  return (
    <Form onSubmit={submit}>
      <Stack maw="36rem">
        <TextInput
          label="Name"
          description="After a rename, update the scripts and clients that use the name. The ID and API key stay the same."
          required
          data-autofocus
          value={name}
          onChange={({ currentTarget }) => form.edit({ name: currentTarget.value })}
        />
        <Textarea
          label="Description"
          rows={3}
          value={description ?? ''}
          onChange={({ currentTarget }) => form.edit({ description: currentTarget.value || null })}
        />
        <ChangedElsewhere pin={form}>
          <ProjectFacts project={project} />
        </ChangedElsewhere>
        {save.error && <ErrorAlert error={save.error} />}
        <Group>
          <ChangeButton
            type="submit"
            loading={isChecking || save.isPending}
            disabled={!form.isEdited || form.isOutdated}
          >
            Save
          </ChangeButton>
        </Group>
      </Stack>
    </Form>
  );
}
