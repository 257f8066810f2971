import { Stack, type StackProps, Text, TextInput } from '@mantine/core';
import { useNavigate, useParams } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import { api, dataOf } from '../../api/client';
import { useAction } from '../../api/actions';
import { retryWrite } from '../../api/retry-write';
import { useDryRun } from '../../api/dry-run';
import { useSubject } from '../../api/subject';
import { EditSession } from '../../editing/document/edit-session';
import type { EditedDocument } from '../../editing/document/edited-document';
import { JsonEditor } from '../../editing/document/json-editor';
import { RestoredDraft } from '../../editing/document/restored-draft';
import { suggestKey } from '../import/file-formats';
import { ImportButton, importInto } from '../import/import-button';
import { InferredTypes } from '../import/inferred-types';
import { pastedName } from '../import/pasted-text';
import type { ImportedFile } from '../import/read-file';
import { JsonText } from '../../json/json-text';
import { OfferSecrets } from '../../editing/secret-inputs/offer-secrets';
import { truncateTitle } from '../../editing/publishing/request-notices';
import { PublishActions } from '../../editing/publishing/publish-actions';
import type { WriteIntent } from '../../editing/publishing/use-publish-form';
import { SecretsProvider } from '../../editing/secret-inputs/secrets-provider';
import { BackLink } from '../../ui/links';
import { reportPublished } from '../../editing/publishing/pending-restarts';
import { notifyError } from '../../ui/notices';
import { Screen } from '../../ui/screen';
import { useSteadyHeight } from '../../ui/steady-height';
import { UserText } from '../../ui/user-text';
import { useBaseProjectId, useSchemaPermissions } from '../schemas/owners';
import { InferSchema } from './infer-schema';
import { InitialContent, type Validity } from './initial-content';
import { SchemaGenerator } from './schema-generator';
import { SchemaChoice } from './schema-choice';
import { SaveSchema } from './save-schema';

const noDiagnostics = [] as const;

const hasInvalidCharacter = (key: string): boolean => /[^\w.-]/.test(key);

export function NewConfigScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/new-config' });
  // The router reuses this component across projects. The React key resets its state.
  return <NewConfigForm key={projectId} projectId={projectId} />;
}

function NewConfigForm({ projectId }: { readonly projectId: string }) {
  const form = useNewConfig(projectId);
  const { key, schemaId, setSchemaId, editSession, importedFile } = form;
  const baseProjectId = useBaseProjectId(projectId);
  const canGenerateSchema = useSchemaPermissions().canEdit(baseProjectId);
  const [isGeneratingSchema, setIsGeneratingSchema] = useState(false);
  const onSchemaSaved = (id: string): void => {
    setSchemaId(id);
    setIsGeneratingSchema(false);
  };
  const { contentRef, buttonRowProps } = useSteadyHeight();
  const { root } = editSession.document.view.get().parsed;
  if (isGeneratingSchema && root)
    return (
      <SchemaGenerator
        projectId={projectId}
        configKey={key}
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
      back={<BackLink to="/projects/$projectId/configs" params={{ projectId }} label="Configs" />}
    >
      <Stack maw="46rem">
        <RestoredDraft editSession={editSession} />
        <KeyInput value={key} onChange={(next) => editSession.setFields({ key: next })} />
        <SchemaChoice projectId={projectId} value={schemaId || null} onChange={setSchemaId} />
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
        {!schemaId && !importedFile && editSession.changes()?.length !== 0 && (
          <JsonEditor document={editSession.document} label="Content as JSON" diagnostics={noDiagnostics} />
        )}
        {schemaId && importedFile && (
          <InferredTypes
            file={importedFile}
            config={{ key, schemaId }}
            onChanged={() => form.importFile(importedFile)}
          />
        )}
        {schemaId && (
          <div ref={contentRef}>
            <SecretsProvider projectId={projectId}>
              <InitialContent
                key={schemaId}
                schemaId={schemaId}
                configKey={key}
                editSession={editSession}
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

const withoutEditor: Validity = { disabledReason: 'The schema has not loaded yet', isValidated: true };

/** The key, the schema and the content are one draft. The content stays when the schema changes. */
function useNewConfig(projectId: string) {
  const [editSession] = useState(
    () => new EditSession({ kind: 'new-config', projectId }, { version: 0, content: new JsonText('{}') }),
  );
  useEffect(() => editSession.autosave(), [editSession]);
  const { key = '', schemaId = '' } = useSubject(editSession.fields);
  const [validity, setValidity] = useState(withoutEditor);
  const setSchemaId = (id: string | null): void => {
    if (id !== schemaId) setValidity(withoutEditor);
    editSession.setFields({ schemaId: id ?? '' });
  };
  const { importedFile, isImporting, setImported } = useImportedFile(editSession.document, schemaId);
  const discard = (): void => {
    editSession.discard();
    setImported(undefined);
  };
  const importFile = (file: ImportedFile): void => {
    setImported({ file });
    if (!key && file.name !== pastedName) editSession.setFields({ key: suggestKey(file.name) });
  };
  return {
    projectId,
    key,
    schemaId,
    setSchemaId,
    editSession,
    validity,
    setValidity,
    importedFile,
    isImporting,
    importFile,
    discard,
  };
}

interface FileImport {
  readonly file: ImportedFile;
  /** The schema that the file was last read for, and the resulting text. */
  readonly result?: { readonly schemaId: string; readonly text: string };
}

/** A schema decides the types of the file's values, so the file is read again for each one, until the user edits it. */
function useImportedFile(document: EditedDocument, schemaId: string) {
  const [imported, setImported] = useState<FileImport>();
  const { file, result } = imported ?? {};
  const isImporting = file !== undefined && schemaId !== '' && result?.schemaId !== schemaId;
  useEffect(() => {
    if (!isImporting) return undefined;
    if (result && result.text !== document.text) return setImported(undefined);
    let isActive = true;
    importInto(document, file, schemaId).then(
      () => isActive && setImported({ file, result: { schemaId, text: document.text } }),
      (error: unknown) => {
        notifyError(error);
        if (isActive) setImported(undefined);
      },
    );
    return () => void (isActive = false);
  }, [isImporting, file, result, document, schemaId]);
  return { importedFile: file, isImporting, setImported };
}

const KeyInput = ({ value, onChange }: { readonly value: string; readonly onChange: (key: string) => void }) => (
  <TextInput
    className="key-input"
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
  const { projectId, key, schemaId, editSession, validity, discard } = form;
  const { document } = editSession;
  const navigate = useNavigate();
  const buildConfig = () => ({ key, schemaId, content: new JsonText(document.text) });
  const create = useAction({
    mutationFn: (intent: WriteIntent) => {
      const body = { ...buildConfig(), ...intent };
      return retryWrite((header, query) =>
        dataOf(api.POST('/v1/projects/{projectId}/configs', { params: { path: { projectId }, header, query }, body })),
      );
    },
    onSuccess: (created) => {
      editSession.markCreated();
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
      <OfferSecrets contentOf={() => ({ text: document.text, replace: (text) => document.reset(text) })} />
      <Stack {...buttonRowProps}>
        <PublishActions
          dryRun={dryRun}
          projectId={projectId}
          label="Create config"
          onPublish={(intent) => create.mutate(intent, { onSuccess })}
          mutation={create}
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
          onBack={key || schemaId || editSession.changes()?.length !== 0 ? discard : undefined}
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
