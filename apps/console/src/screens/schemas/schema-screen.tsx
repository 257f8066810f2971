import { Button, Group, Skeleton, Stack, TextInput, Title } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery, useInfiniteQuery } from '@tanstack/react-query';
import { useNavigate, useParams, useSearch } from '@tanstack/react-router';
import { useCallback, useEffect, useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { hasCode } from '../../api/problem';
import { queryClient, schemaQuery, schemaVersionQuery, schemaVersionsQuery } from '../../api/queries';
import { useSubject } from '../../api/subject';
import { useChange } from '../../ui/use-change';
import { useAllDrafts } from '../../editing/document/drafts';
import { type EditSession, toBaseVersion } from '../../editing/document/edit-session';
import { schemaBundleQuery } from '../../editing/schema/schema-bundle';
import { OrphanedDraft } from '../../editing/document/orphaned-draft';
import { RestoredDraft } from '../../editing/document/restored-draft';
import { useEditSession } from '../../editing/document/use-edit-session';
import { JsonText } from '../../json/json-text';
import { compact, pretty } from '../../json/json-tree';
import type { SchemaSearch } from '../../editing/schema-table/schema-search';
import { SchemaEditor } from '../../editing/schema-table/schema-editor';
import { ChangeButton } from '../../ui/change-button';
import { Empty } from '../../ui/empty';
import { TextLink, BackLink } from '../../ui/links';
import { Screen } from '../../ui/screen';
import { ErrorAlert } from '../../ui/error-alert';
import { useSteadyHeight } from '../../ui/steady-height';
import { useDeferredAction } from '../../ui/use-deferred-action';
import { RelativeTime } from '../../ui/relative-time';
import '../config/config.css';
import { NewerVersion } from '../config/newer-version';
import { ChangeOwner } from './change-owner';
import { DeleteSchema } from './delete-schema';
import { SchemaImpact, noImpact } from './schema-impact';
import { OwnerName } from './owner-name';
import { useSchemaPermissions } from './owners';
import { type SchemaDraft, useSchemaDraft } from './use-schema-draft';
import { PagedView } from '../../ui/load-more';
import { notifyError } from '../../ui/notices';
import { Table, RowButton, TimeCell } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { updateSchema } from '../../api/schemas';

export function SchemaScreen() {
  const { schemaId } = useParams({ from: '/schemas/$schemaId' });
  // The router reuses this component across schemas. The React key resets its state.
  return <SchemaLoader key={schemaId} schemaId={schemaId} />;
}

function SchemaLoader({ schemaId }: { schemaId: string }) {
  const { data, error, refetch } = useQuery(schemaQuery(schemaId));
  const { editSession, ...session } = useEditSession({ kind: 'schema', schemaId }, data, (version) =>
    queryClient.fetchQuery(schemaVersionQuery(schemaId, version)),
  );
  const orphanedDraft = <SchemaDraft schemaId={schemaId} onDiscard={session.discardDraft} />;
  if (data && editSession) return <Editor current={data} editSession={editSession} />;
  if (hasCode(error, 'schema-not-found'))
    return (
      <Empty isPage icon="schemas" title="Schema not found">
        <TextLink to="/schemas">All schemas</TextLink>
        {orphanedDraft}
      </Empty>
    );
  if (!data && error) return <ErrorAlert error={error} onRetry={() => void refetch()} />;
  if (!session.error) return <Skeleton h={320} />;
  return (
    <>
      <ErrorAlert error={session.error} onRetry={session.retry} />
      {orphanedDraft}
    </>
  );
}

/** Reads the stored draft, because the schema can be deleted while it is being edited. */
function SchemaDraft({ schemaId, onDiscard }: { readonly schemaId: string; readonly onDiscard: () => void }) {
  const draft = useAllDrafts().find((each) => each.kind === 'schema' && each.schemaId === schemaId);
  return draft && <OrphanedDraft draft={draft} onDiscard={onDiscard} />;
}

interface EditorProps {
  readonly current: ApiSchemas['SchemaDto'];
  readonly editSession: EditSession;
}

function Editor({ current, editSession }: EditorProps) {
  const { id: schemaId, name, version, updatedAt, projectId: owner } = current;
  const schemaPermissions = useSchemaPermissions();
  const { data: bundle } = useQuery(schemaBundleQuery(schemaId));
  const search = useSearch({ from: '/schemas/$schemaId' });
  const navigate = useNavigate();
  const selectTab = useCallback(
    (next: SchemaSearch): void => void navigate({ to: '/schemas/$schemaId', params: { schemaId }, search: next }),
    [navigate, schemaId],
  );
  const draft = useSchemaDraft(editSession);
  const { text, parsed } = draft;
  const base = useSubject(editSession.base);
  // Forms show fields in schema order, so reordering counts as a change.
  const matchesBase = text === base.text || (parsed.root !== undefined && compact(text) === compact(base.text));
  const isOutdated = version > base.version;
  useEffect(() => {
    if (isOutdated && matchesBase) editSession.fastForward(toBaseVersion(current));
  }, [isOutdated, matchesBase, current, editSession]);
  const canPublish = schemaPermissions.canEdit(owner);
  // Stay editable while the user's permissions load, so that no keystrokes are lost.
  const isReadOnly = schemaPermissions.isLoaded && !canPublish;
  return (
    <Screen
      title={name}
      isUserText
      back={<BackLink to="/schemas" label="Schemas" />}
      subtitle={
        <>
          Version {version}, <RelativeTime time={updatedAt} /> · JSON Schema {current.draft} · editable by{' '}
          <OwnerName owner={owner} />
        </>
      }
      actions={
        canPublish && (
          <>
            <ChangeOwner
              schema={current}
              onDone={(saved) => base.version === version && editSession.markPublished(toBaseVersion(saved))}
            />
            <DeleteSchema schema={current} />
          </>
        )
      }
    >
      <RestoredDraft editSession={editSession} />
      {isOutdated && !matchesBase && (
        <NewerVersion
          configKey={undefined}
          current={current}
          editSession={editSession}
          state={{ base, root: parsed.root }}
        >
          By another user
        </NewerVersion>
      )}
      <SchemaEditor
        {...search}
        document={editSession.document}
        label={`Schema ${name}`}
        diagnostics={draft.diagnostics}
        isReadOnly={isReadOnly}
        referencedSchemas={bundle?.referencedSchemas}
        onTabChange={selectTab}
      />
      {isReadOnly && (
        <p>
          You can view and use this schema. It can be edited by <OwnerName owner={owner} />.
        </p>
      )}
      {canPublish && (
        <PublishSchema current={current} editSession={editSession} draft={draft} matchesBase={matchesBase} />
      )}
      <SchemaVersions
        schemaId={schemaId}
        current={version}
        onRestore={canPublish ? (earlier) => editSession.document.replace(earlier) : undefined}
      />
    </Screen>
  );
}

interface PublishSchemaProps extends EditorProps {
  readonly draft: SchemaDraft;
  readonly matchesBase: boolean;
}

function PublishSchema({ current: { id: schemaId, version }, editSession, draft, matchesBase }: PublishSchemaProps) {
  const { text, parsed, inputError } = draft;
  /** The version that the edit is based on, so that publishing cannot overwrite a newer one. */
  const base = useSubject(editSession.base);
  const [note, setNote] = useInputState('');
  const [impact, setImpact] = useState(noImpact);
  const isChanged = parsed.root !== undefined && !matchesBase;
  const save = useChange(
    (_input: undefined, header) =>
      updateSchema(
        schemaId,
        { content: new JsonText(text), expectedVersion: base.version, ...(note && { note }) },
        header,
      ),
    {
      successMessage: (saved) => `Published version ${saved.version} of the schema.`,
      onDone: (saved) => {
        editSession.markPublished(toBaseVersion(saved));
        setNote('');
      },
      showsErrorsInline: true,
    },
  );
  // Clear the last error when the base version changes, because the error no longer applies.
  // oxlint-disable-next-line react/exhaustive-deps -- Depending on `save` would clear each error as soon as it appears.
  useEffect(() => save.reset(), [base]);
  const disabledReason =
    inputError ??
    [
      matchesBase && 'No changes',
      version > base.version && 'Merge the newer version first',
      impact.isBreaking && 'Fix these configs or loosen the schema first',
    ].find((reason) => reason !== false);
  const { trigger, isWaiting } = useDeferredAction(impact.isValidated, () => {
    if (disabledReason === undefined) save.mutate(undefined);
  });
  const { contentRef, buttonRowProps } = useSteadyHeight();
  return (
    <Stack>
      {isChanged && (
        <div ref={contentRef}>
          <SchemaImpact schemaId={schemaId} text={text} onChecked={setImpact} />
        </div>
      )}
      {save.error && <ErrorAlert error={save.error} />}
      <Group align="flex-end" {...buttonRowProps}>
        <TextInput
          label="Reason"
          placeholder="Optional"
          className="grow"
          maxLength={500}
          value={note}
          onChange={setNote}
        />
        {!matchesBase && (
          <Button variant="subtle" color="gray" onClick={() => editSession.discard()}>
            Discard
          </Button>
        )}
        <ChangeButton
          onClick={trigger}
          loading={save.isPending || isWaiting}
          disabledReason={disabledReason}
          isValidated={impact.isValidated}
        >
          Publish
        </ChangeButton>
      </Group>
    </Stack>
  );
}

interface SchemaVersionsProps {
  readonly schemaId: string;
  readonly current: number;
  /** Loads a version's text into the editor. Undefined for read-only users. */
  readonly onRestore: ((text: string) => void) | undefined;
}

/** Lists all versions with their notes, and offers to restore each. */
function SchemaVersions({ schemaId, current, onRestore }: SchemaVersionsProps) {
  const list = useInfiniteQuery(schemaVersionsQuery(schemaId));
  const restore = async (version: number): Promise<void> => {
    const { content } = await queryClient.fetchQuery(schemaVersionQuery(schemaId, version));
    onRestore?.(pretty(content.text));
  };
  return (
    <Stack gap="xs">
      <Title order={2}>Versions</Title>
      <PagedView query={list} height={80}>
        {(items) => (
          <Table columns={['Version', 'Reason', 'When']} hasActions>
            {items.map(({ version, note, createdAt }) => (
              <tr key={version}>
                <td className="col-narrow" data-label="Version">
                  {version}
                </td>
                <td className="col-wide">{note && <UserText>{note}</UserText>}</td>
                <TimeCell time={createdAt} />
                <td className="col-narrow">
                  {onRestore && version !== current && (
                    <RowButton
                      label="Restore"
                      onClick={() => void restore(version).catch(notifyError)}
                      target={`version ${version}`}
                    />
                  )}
                </td>
              </tr>
            ))}
          </Table>
        )}
      </PagedView>
    </Stack>
  );
}
