import { Button, Group, Stack, Text, Title } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { lazy, type ReactNode, Suspense, useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { useAction } from '../../api/actions';
import { importConfigs } from '../../api/import';
import { connectionsQuery } from '../../api/overview';
import { configsQuery, projectQuery } from '../../api/queries';
import { ConnectSnippets } from '../../ui/connect-snippets';
import { CopyableText } from '../../ui/copyable-text';
import { ErrorAlert } from '../../ui/error-alert';
import { Icon } from '../../ui/icons';
import { ButtonLink, InlineLink } from '../../ui/links';
import { UserText } from '../../ui/user-text';
import { ConnectionStatus } from '../api-key/connection-status';
import { NewProjectForm } from '../projects/new-project-form';
import './setup-checklist.css';

const ImportConfigsDialog = lazy(async () => ({
  default: (await import('../import/import-configs-dialog')).ImportConfigsDialog,
}));

/** Every Spring service reads the key `application`, so the sample works with all snippets. */
function sampleFile(projectName: string): string {
  const schema = `${projectName}.application`;
  const properties = { greeting: { type: 'string' }, newCheckout: { type: 'boolean' } };
  return JSON.stringify({
    format: 1,
    schemas: { [schema]: { type: 'object', properties } },
    configs: { application: { schema, content: { greeting: 'Hello', newCheckout: false } } },
  });
}

/** Leads from an empty installation to a connected service. The project is in the URL, so progress survives a reload. */
export function SetupChecklist({ projectId = '' }: { projectId: string | undefined }) {
  const navigate = useNavigate();
  const [created, setCreated] = useState<ApiSchemas['CreatedProjectDto']>();
  const [isImporting, importDialog] = useDisclosure();
  const { data: project, error: projectError } = useQuery({ ...projectQuery(projectId), enabled: projectId !== '' });
  const enabled = project !== undefined;
  const configs = useInfiniteQuery({ ...configsQuery(projectId), enabled });
  const { data: connections } = useQuery({ ...connectionsQuery(projectId, project?.parentId), enabled });
  const addSample = useAction({
    mutationFn: (projectName: string) => importConfigs(projectId, sampleFile(projectName)),
    onSuccess: () => configs.refetch(),
  });
  const [firstConfig, secondConfig] = configs.data ?? [];
  const configError = addSample.error ?? configs.error;
  const hasConnected = Boolean(connections?.apiKeyUsedAt ?? connections?.apiKeyUsedOn);
  const apiKey = created?.id === projectId ? created.apiKey : undefined;
  return (
    <ol className="setup">
      <Step title="Create a project" isDone={enabled}>
        {projectError && <ErrorAlert error={projectError} />}
        {project && (
          <Text size="sm">
            <UserText>{project.name}</UserText>
          </Text>
        )}
        {projectId === '' && (
          <NewProjectForm
            onCreated={(result) => {
              setCreated(result);
              void navigate({ to: '/', search: { setup: result.id }, replace: true });
            }}
          />
        )}
      </Step>
      <Step title="Add a config" isDone={firstConfig !== undefined}>
        {firstConfig ? (
          <Text size="sm">
            <UserText isCode>{firstConfig.key}</UserText>
            {secondConfig && ' and others'}
          </Text>
        ) : (
          project && (
            <Group gap="xs">
              <Button autoFocus loading={addSample.isPending} onClick={() => addSample.mutate(project.name)}>
                Add a sample config
              </Button>
              <Button variant="default" onClick={importDialog.open}>
                Import your files
              </Button>
            </Group>
          )
        )}
        {configError && <ErrorAlert error={configError} />}
        <Suspense>{isImporting && <ImportConfigsDialog projectId={projectId} onClose={importDialog.close} />}</Suspense>
      </Step>
      <Step title="Connect your service" isDone={hasConnected}>
        {project && (
          <>
            {apiKey === undefined ? (
              <Text size="sm">
                The API key is shown only once. If you have not copied it,{' '}
                <InlineLink to="/projects/$projectId/api-key" params={{ projectId }}>
                  rotate the key
                </InlineLink>
                .
              </Text>
            ) : (
              <>
                <Text size="sm">Services read configs with this API key. Copy it now: it will not be shown again.</Text>
                <CopyableText label="API key" text={apiKey} />
              </>
            )}
            <ConnectSnippets apiKey={apiKey} />
            <ConnectionStatus projectId={projectId} />
            <Group>
              <ButtonLink
                to="/projects/$projectId/configs"
                params={{ projectId }}
                variant={hasConnected ? 'filled' : 'default'}
              >
                Open project
              </ButtonLink>
            </Group>
          </>
        )}
      </Step>
    </ol>
  );
}

const Step = ({ title, isDone, children }: { title: string; isDone: boolean; children: ReactNode }) => (
  <li data-done={isDone || undefined}>
    <span className="setup-marker" aria-hidden>
      {isDone && <Icon name="check" size={14} />}
    </span>
    <Stack gap="xs" miw={0}>
      <Title order={2}>
        {title}
        {isDone && <span className="sr-only"> (done)</span>}
      </Title>
      {children}
    </Stack>
  </li>
);
