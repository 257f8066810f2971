import { Textarea, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { lazy, Suspense, useState } from 'react';
import { useAction } from '../../api/actions';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { copyableProjectsQuery, setDelegation } from '../../api/delegation';
import { messageOf } from '../../api/problem';
import { retryWrite } from '../../api/retry-write';
import { currentUserQuery } from '../../api/queries';
import { ErrorAlert } from '../../ui/error-alert';
import { DialogForm } from '../../ui/form';
import { notifyWarning } from '../../ui/notices';
import { EditorsCreateConfigs } from '../delegation/editors-create-configs';

// The first screen of an empty installation has this form, but nothing to copy.
const SourceChoice = lazy(async () => ({ default: (await import('./source-choice')).SourceChoice }));

type CreatedProject = ApiSchemas['CreatedProjectDto'];

async function createProject(body: ApiSchemas['CreateProjectDto'], editorsCreateConfigs: boolean) {
  const project = await retryWrite((header) => dataOf(api.POST('/v1/projects', { params: { header }, body })));
  // The API key is shown only once, so a later failure must not hide it.
  if (editorsCreateConfigs)
    await setDelegation(project.id, { editorsCreateConfigs }).catch((error: unknown) =>
      notifyWarning(`Editors cannot create configs yet. Allow it under Settings › Delegation. ${messageOf(error)}`),
    );
  return project;
}

/** System administrators can start from nothing. Other users can only copy a project that allows it. */
export function NewProjectForm({ onCreated }: { onCreated: (project: CreatedProject) => void }) {
  const [name, setName] = useInputState('');
  const [description, setDescription] = useInputState('');
  const [editorsCreateConfigs, setEditorsCreateConfigs] = useInputState(true);
  const [chosenSourceId, setChosenSourceId] = useState<string | null>(null);
  const { data: currentUser } = useQuery(currentUserQuery());
  const { data: sources = [], error: sourcesError } = useQuery(copyableProjectsQuery());
  const mustCopy = currentUser?.isAdmin === false;
  const like = chosenSourceId ?? (mustCopy && sources.length === 1 ? sources[0]?.id : undefined);
  const create = useAction({
    mutationFn: () =>
      createProject(
        { name, ...(description && { description }), ...(like && { like }) },
        !like && editorsCreateConfigs,
      ),
    onSuccess: (project) => onCreated(project),
  });
  return (
    <DialogForm
      submitLabel="Create project"
      canSubmit={!mustCopy || like !== undefined}
      mutation={create}
      onSubmit={() => create.mutate()}
    >
      <TextInput
        label="Name"
        description="Usually the name of a service or product, e.g. shop"
        required
        data-autofocus
        value={name}
        onChange={setName}
      />
      <Textarea label="Description" description="Optional" autosize value={description} onChange={setDescription} />
      {sourcesError && <ErrorAlert title="Could not load the projects that you can copy" error={sourcesError} />}
      {sources.length > 0 && (
        <Suspense>
          <SourceChoice sources={sources} isRequired={mustCopy} value={like ?? null} onChange={setChosenSourceId} />
        </Suspense>
      )}
      {!like && !mustCopy && <EditorsCreateConfigs checked={editorsCreateConfigs} onChange={setEditorsCreateConfigs} />}
    </DialogForm>
  );
}
