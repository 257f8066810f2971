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
  /** The version that somebody else has published. */
  readonly version: number;
  readonly onClose: () => void;
  readonly onDecided: (takesMine: ReadonlySet<string>) => void;
}

/** Nobody finds a difference in more than this. */
const longest = 300;

interface SideProps extends Pick<Conflict, 'base'> {
  /** Undefined if it was removed. */
  readonly value: string | undefined;
  /** The value that it is compared with. */
  readonly other?: string | undefined;
}

/** A short value, or what has changed in a long one. */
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

/** Asks only about values that both users have changed. */
export function MergeDialog({ outcome: { own, conflicts }, version, onClose, onDecided }: MergeDialogProps) {
  const [choices, setChoices] = useState<Readonly<Record<string, string>>>({});
  const decide = (): void => {
    onDecided(new Set(conflicts.map(({ pointer }) => pointer).filter((pointer) => choices[pointer] === 'mine')));
    onClose();
  };
  const isDecided = conflicts.every(({ pointer }) => choices[pointer] !== undefined);
  const choose = ({ pointer }: Conflict, choice: string): void => setChoices({ ...choices, [pointer]: choice });
  return (
    <Modal opened onClose={onClose} size="lg" title="Changed in both">
      <Stack>
        <Text size="sm">
          Choose what shall stay. {own.length > 0 && 'Your other changes are kept as they are. '}You see the difference
          again before you publish.
        </Text>
        {conflicts.map((conflict) => (
          <Radio.Group
            key={conflict.pointer}
            label={<Written>{placeWithEntries(conflict)}</Written>}
            description={
              conflict.base === undefined
                ? 'It was not there'
                : isShort(conflict.base) && (
                    <>
                      It was <Side base={undefined} value={conflict.base} />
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
