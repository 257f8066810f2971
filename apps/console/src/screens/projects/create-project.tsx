import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { Dialog } from '../../ui/dialog';
import { ApiKeyReveal } from '../../ui/api-key-reveal';
import { CreatedCopy, isCopy } from './created-copy';
import { NewProjectForm } from './new-project-form';

export function CreateProject({ onClose }: { onClose: () => void }) {
  const [created, setCreated] = useState<ApiSchemas['CreatedProjectDto']>();
  const navigate = useNavigate();
  const close = (): void => {
    onClose();
    if (created) void navigate({ to: '/projects/$projectId/configs', params: { projectId: created.id } });
  };
  return (
    <Dialog
      size="lg"
      onClose={close}
      title={created ? `API ${isCopy(created) ? 'keys' : 'key'} for the new project` : 'Create project'}
      showsCredential={Boolean(created)}
    >
      {!created ? (
        <NewProjectForm onCreated={setCreated} />
      ) : isCopy(created) ? (
        <CreatedCopy created={created} onDone={close} />
      ) : (
        <ApiKeyReveal apiKey={created.apiKey} onDone={close} />
      )}
    </Dialog>
  );
}
