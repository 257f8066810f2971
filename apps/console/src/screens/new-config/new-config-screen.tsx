import { formatOfFileName } from '@config-guardian/values';
import { Stack, Text, TextInput } from '@mantine/core';
import { useNavigate, useParams } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import type { StackProps } from '@mantine/core';
import { api, dataOf } from '../../api/client';
import { useAction } from '../../api/actions';
import { retryWrite } from '../../api/retry-write';
import { queryClient } from '../../api/queries';
import { useDryRun } from '../../api/dry-run';
import type { EditSession } from '../../editing/document/edit-session';
import { toBaseVersion } from '../../editing/document/edit-session';
import { deleteDraft, saveDraft, useDraftText } from '../../editing/document/drafts';
import { ImportButton, importInto } from '../import/import-button';
import type { ImportedFile } from '../import/read-file';
import { JsonText } from '../../json/json-text';
import { OfferSecrets } from '../../editing/secret-inputs/offer-secrets';
import { truncateTitle } from '../../editing/publishing/request-notices';
import { PublishActions } from '../../editing/publishing/publish-actions';
import type { WriteIntent } from '../../editing/publishing/use-publish-form';
import { SecretsProvider } from '../../editing/secret-inputs/secrets-provider';
import { TextLink } from '../../ui/links';
import { reportPublished } from '../../editing/publishing/pending-restarts';
import { notifyError } from '../../ui/notices';
import { Screen } from '../../ui/screen';
import { useSteadyHeight } from '../../ui/steady-height';
import { UserText } from '../../ui/user-text';
import { useBaseProjectId, useSchemaPermissions } from '../schemas/owners';
import { InferSchema } from './infer-schema';
import type { Validity } from './initial-content';
import { InitialContent } from './initial-content';
import { SchemaGenerator } from './schema-generator';
import { SchemaChoice } from './schema-choice';
import { SaveSchema } from './save-schema';

/** A text keeps its ending, which selects the highlighting. Other files are named without it, as in a folder. */
const suggestKey = (fileName: string): string =>
  ((formatOfFileName(fileName) ?? 'text') === 'text' ? fileName : fileName.replace(/\.[^.]*$/, ''))
    .replace(/[^\w.-]+/g, '-')
    .replace(/^[._-]+/, '');

const hasInvalidCharacter = (key: string): boolean => /[^\w.-]/.test(key);

export function NewConfigScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/new-config' });
  const form = useNewConfig(projectId);
  const { key, setKey, schemaId, setSchemaId, editSession, setEditSession, importedFile, draftKeyOf } = form;
  const baseProjectId = useBaseProjectId(projectId);
  const canGenerateSchema = useSchemaPermissions().canEdit(baseProjectId);
  const [isGeneratingSchema, setIsGeneratingSchema] = useState(false);
  const onSchemaSaved = (id: string): void => {
    form.switchToSchema(id);
    setIsGeneratingSchema(false);
  };
  const { contentRef, buttonRowProps } = useSteadyHeight();
  const { root } = editSession?.document.view.get().parsed ?? {};
  if (isGeneratingSchema && root)
    return (
      <SchemaGenerator
        projectId={projectId}
        configKey={key}
        draftKey={draftKeyOf('rules')}
        values={root}
        subtitle="Review the generated schema and save it. Other configs can use it too."
      >
        {(generated) => (
          <SaveSchema generated={generated} onSaved={onSchemaSaved} onBack={() => setIsGeneratingSchema(false)} />
        )}
      </SchemaGenerator>
    );
  return (
    <Screen
      title="Create config"
      actions={<ImportButton onImport={form.importFile} />}
      back={
        <TextLink to="/projects/$projectId/configs" params={{ projectId }} inherit>
          Configs
        </TextLink>
      }
    >
      <Stack maw="46rem">
        <KeyInput value={key} onChange={setKey} />
        <SchemaChoice
          projectId={projectId}
          value={schemaId || null}
          onChange={(selectedSchemaId) => {
            // The content was written for the previous schema.
            setEditSession(undefined);
            setSchemaId(selectedSchemaId ?? '');
          }}
        />
        {!schemaId && importedFile && (
          <>
            <Text size="sm" role="status">
              <UserText isCode>{importedFile.name}</UserText> was read. Select a schema to see its content.
            </Text>
            {canGenerateSchema && (
              <InferSchema file={importedFile} configKey={key} baseProjectId={baseProjectId} onCreated={setSchemaId} />
            )}
          </>
        )}
        {!schemaId && !importedFile && canGenerateSchema && (
          <Text size="sm" c="dimmed">
            Without a schema, you can enter the values first and generate a schema from them.
          </Text>
        )}
        {schemaId && (
          <div ref={contentRef}>
            <SecretsProvider projectId={projectId}>
              <InitialContent
                key={schemaId}
                schemaId={schemaId}
                configKey={key}
                draftKey={draftKeyOf(`content by ${schemaId}`)}
                onEditSessionCreated={setEditSession}
                onValidated={form.setValidity}
                onGenerateSchema={canGenerateSchema ? () => setIsGeneratingSchema(true) : undefined}
              />
            </SecretsProvider>
          </div>
        )}
        <CreateActions form={form} {...buttonRowProps} />
      </Stack>
    </Screen>
  );
}

type NewConfig = ReturnType<typeof useNewConfig>;

