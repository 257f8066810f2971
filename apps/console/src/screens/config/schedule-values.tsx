import { jsonText, parseStored, tokensOf, truncate, valueAt } from '@config-guardian/values';
import { Button, Checkbox, Modal, Stack, TextInput } from '@mantine/core';
import { useInputState, useDisclosure } from '@mantine/hooks';
import { useMemo, useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { repeatPatch, schedulablePaths } from '../../api/json-patches';
import { PublishActions } from '../../editing/publishing/publish-actions';
import { truncateTitle } from '../../editing/publishing/request-notices';
import { formatPointer } from '../../json/pointer-labels';
import { NoteInput } from '../../ui/note-input';
import { UserText } from '../../ui/user-text';

type Config = ApiSchemas['ConfigDto'];

/** Schedules values that the config has now. A draft cannot express that, because it equals the published version. */
export function ScheduleValues({ current }: { current: Config }) {
  const [isOpen, dialog] = useDisclosure();
  return (
    <>
      <Button variant="subtle" color="gray" onClick={dialog.open}>
        Set again later…
      </Button>
      {isOpen && <ScheduleValuesDialog current={current} onClose={dialog.close} />}
    </>
  );
}

const maxListed = 12;
const maxValueLength = 60;

function ScheduleValuesDialog({ current, onClose }: { current: Config; onClose: () => void }) {
  // Captured once, so that exactly what the user saw is scheduled.
  const [{ projectId, key, content }] = useState(current);
  const [selected, setSelected] = useState<readonly string[]>([]);
  const [filter, setFilter] = useInputState('');
  const [note, setNote] = useState('');
  const document = useMemo(() => parseStored(content.text), [content]);
  const paths = useMemo(() => [...schedulablePaths(document)], [document]);
  const matches = paths.filter((path) => path.toLowerCase().includes(filter.trim().toLowerCase()));
  const listed = new Set([...matches.slice(0, maxListed), ...selected]);
  const describe = (path: string): string =>
    `${formatPointer(path)}: ${truncate(jsonText(valueAt(document, tokensOf(path) ?? []) ?? null), maxValueLength)}`;
  return (
    <Modal opened onClose={onClose} size="lg" title={`Set values of ${key} again later`}>
      <Stack>
        <p>
          The selected values are set to what they are now, even if another change replaces them before then. Values in
          lists cannot be scheduled this way.
        </p>
        {paths.length > maxListed && (
          <TextInput
            label="Find a field"
            description={`Showing the first ${maxListed} matches`}
            value={filter}
            onChange={setFilter}
          />
        )}
        <Stack gap="xs">
          {[...listed].map((path) => (
            <Checkbox
              key={path}
              label={<UserText isCode>{describe(path)}</UserText>}
              checked={selected.includes(path)}
              onChange={({ currentTarget: { checked } }) =>
                setSelected(checked ? [...selected, path] : selected.filter((other) => other !== path))
              }
            />
          ))}
        </Stack>
        <NoteInput value={note} onChange={setNote} />
        <PublishActions
          projectId={projectId}
          label="Schedule"
          scheduling="publishAt"
          canRollOut
          disabledReason={selected.length === 0 ? 'Select at least one value' : undefined}
          buildRequest={() => ({
            title: truncateTitle(`${key}: ${selected.map(formatPointer).join(', ')}`),
            note: note || null,
            items: [{ projectId, key, operation: 'patch', patch: [...repeatPatch(selected, content.text)] }],
          })}
          onRequested={onClose}
          onBack={onClose}
        />
      </Stack>
    </Modal>
  );
}
