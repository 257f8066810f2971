import { Button, Group, Paper, Stack, TextInput, Title } from '@mantine/core';
import { useNavigate } from '@tanstack/react-router';
import { useCallback, useState } from 'react';
import type { WantedItem, WholeRequest } from '../../api/requests';
import { editRequest, spreadRequest } from '../../api/requests';
import { useChange } from '../../api/use-change';
import { JsonText } from '../../json/json-text';
import { ChosenTimes, mistakeIn, toRequest } from '../../publishing/chosen-times';
import { ChangeButton } from '../../ui/change-button';
import { toField } from '../../ui/local-time';
import { NoteInput } from '../../ui/note-input';
import { Screen } from '../../ui/screen';
import { Trouble } from '../../ui/trouble';
import { useDecision } from '../../ui/use-decision';
import { Written } from '../../ui/written-text';
import type { EditedItem } from './edit-item';
import { EditItem } from './edit-item';
import { RequestPlace } from './request-place';

type Item = WholeRequest['items'][number];
const nameOf = ({ projectId, key }: Pick<Item, 'projectId' | 'key'>): string => `${projectId} ${key}`;

/** With more configs than this, each editor opens on demand. */
const mostOpen = 3;

/** The change request's item for one config, including the author's edits. */
function wantedItem(item: Item, edited: EditedItem | undefined): WantedItem {
  const { projectId, key, operation, currentVersion, schema, previousSchema } = item;
  const place = { projectId, key };
  if (operation === 'delete') return { ...place, operation, expectedVersion: currentVersion };
  const content = edited ? new JsonText(edited.editing.document.text) : item.content;
  const version = edited?.editing.base.get().version ?? item.expectedVersion;
  const expectedVersion = version > 0 ? { expectedVersion: version } : {};
  const schemaId = schema?.id && schema.id !== previousSchema?.id ? { schemaId: schema.id } : {};
  return {
    ...place,
    operation: operation === 'create' ? 'create' : 'update',
    content,
    ...expectedVersion,
    ...schemaId,
  };
}

/** Edits a change request's content, schedule and title. Saving resets its approvals. */
export function EditRequest({ request }: { request: WholeRequest }) {
  const { id, items, approvalsNeeded } = request;
  const navigate = useNavigate();
  const [title, setTitle] = useState(request.title);
  const [note, setNote] = useState(request.note ?? '');
  const [times, setTimes] = useState({ publishAt: toField(request.publishAt), until: toField(request.until) });
  const [edited, setEdited] = useState<ReadonlyMap<string, EditedItem>>(new Map());
  const onEdited = useCallback(
    (item: Item, next: EditedItem) => setEdited((before) => new Map(before).set(nameOf(item), next)),
    [],
  );
  const [opened, setOpened] = useState<ReadonlySet<string>>(new Set());
  const isOpen = (item: Item): boolean =>
    items.length <= mostOpen || item.expectedVersion !== item.currentVersion || opened.has(nameOf(item));
  const close = (): void => void navigate({ to: '.', search: {} });
  const save = useChange(
    (_input: undefined, header) => {
      const wanted = items.map((item) => wantedItem(item, edited.get(nameOf(item))));
      return editRequest(id, { title, note: note || null, items: wanted, ...toRequest(times, request) }, header);
    },
    {
      changes: [],
      isQuiet: true,
      done: () => (approvalsNeeded > 0 ? 'Saved. The change request needs to be approved again.' : 'Saved.'),
      onDone: (saved) => {
        for (const { editing } of edited.values()) editing.discard();
        spreadRequest(saved);
        close();
      },
    },
  );
  const all = [...edited.values()];
  const wrong = all.find(({ hindrance }) => hindrance !== undefined)?.hindrance;
  const hindrance = title.trim() === '' ? 'Enter a title' : (mistakeIn(times, request) ?? wrong);
  const isChecked = all.every((each) => each.isChecked);
  const { decide, isWaiting } = useDecision(isChecked, () => void (hindrance === undefined && save.mutate(undefined)));
  return (
    <Screen title={`Edit ${request.title}`} isWritten>
      <TextInput
        label="Title"
        maxLength={200}
        value={title}
        onChange={(event) => setTitle(event.currentTarget.value)}
      />
      <NoteInput value={note} onChange={setNote} />
      <ChosenTimes times={times} saved={request} onChange={setTimes} needsApproval={approvalsNeeded > 0} />
      {items.map((item) => (
        <Paper key={nameOf(item)} withBorder p="md">
          <Stack>
            <Group gap="xs">
              <Title order={2}>
                <Written isCode>{item.key}</Written>
              </Title>
              <RequestPlace projectId={item.projectId} />
            </Group>
            {item.operation === 'delete' ? (
              'This config will be deleted.'
            ) : isOpen(item) ? (
              <EditItem requestId={id} item={item} onEdited={onEdited} />
            ) : (
              <Button
                variant="default"
                me="auto"
                aria-label={`Edit ${item.key}`}
                onClick={() => setOpened(new Set(opened).add(nameOf(item)))}
              >
                Edit
              </Button>
            )}
          </Stack>
        </Paper>
      ))}
      <div className="below">
        {save.error && <Trouble error={save.error} />}
        <div className="edit-bar">
          <Button variant="default" onClick={close}>
            Back
          </Button>
          <span className="rest" />
          <ChangeButton
            onClick={decide}
            loading={save.isPending || isWaiting}
            hindrance={hindrance}
            isChecked={isChecked}
          >
            Save
          </ChangeButton>
        </div>
      </div>
    </Screen>
  );
}
