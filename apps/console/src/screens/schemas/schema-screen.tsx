import { Button, Group, Skeleton, Stack, TextInput } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useNavigate, useParams, useSearch } from '@tanstack/react-router';
import { useCallback, useEffect, useState } from 'react';
import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { hasCode } from '../../api/problem';
import { queries, schema, schemaVersion } from '../../api/queries';
import { useSubject } from '../../api/subject';
import { useChange } from '../../api/use-change';
import type { ConfigEditing } from '../../document/config-editing';
import { baseOf } from '../../document/config-editing';
import { schemaBundle } from '../../document/schema-bundle';
import { StrandedDraft } from '../../document/stranded-draft';
import { useOpening } from '../../document/use-opening';
import { JsonText } from '../../json/json-text';
import { compact } from '../../json/json-tree';
import type { SchemaSearch } from '../../schema-table/schema-search';
import { SchemaEditor } from '../../schema-table/schema-editor';
import { ChangeButton } from '../../ui/change-button';
import { Empty } from '../../ui/empty';
import { TextLink } from '../../ui/links';
import { Screen } from '../../ui/screen';
import { Trouble } from '../../ui/trouble';
import { useSteadyHeight } from '../../ui/steady-height';
import { useDecision } from '../../ui/use-decision';
import { When } from '../../ui/when';
import '../config/config.css';
import { NewerVersion } from '../config/newer-version';
import { ChangeOwner } from './change-owner';
import { DeleteSchema } from './delete-schema';
import { Impact, noImpact } from './impact';
import { OwnerName } from './owner-name';
import { useSchemaRights } from './owners';
import { SchemaVersions } from './schema-versions';
import { useMistakes } from './use-mistakes';

export function SchemaScreen() {
  const { schemaId } = useParams({ from: '/schemas/$schemaId' });
  // The router reuses this component across schemas. The React key resets its state.
  return <OneSchema key={schemaId} schemaId={schemaId} />;
}

function OneSchema({ schemaId }: { schemaId: string }) {
  const { data, error, refetch } = useQuery(schema(schemaId));
  const { editing, draft, ...opening } = useOpening({ projectId: 'schemas', key: schemaId }, data, (version) =>
    queries.fetchQuery(schemaVersion(schemaId, version)),
  );
  const stranded = draft && <StrandedDraft draft={draft} onDiscard={opening.discardDraft} />;
  if (data && editing) return <Editor current={data} editing={editing} />;
  if (hasCode(error, 'schema-not-found'))
    return (
      <Empty icon="schemas" title="Schema not found">
        <TextLink to="/schemas">All schemas</TextLink>
        {stranded}
      </Empty>
    );
  if (!data && error) return <Trouble error={error} onRetry={() => void refetch()} />;
  if (!opening.error) return <Skeleton h={320} />;
  return (
    <>
      <Trouble error={opening.error} onRetry={opening.retry} />
      {stranded}
    </>
  );
}

interface EditorProps {
  readonly current: Shapes['SchemaDto'];
  readonly editing: ConfigEditing;
}

