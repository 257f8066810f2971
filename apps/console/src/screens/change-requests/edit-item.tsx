import { holdsPlainData } from '@config-guardian/values';
import { Skeleton, Tabs } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { hasCode } from '../../api/problem';
import { configQuery, revisionQuery } from '../../api/queries';
import { useSubject } from '../../api/subject';
import { EditSession } from '../../editing/document/edit-session';
import { describeIncomplete } from '../../editing/document/incomplete-input';
import { JsonEditor } from '../../editing/document/json-editor';
import { schemaBundleQuery } from '../../editing/schema/schema-bundle';
import { ConfigForm } from '../../editing/form/config-form';
import '../../editing/form/form.css';
import { pretty } from '../../json/json-tree';
import { PlainDataContext } from '../../ui/plain-data-context';
import { SecretsProvider } from '../../editing/secret-inputs/secrets-provider';
import { Person } from '../../ui/people';
import { ErrorAlert } from '../../ui/error-alert';
import { NewerVersion } from '../config/newer-version';
import { type DraftState, useDraftState } from '../config/use-draft-state';
import type { RequestedItem } from './change-groups';

export interface EditedItem {
  readonly editSession: EditSession;
  /** The reason why the edits cannot be saved, if any. */
  readonly disabledReason: string | undefined;
  readonly isValidated: boolean;
}

export interface EditItemProps {
  readonly item: RequestedItem;
  readonly onEdited: (item: RequestedItem, edited: EditedItem) => void;
}

/** Edits the content that a change request proposes for one config, using the regular config editor. */
export function EditItem({ item, onEdited }: EditItemProps) {
  const { projectId, key, expectedVersion, operation, content } = item;
  const isNew = operation === 'create';
  const baseQuery = useQuery({ ...revisionQuery(projectId, key, expectedVersion), enabled: !isNew });
  const currentQuery = useQuery({ ...configQuery(projectId, key), enabled: !isNew });
  const newConfig = { projectId, key, version: expectedVersion, content };
  const baseVersion = isNew ? newConfig : baseQuery.data;
  const current = isNew ? newConfig : currentQuery.data;
  const [editSession, setEditSession] = useState<EditSession>();
  if (!editSession && baseVersion) {
    const writtenPaths = item.patch?.filter(({ op }) => op !== 'test').map(({ path }) => path) ?? [];
    setEditSession(new EditSession(undefined, baseVersion, { text: pretty(content.text), writtenPaths }));
  }
  const loadError = baseQuery.error ?? currentQuery.error;
  if (!current && hasCode(currentQuery.error, 'config-not-found'))
    return 'This config has been deleted. Restore it, or withdraw the change request.';
  if (loadError && (!editSession || !current)) return <ErrorAlert error={loadError} />;
  if (!editSession || !current) return <Skeleton h={160} />;
  return (
    <PlainDataContext value={isNew ? item.isPlainData === true : holdsPlainData(current)}>
      <Editor item={item} current={current} editSession={editSession} onEdited={onEdited} />
    </PlainDataContext>
  );
}

interface EditorProps extends Pick<EditItemProps, 'item' | 'onEdited'> {
  readonly current: Pick<ApiSchemas['ConfigDto'], 'projectId' | 'key' | 'version' | 'content'> &
    Partial<Pick<ApiSchemas['ConfigDto'], 'updatedBy' | 'updatedByName'>>;
  readonly editSession: EditSession;
}

function Editor({ item, current, editSession, onEdited }: EditorProps) {
  const { key, schema } = item;
  const { data: bundle, isPending } = useQuery({ ...schemaBundleQuery(schema?.id ?? ''), enabled: schema !== null });
  const state = useDraftState(current, editSession, schema?.id ?? undefined);
  const incompleteReason = describeIncomplete(useSubject(editSession.document.incompleteFields));
  const { isOutdated, isValidated, errors } = state;
  const disabledReason = incompleteReason ?? disabledReasonOf(state);
  const isSchemaLoading = schema !== null && isPending;
  useEffect(
    () => onEdited(item, { editSession, disabledReason, isValidated }),
    // oxlint-disable-next-line react/exhaustive-deps -- Report only when the editing state changes.
    [editSession, disabledReason, isValidated],
  );
  return (
    <>
      {isOutdated && (
        <NewerVersion configKey={item.key} current={current} editSession={editSession} state={state}>
          By <Person id={current.updatedBy ?? null} name={current.updatedByName ?? null} />
        </NewerVersion>
      )}
      <Tabs defaultValue="form" keepMounted={false}>
        <Tabs.List mb="md">
          <Tabs.Tab value="form">Form</Tabs.Tab>
          <Tabs.Tab value="json">JSON</Tabs.Tab>
        </Tabs.List>
        <Tabs.Panel value="form">
          {!state.root && `Invalid JSON: ${errors[0]?.message}.`}
          {state.root && !isSchemaLoading && (
            <SecretsProvider projectId={item.projectId}>
              <ConfigForm
                configKey={key}
                document={editSession.document}
                root={state.root}
                schema={bundle}
                errors={state.fieldErrors}
                isReadOnly={false}
              />
            </SecretsProvider>
          )}
        </Tabs.Panel>
        <Tabs.Panel value="json">
          <JsonEditor document={editSession.document} label={`${key} as JSON`} diagnostics={errors} schema={bundle} />
        </Tabs.Panel>
      </Tabs>
    </>
  );
}

function disabledReasonOf(state: DraftState): string | undefined {
  if (state.isOutdated) return 'Merge the newer version first';
  return state.errors.length > 0 ? 'Fix the errors first' : undefined;
}
