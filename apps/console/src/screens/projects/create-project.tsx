import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { ApiKeyReveal } from '../../ui/api-key-reveal';
import { CredentialDialog } from '../../ui/form-dialog';
import { NewProjectForm } from './new-project-form';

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
