import { Button, Group, Modal, Radio, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { changesBetween } from '../../json/json-changes';
import type { Conflict, Merge } from '../../json/json-merge';
import { parseJson } from '../../json/json-tree';
import { formatSecretReferences } from '../../json/secret-references';
import { ChangeList, formatChangePath, shortenSides } from '../../ui/change-list';
import { UserText } from '../../ui/user-text';

interface MergeDialogProps {
  readonly outcome: Merge;
  /** The version that the other user published. */
  readonly version: number;
  readonly onClose: () => void;
  readonly onResolved: (keepMine: ReadonlySet<string>) => void;
}

/** Longer values are too hard to compare by eye. */
const maxValueLength = 300;

interface ConflictValueProps extends Pick<Conflict, 'base'> {
  /** Undefined if the value was removed. */
  readonly value: string | undefined;
  /** The value on the other side. */
  readonly other?: string | undefined;
}

/** Shows a short value in full, or the changes within a long one. */
function ConflictValue({ base, value, other }: ConflictValueProps) {
  if (value === undefined) return 'removed';
  const text = formatSecretReferences(value);
  const [before, after] = [base, value].map((json) => (json === undefined ? undefined : parseJson(json).root));
  const isObjectOrArray = /^[[{]/.test(value);
  if (text.length > maxValueLength && isObjectOrArray && before && after)
    return <ChangeList changes={changesBetween(before, after)} />;
  return <UserText isCode>{shortenSides(text, other && formatSecretReferences(other), maxValueLength)[0]}</UserText>;
}

const isShort = (json: string): boolean => formatSecretReferences(json).length <= maxValueLength;

/** Asks the user to resolve each value that both their draft and the newer version changed. */
export function MergeDialog({
  outcome: { local: localChanges, conflicts },
  version,
  onClose,
  onResolved,
}: MergeDialogProps) {
  const [choices, setChoices] = useState<Readonly<Record<string, string>>>({});
  const resolve = (): void => {
    onResolved(new Set(conflicts.map(({ pointer }) => pointer).filter((pointer) => choices[pointer] === 'mine')));
    onClose();
  };
  const isResolved = conflicts.every(({ pointer }) => choices[pointer] !== undefined);
  const choose = ({ pointer }: Conflict, choice: string): void => setChoices({ ...choices, [pointer]: choice });
  return (
    <Modal opened onClose={onClose} size="lg" title="Resolve conflicts">
      <Stack>
        <Text size="sm">
          Choose which value to keep. {localChanges.length > 0 && 'Your other changes are kept. '}You can review the
          diff before you publish.
        </Text>
        {conflicts.map((conflict) => (
          <Radio.Group
            key={conflict.pointer}
            label={<UserText>{formatChangePath(conflict)}</UserText>}
            description={
              conflict.base === undefined
                ? 'Was not set'
                : isShort(conflict.base) && (
                    <>
                      Was <ConflictValue base={undefined} value={conflict.base} />
                    </>
                  )
            }
            value={choices[conflict.pointer] ?? null}
            onChange={(choice) => choose(conflict, choice)}
          >
            <Stack gap="xs" mt="xs">
              <Radio
                value="mine"
                label={
                  <>
                    Yours: <ConflictValue base={conflict.base} value={conflict.mine} other={conflict.theirs} />
                  </>
                }
              />
              <Radio
                value="theirs"
                label={
                  <>
                    Version {version}:{' '}
                    <ConflictValue base={conflict.base} value={conflict.theirs} other={conflict.mine} />
                  </>
                }
              />
            </Stack>
          </Radio.Group>
        ))}
        <Group justify="flex-end">
          <Button variant="default" onClick={onClose}>
            Not now
          </Button>
          <Button onClick={resolve} disabled={!isResolved}>
            Merge
          </Button>
        </Group>
      </Stack>
    </Modal>
  );
}
