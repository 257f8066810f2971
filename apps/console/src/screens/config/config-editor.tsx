import { Anchor, Tabs, Text, Button, Group } from '@mantine/core';
import { useDisclosure, useHotkeys } from '@mantine/hooks';
import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { lazy, memo, Suspense } from 'react';
import { formatCount } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/client';
import { projectPermissionsQuery } from '../../api/queries';
import { useSubject } from '../../api/subject';
import type { EditSession } from '../../editing/document/edit-session';
import { JsonEditor } from '../../editing/document/json-editor';
import { RestoredDraft } from '../../editing/document/restored-draft';
import { acceptsAnything, type SchemaBundle, schemaBundleQuery } from '../../editing/schema/schema-bundle';
import { createUndoKeyHandler } from '../../editing/document/undo-keys';
import { ConfigForm } from '../../editing/form/config-form';
import { goToFirstError } from '../../editing/form/errors/first-error';
import '../../editing/form/form.css';
import { ImportButton, importInto } from '../import/import-button';
import { templateIn } from '../../json/secret-references';
import { useProtection } from '../../editing/publishing/use-protection';
import { SecretsProvider } from '../../editing/secret-inputs/secrets-provider';
import { useAreInstancesLoaded } from '../../editing/publishing/connected-instances';
import { fullNameOf } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { InlineLink, BackLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { Screen } from '../../ui/screen';
import { useDeferredAction } from '../../ui/use-deferred-action';
import { UserText } from '../../ui/user-text';
import { useBaseProjectId, useSchemaPermissions } from '../schemas/owners';
import { AnnotatedForm } from './annotated-form';
import { ChangeSchema } from './change-schema';
import { ConfigRequests } from './config-requests';
import type { ConfigTab } from './config-search';
import './config.css';
import { DeleteConfig } from './delete-config';
import { EditBar } from './edit-bar';
import { NewerVersion } from './newer-version';
import { PromoteConfig } from './promote-config';
import { PublishedVersion } from './published-version';
import { ReviewDialog } from './review-dialog';
import { useDisabledReason } from './use-disabled-reason';
import { useDraftState } from './use-draft-state';

interface NoSchemaNoticeProps {
  readonly editSession: EditSession;
  /** Undefined if the user lacks permission. */
  readonly onGenerateSchema: (() => void) | undefined;
}

/** Shown above the form of a config whose schema accepts anything. */
function NoSchemaNotice({ editSession, onGenerateSchema }: NoSchemaNoticeProps) {
  const isInputComplete = useSubject(editSession.document.incompleteFields).size === 0;
  return (
    <Group gap="sm" mb="xs">
      <Text size="sm" c="dimmed" component="span">
        This config has no schema yet, so any value is accepted.
        {!onGenerateSchema && ' An administrator can generate one from these values.'}
      </Text>
      {onGenerateSchema && (
        <Button variant="light" size="compact-sm" onClick={onGenerateSchema} disabled={!isInputComplete}>
          Generate schema from values
        </Button>
      )}
    </Group>
  );
}

const History = lazy(() => import('./history-tab').then(({ HistoryTab }) => ({ default: HistoryTab })));
const UsedBy = lazy(() => import('./used-by-tab').then(({ UsedByTab }) => ({ default: UsedByTab })));
const Sharing = lazy(() => import('../sharing/sharing-tab').then(({ SharingTab }) => ({ default: SharingTab })));

interface ConfigEditorProps {
  readonly current: ApiSchemas['ConfigDto'];
  readonly editSession: EditSession;
  readonly onGenerateSchema: () => void;
}

export function ConfigEditor(props: ConfigEditorProps) {
  const { current, editSession } = props;
  const { projectId, key } = current;
  const { tab = 'form' } = useSearch({ from: '/projects/$projectId/configs/$key' });
  const navigate = useNavigate();
  const bundleQuery = useQuery(schemaBundleQuery(current.schemaId));
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const state = useDraftState(current, editSession);
  // Prefetch the instances, so that the publish dialog does not have to wait for them.
  useAreInstancesLoaded(projectId);
  const [isReviewing, reviewDialog] = useDisclosure();
  const isCopy = current.source !== undefined;
  const isReadOnly = isCopy || (access !== undefined && !access.permissions.includes('config.update'));
  const disabledReason = useDisabledReason(editSession, state);
  const goToError = (): void => {
    if (tab === 'form' && state.root) return goToFirstError();
    editSession.document.moveCursor(state.errors[0]?.from ?? 0);
    if (tab !== 'json') selectTab('json');
  };
  const { trigger, isWaiting } = useDeferredAction(state.isValidated || disabledReason === undefined, () => {
    if (disabledReason === undefined) reviewDialog.open();
    else if (state.errors.length > 0) goToError();
  });
  useHotkeys([['mod+S', trigger]], [], true);
  const selectTab = (next: string | null): void =>
    void navigate({
      to: '/projects/$projectId/configs/$key',
      params: { projectId, key },
      search: next === 'form' ? {} : { tab: next as ConfigTab },
    });
  const isEditorTab = tab === 'form' || tab === 'json';
  return (
    <Screen
      title={key}
      isUserText
      back={<BackLink to="/projects/$projectId/configs" params={{ projectId }} label="Configs" />}
      subtitle={<ConfigSummary current={current} />}
      actions={
        <>
          {!isReadOnly && isEditorTab && (
            <ImportButton
              config={current}
              wasTemplate={current.hasTemplates && state.root && templateIn(state.root) !== undefined}
              onImport={(file) => importInto(editSession.document, file, current.schemaId)}
            />
          )}
          {!isCopy && <ConfigActions current={current} editSession={editSession} />}
        </>
      }
    >
      <ConfigRequests current={current} />
      <RestoredDraft editSession={editSession} />
      {state.isOutdated && (
        <NewerVersion configKey={current.key} current={current} editSession={editSession} state={state}>
          By <Person id={current.updatedBy} name={current.updatedByName} />
        </NewerVersion>
      )}
      <Tabs value={tab} onChange={selectTab} keepMounted={false}>
        <Tabs.List mb="xs">
          <Tabs.Tab value="form">Form</Tabs.Tab>
          <Tabs.Tab value="json">JSON</Tabs.Tab>
          <Tabs.Tab value="history">History</Tabs.Tab>
          <Tabs.Tab value="used-by">Used by</Tabs.Tab>
          {!isCopy && <Tabs.Tab value="sharing">Sharing</Tabs.Tab>}
        </Tabs.List>
        <Tabs.Panel value="form" onKeyDown={isReadOnly ? undefined : createUndoKeyHandler(editSession.document)}>
          <FormTab {...props} schema={bundleQuery} state={state} isReadOnly={isReadOnly} onGoToError={goToError} />
        </Tabs.Panel>
        <Tabs.Panel value="json">
          <JsonEditor
            document={editSession.document}
            label={`${key} as JSON`}
            diagnostics={state.errors}
            schema={bundleQuery.data}
            isReadOnly={isReadOnly}
          />
        </Tabs.Panel>
        <Suspense>
          <Tabs.Panel value="history">
            <History config={current} editor={{ current, editSession }} />
          </Tabs.Panel>
          <Tabs.Panel value="used-by">
            <UsedBy current={current} />
          </Tabs.Panel>
          <Tabs.Panel value="sharing">
            <Sharing current={current} />
          </Tabs.Panel>
        </Suspense>
      </Tabs>
      <div className="below">
        <PublishedVersion current={current} editSession={editSession} />
        {isEditorTab && !isCopy && (
          <EditBar
            {...{ current, editSession, state, isReadOnly, disabledReason, isWaiting }}
            onReview={trigger}
            onGoToError={goToError}
          />
        )}
      </div>
      {isReviewing && <ReviewDialog current={current} editSession={editSession} onClose={reviewDialog.close} />}
    </Screen>
  );
}

interface FormTabProps extends ConfigEditorProps {
  readonly state: ReturnType<typeof useDraftState>;
  readonly schema: UseQueryResult<SchemaBundle>;
  readonly isReadOnly: boolean;
  readonly onGoToError: () => void;
}

function FormTab({ current, editSession, state, schema, isReadOnly, onGenerateSchema, onGoToError }: FormTabProps) {
  const { projectId, key } = current;
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const canCreateSchema = useSchemaPermissions().canEdit(useBaseProjectId(projectId));
  const canGenerateSchema = canCreateSchema && access?.permissions.includes('config.change-schema') === true;
  if (!state.root)
    return (
      <Text>
        Invalid JSON: {state.errors[0]?.message}.{' '}
        <Anchor component="button" type="button" onClick={onGoToError}>
          Go to error
        </Anchor>
      </Text>
    );
  if (schema.isPending) return null;
  return (
    <SecretsProvider projectId={projectId} owner={current.source && fullNameOf(current.source)}>
      {schema.data && acceptsAnything(schema.data) && !current.source && (
        <NoSchemaNotice editSession={editSession} onGenerateSchema={canGenerateSchema ? onGenerateSchema : undefined} />
      )}
      <AnnotatedForm current={current} publishedText={state.base.text}>
        <ConfigForm
          configKey={key}
          document={editSession.document}
          root={state.root}
          schema={schema.data}
          errors={state.fieldErrors}
          isReadOnly={isReadOnly}
        />
      </AnnotatedForm>
    </SecretsProvider>
  );
}

// The editor renders on every keystroke, and these parts do not depend on the draft.
const ConfigActions = memo(function ConfigActions(props: Omit<ConfigEditorProps, 'onGenerateSchema'>) {
  const { projectId, key } = props.current;
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  return (
    <>
      <PromoteConfig projectId={projectId} configKey={key} />
      {access?.permissions.includes('config.change-schema') && <ChangeSchema {...props} />}
      {access?.permissions.includes('config.delete') && <DeleteConfig {...props} />}
    </>
  );
});

const ConfigSummary = memo(function ConfigSummary({ current }: { current: ApiSchemas['ConfigDto'] }) {
  const { schemaId, schemaName, version, updatedAt, updatedBy, updatedByName } = current;
  const { approvals, safeguards } = useProtection(current.projectId);
  const approvalCount = formatCount(approvals, 'approval');
  const requirements = [approvals > 0 && approvalCount, safeguards?.stages && 'a rollout'].filter(Boolean);
  return (
    <>
      Version {version} by <Person id={updatedBy} name={updatedByName} />, <RelativeTime time={updatedAt} />
      {' · '}schema{' '}
      <InlineLink to="/schemas/$schemaId" params={{ schemaId }}>
        <UserText>{schemaName}</UserText>
      </InlineLink>{' '}
      {requirements.length > 0 && !current.source && (
        <span className="config-protection">
          <Icon name="protection" size={14} />
          Changes need {requirements.join(' and ')}
        </span>
      )}
    </>
  );
});