/** The key, schema and content, which are saved as drafts until the config is created. */
function useNewConfig(projectId: string) {
  const draftKeyOf = (field: string) => ({ projectId: `new config in ${projectId}`, key: field });
  const [key, setKey] = useDraftText(draftKeyOf('key'));
  const [schemaId, setSchemaId] = useDraftText(draftKeyOf('schema'));
  const [editSession, setEditSession] = useState<EditSession>();
  const [validity, setValidity] = useState<Validity>({ disabledReason: undefined, isValidated: false });
  const { importedFile, isImporting, setImported } = useImportedFile(editSession, schemaId);
  const discard = (): void => {
    editSession?.discard();
    setEditSession(undefined);
    setImported(undefined);
    setKey('');
    setSchemaId('');
  };
  /** Carries the draft content over to the newly generated schema. */
  const switchToSchema = (newSchemaId: string): void => {
    saveDraft({ ...draftKeyOf(`content by ${newSchemaId}`), baseVersion: 0, text: editSession?.document.text ?? '' });
    deleteDraft(draftKeyOf(`content by ${schemaId}`));
    setEditSession(undefined);
    setImported(undefined);
    setSchemaId(newSchemaId);
  };
  const importFile = (file: ImportedFile): void => {
    setImported({ file });
    if (!key) setKey(suggestKey(file.name));
  };
  return {
    projectId,
    draftKeyOf,
    key,
    setKey,
    schemaId,
    setSchemaId,
    editSession,
    setEditSession,
    validity,
    setValidity,
    importedFile,
    isImporting,
    importFile,
    discard,
    switchToSchema,
  };
}

/** The file fills the editor of each schema that the user selects, once. */
function useImportedFile(editSession: EditSession | undefined, schemaId: string) {
  const [imported, setImported] = useState<{ readonly file: ImportedFile; readonly appliedTo?: string }>();
  const pendingFile = imported?.appliedTo === schemaId ? undefined : imported?.file;
  useEffect(() => {
    if (!pendingFile || !editSession) return undefined;
    let isActive = true;
    importInto(editSession.document, pendingFile, schemaId).then(
      () => isActive && setImported({ file: pendingFile, appliedTo: schemaId }),
      (error: unknown) => {
        notifyError(error);
        if (isActive) setImported(undefined);
      },
    );
    return () => void (isActive = false);
  }, [pendingFile, editSession, schemaId]);
  return { importedFile: imported?.file, isImporting: pendingFile !== undefined, setImported };
}

const KeyInput = ({ value, onChange }: { readonly value: string; readonly onChange: (key: string) => void }) => (
  <TextInput
    label="Key"
    description="The name that services use to read the config, e.g. checkout.limits. Letters, digits, dots, dashes and underscores only."
    required
    autoFocus
    maxLength={255}
    styles={{ input: { fontFamily: 'var(--mantine-font-family-monospace)' } }}
    error={hasInvalidCharacter(value) && 'Use only letters a to z, digits, dots, dashes and underscores'}
    value={value}
    onChange={(event) => onChange(event.currentTarget.value)}
  />
);

function findDisabledReason({ key, schemaId, isImporting, validity }: NewConfig): string | undefined {
  if (!key) return 'Enter a key';
  if (!schemaId) return 'Select a schema';
  return isImporting ? 'Importing the file' : validity.disabledReason;
}

function CreateActions({ form, ...buttonRowProps }: { readonly form: NewConfig } & StackProps) {
  const { projectId, key, schemaId, editSession, validity, draftKeyOf, discard } = form;
  const navigate = useNavigate();
  const buildConfig = () => ({ key, schemaId, content: new JsonText(editSession?.document.text ?? '') });
  const create = useAction({
    mutationFn: (intent: WriteIntent) => {
      const body = { ...buildConfig(), ...intent };
      return retryWrite((header, query) =>
        dataOf(api.POST('/v1/projects/{projectId}/configs', { params: { path: { projectId }, header, query }, body })),
      );
    },
    onSuccess: (created) => {
      editSession?.markPublished(toBaseVersion(created));
      deleteDraft(draftKeyOf('key'));
      deleteDraft(draftKeyOf('schema'));
      void queryClient.invalidateQueries({ queryKey: ['project', projectId, 'configs'] });
      reportPublished(`Version ${created.version} published.`, [created]);
    },
  });
  // This callback is passed to `mutate`, which skips it if this screen has unmounted. A late response therefore cannot
  // navigate the user away from another screen.
  const onSuccess = (created: { readonly key: string }): void =>
    void navigate({
      to: '/projects/$projectId/configs/$key',
      params: { projectId, key: created.key },
      replace: true,
    });
  const disabledReason = findDisabledReason(form);
  const isValidated = !key || !schemaId || validity.isValidated;
  const content = validity.text && !disabledReason && !hasInvalidCharacter(key) && new JsonText(validity.text);
  const dryRun = useDryRun(content ? [{ projectId, key, operation: 'create', schemaId, content }] : []);
  return (
    <>
      <OfferSecrets contentOf={() => editSession?.document} />
      <Stack {...buttonRowProps}>
        <PublishActions
          dryRun={dryRun}
          projectId={projectId}
          label="Create config"
          onPublish={(intent) => create.mutate(intent, { onSuccess })}
          isPublishing={create.isPending}
          error={create.error}
          disabled={disabledReason !== undefined}
          isValidated={isValidated}
          changes={[{ projectId, operation: 'create', ...(schemaId && { schemaId }) }]}
          buildRequest={() => ({
            title: truncateTitle(`Create ${key}`),
            items: [{ projectId, operation: 'create', ...buildConfig() }],
          })}
          onRequested={() => {
            discard();
            void navigate({ to: '/projects/$projectId/configs', params: { projectId } });
          }}
          onBack={key || schemaId ? discard : undefined}
          backLabel="Discard"
        />
      </Stack>
      {/* Below the buttons, so that they do not move when it disappears. */}
      {disabledReason && (
        <Text size="sm" c="dimmed" ta="end">
          {disabledReason}
        </Text>
      )}
    </>
  );
}
