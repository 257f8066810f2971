import { Skeleton, Tabs } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import type { Shapes } from '../../api/client';
import { config, queries, revision } from '../../api/queries';
import type { WholeRequest } from '../../api/requests';
import { useSubject } from '../../api/subject';
import type { ConfigEditing, Published } from '../../document/config-editing';
import { JsonEditor } from '../../document/json-editor';
import { schemaBundle } from '../../document/schema-bundle';
import { useOpening } from '../../document/use-opening';
import { ConfigForm } from '../../form/config-form';
import '../../form/form.css';
import { pretty } from '../../json/json-tree';
import { SecretsHere } from '../../secrets/secrets-here';
import { Person } from '../../ui/people';
import { Trouble } from '../../ui/trouble';
import { NewerVersion } from '../config/newer-version';
import { useEditing } from '../config/use-editing';

type Item = WholeRequest['items'][number];

export interface EditedItem {
  readonly editing: ConfigEditing;
  /** Why it cannot be saved. */
  readonly hindrance: string | undefined;
  readonly isChecked: boolean;
}

interface EditItemProps {
  readonly requestId: string;
  readonly item: Item;
  readonly onEdited: (item: Item, edited: EditedItem) => void;
}

/** Edits the content that a change request proposes for one config, using the regular config editor. */
export function EditItem({ requestId, item, onEdited }: EditItemProps) {
  const { projectId, key, expectedVersion, operation, content } = item;
  const isNew = operation === 'create';
  const read = (version: number) => queries.fetchQuery(revision(projectId, key, version));
  const before = useQuery({ ...revision(projectId, key, expectedVersion), enabled: !isNew });
  const now = useQuery({ ...config(projectId, key), enabled: !isNew });
  const first: Published | undefined = isNew ? { version: expectedVersion, content } : before.data;
  const place = { projectId: `request ${requestId}`, key: `${projectId} ${key}` };
  const { editing, error } = useOpening(place, first, read, pretty(content.text));
  const failed = before.error ?? now.error ?? error;
  const current = isNew ? { projectId, key, version: expectedVersion, content } : now.data;
  if (failed && (!editing || !current)) return <Trouble error={failed} />;
  if (!editing || !current) return <Skeleton h={160} />;
  return <Editor item={item} current={current} editing={editing} onEdited={onEdited} />;
}

interface EditorProps extends Pick<EditItemProps, 'item' | 'onEdited'> {
  readonly current: Pick<Shapes['ConfigDto'], 'projectId' | 'key' | 'version' | 'content'> &
    Partial<Pick<Shapes['ConfigDto'], 'updatedBy' | 'updatedByName'>>;
  readonly editing: ConfigEditing;
}

function Editor({ item, current, editing, onEdited }: EditorProps) {
  const { key, schema } = item;
  const { data: bundle, isPending } = useQuery({ ...schemaBundle(schema?.id ?? ''), enabled: schema !== null });
  const state = useEditing(current, editing, schema?.id ?? undefined);
  const isUnfinished = useSubject(editing.document.unfinished).size > 0;
  const { isOutdated, isChecked, errors } = state;
  const hindrance = isUnfinished
    ? 'Some fields have incomplete input'
    : isOutdated
      ? 'Merge the newer version first'
      : errors.length > 0
        ? 'Fix the errors first'
        : undefined;
  useEffect(() => onEdited(item, { editing, hindrance, isChecked }), [editing, hindrance, isChecked]);
  return (
    <>
      {isOutdated && (
        <NewerVersion current={current} editing={editing} state={state}>
          By <Person id={current.updatedBy ?? null} name={current.updatedByName ?? null} />
        </NewerVersion>
      )}
      <Tabs defaultValue="form" keepMounted={false}>
        <Tabs.List mb="md">
          <Tabs.Tab value="form">Form</Tabs.Tab>
          <Tabs.Tab value="json">JSON</Tabs.Tab>
        </Tabs.List>
        <Tabs.Panel value="form">
          {!state.root
            ? `Invalid JSON: ${errors[0]?.message}.`
            : (schema === null || !isPending) && (
                <SecretsHere projectId={item.projectId}>
                  <ConfigForm
                    document={editing.document}
                    root={state.root}
                    schema={bundle}
                    errors={state.places}
                    isReadOnly={false}
                  />
                </SecretsHere>
              )}
        </Tabs.Panel>
        <Tabs.Panel value="json">
          <JsonEditor document={editing.document} label={`${key} as JSON`} mistakes={errors} schema={bundle} />
        </Tabs.Panel>
      </Tabs>
    </>
  );
}
