import { Button, Group, Modal, Radio, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { changesBetween } from '../../json/json-changes';
import type { Conflict, Merge } from '../../json/json-merge';
import { parseJson } from '../../json/json-tree';
import { sayingSecrets } from '../../json/secret-references';
import { ChangeList, placeWithEntries, shortenSides } from '../../ui/change-list';
import { Written } from '../../ui/written-text';

interface MergeDialogProps {
  readonly outcome: Merge;
  /** The version that the other user published. */
  readonly version: number;
  readonly onClose: () => void;
  readonly onDecided: (takesMine: ReadonlySet<string>) => void;
}

/** Longer values are too hard to compare by eye. */
const longest = 300;

interface SideProps extends Pick<Conflict, 'base'> {
  /** Undefined if the value was removed. */
  readonly value: string | undefined;
  /** The value on the other side. */
  readonly other?: string | undefined;
}

/** Shows a short value in full, or the changes within a long one. */
function Side({ base, value, other }: SideProps) {
  if (value === undefined) return 'removed';
  const text = sayingSecrets(value);
  const [before, after] = [base, value].map((json) => (json === undefined ? undefined : parseJson(json).root));
  const isStructure = /^[[{]/.test(value);
  if (text.length > longest && isStructure && before && after)
    return <ChangeList changes={changesBetween(before, after)} />;
  return <Written isCode>{shortenSides(text, other && sayingSecrets(other), longest)[0]}</Written>;
}

const isShort = (json: string): boolean => sayingSecrets(json).length <= longest;

/** Asks the user to resolve the values that both sides changed. */
export function MergeDialog({ outcome: { own, conflicts }, version, onClose, onDecided }: MergeDialogProps) {
  const [choices, setChoices] = useState<Readonly<Record<string, string>>>({});
  const decide = (): void => {
    onDecided(new Set(conflicts.map(({ pointer }) => pointer).filter((pointer) => choices[pointer] === 'mine')));
    onClose();
  };
  const isDecided = conflicts.every(({ pointer }) => choices[pointer] !== undefined);
  const choose = ({ pointer }: Conflict, choice: string): void => setChoices({ ...choices, [pointer]: choice });
  return (
    <Modal opened onClose={onClose} size="lg" title="Resolve conflicts">
      <Stack>
        <Text size="sm">
          Choose which value to keep. {own.length > 0 && 'Your other changes are kept. '}You can review the diff before
          you publish.
        </Text>
        {conflicts.map((conflict) => (
          <Radio.Group
            key={conflict.pointer}
            label={<Written>{placeWithEntries(conflict)}</Written>}
            description={
              conflict.base === undefined
                ? 'Was not set'
                : isShort(conflict.base) && (
                    <>
                      Was <Side base={undefined} value={conflict.base} />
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
                    Yours: <Side base={conflict.base} value={conflict.mine} other={conflict.theirs} />
                  </>
                }
              />
              <Radio
                value="theirs"
                label={
                  <>
                    Version {version}: <Side base={conflict.base} value={conflict.theirs} other={conflict.mine} />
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
          <Button onClick={decide} disabled={!isDecided}>
            Merge
          </Button>
        </Group>
      </Stack>
    </Modal>
  );
}