function Editor({ current, editing }: EditorProps) {
  const { id: schemaId, name, version, updatedAt, draft, projectId: owner } = current;
  const rights = useSchemaRights();
  const { data: bundle } = useQuery(schemaBundle(schemaId));
  const search = useSearch({ from: '/schemas/$schemaId' });
  const navigate = useNavigate();
  const show = useCallback(
    (next: SchemaSearch): void => void navigate({ to: '/schemas/$schemaId', params: { schemaId }, search: next }),
    [navigate, schemaId],
  );
  const [note, setNote] = useState('');
  const [impact, setImpact] = useState(noImpact);
  const { text, parsed } = useSubject(editing.document.view);
  /** The version that the edit is based on, so that publishing cannot overwrite a newer one. */
  const base = useSubject(editing.base);
  const mistakes = useMistakes(parsed);
  const isFinished = useSubject(editing.document.unfinished).size === 0;
  // Forms show fields in schema order, so reordering counts as a change.
  const isPublished = text === base.text || (parsed.root !== undefined && compact(text) === compact(base.text));
  const isChanged = parsed.root !== undefined && !isPublished;
  const isOutdated = version > base.version;
  useEffect(() => editing.follow(), [editing]);
  useEffect(() => {
    if (isOutdated && isPublished) editing.takeOver(baseOf(current));
  }, [isOutdated, isPublished, current, editing]);
  const save = useChange(
    (_input: undefined, header) =>
      dataOf(
        api.PUT('/v1/schemas/{schemaId}', {
          params: { path: { schemaId }, header },
          body: { content: new JsonText(text), expectedVersion: base.version, ...(note && { note }) },
        }),
      ),
    {
      changes: [['schema', schemaId], ['schemas']],
      done: (written) => `Published version ${written.version} of the schema.`,
      onDone: (written) => {
        editing.published(baseOf(written));
        setNote('');
      },
      isQuiet: true,
    },
  );
  const isConflict = hasCode(save.error, 'version-conflict');
  // Another user published first. Fetch their version, so that the page can offer a merge.
  useEffect(() => void (isConflict && queries.invalidateQueries(schema(schemaId))), [isConflict, schemaId]);
  // An error from a previous base version is stale.
  useEffect(() => save.reset(), [base]);
  const hindrance = [
    !isFinished && 'Some fields have incomplete input',
    isPublished && 'No changes',
    !parsed.root && 'Invalid JSON',
    isOutdated && 'Merge the newer version first',
    impact.isBreaking && 'Fix these configs or loosen the schema first',
  ].find((each) => each !== false);
  const { decide, isWaiting } = useDecision(impact.isChecked, () => {
    if (hindrance === undefined) save.mutate(undefined);
  });
  const { above, buttons } = useSteadyHeight();
  const mayPublish = rights.mayChange(owner);
  // Stay editable while the user's permissions load, so that no keystrokes are lost.
  const isReadOnly = rights.isKnown && !mayPublish;
  return (
    <Screen
      title={name}
      isWritten
      back={
        <TextLink to="/schemas" inherit>
          Schemas
        </TextLink>
      }
      about={
        <>
          Version {version}, <When time={updatedAt} /> · JSON Schema {draft} · editable by <OwnerName owner={owner} />
        </>
      }
      actions={
        mayPublish && (
          <>
            <ChangeOwner
              schema={current}
              onDone={(written) => base.version === version && editing.published(baseOf(written))}
            />
            <DeleteSchema schema={current} />
          </>
        )
      }
    >
      {isOutdated && !isPublished && (
        <NewerVersion current={current} editing={editing} state={{ base, root: parsed.root }}>
          By another user
        </NewerVersion>
      )}
      <SchemaEditor
        {...search}
        document={editing.document}
        label={`Schema ${name}`}
        mistakes={mistakes}
        isReadOnly={isReadOnly}
        others={bundle?.others}
        onTab={show}
      />
      {isReadOnly && (
        <p>
          You can view and use this schema. It can be edited by <OwnerName owner={owner} />.
        </p>
      )}
      {mayPublish && (
        <Stack>
          {isChanged && (
            <div ref={above}>
              <Impact schemaId={schemaId} text={text} onJudged={setImpact} />
            </div>
          )}
          {save.error && <Trouble error={save.error} />}
          <Group align="flex-end" {...buttons}>
            <TextInput
              label="Reason"
              placeholder="Optional"
              className="grow"
              maxLength={500}
              value={note}
              onChange={(event) => setNote(event.currentTarget.value)}
            />
            {!isPublished && (
              <Button variant="subtle" color="gray" onClick={() => editing.discard()}>
                Discard
              </Button>
            )}
            <ChangeButton
              onClick={decide}
              loading={save.isPending || isWaiting}
              hindrance={hindrance}
              isChecked={impact.isChecked}
            >
              Publish
            </ChangeButton>
          </Group>
        </Stack>
      )}
      <SchemaVersions
        schemaId={schemaId}
        current={version}
        onBringBack={mayPublish ? (earlier) => editing.document.replace(earlier) : undefined}
      />
    </Screen>
  );
}
