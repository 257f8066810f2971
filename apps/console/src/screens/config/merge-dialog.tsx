import { Button, Radio, Stack, Text } from '@mantine/core';
import { fieldNameOf, type LineConflict, splitLines, type ValueLocation } from '@config-guardian/values';
import { useState } from 'react';
import { changesBetween } from '../../json/json-changes';
import { Dialog } from '../../ui/dialog';
import type { Conflict, Merge, Resolution, Resolutions } from '../../json/json-merge';
import { parseJson } from '../../json/json-tree';
import { formatChangePath, referenceSuffix } from '../../json/pointer-labels';
import { formatSecretReferences } from '../../json/secret-references';
import { textChangeOf } from '../../json/text-values';
import { useIsPlainData } from '../../ui/plain-data-context';
import { ChangeList, shortenSides } from '../../ui/change-list';
import { LineDiff, TextDiff } from '../../ui/line-diff';
import { UserText } from '../../ui/user-text';
import { DialogButtons } from '../../ui/dialog-buttons';

interface MergeDialogProps {
  readonly configKey: string | undefined;
  readonly outcome: Merge;
  /** The version that the other user published. */
  readonly version: number;
  readonly onClose: () => void;
  readonly onResolved: (resolutions: Resolutions) => void;
}

/** Longer values are too hard to compare by eye. */
const maxValueLength = 300;

interface ConflictValueProps extends Pick<Conflict, 'base'> {
  readonly location: ValueLocation;
  /** Undefined if the value was removed. */
  readonly value: string | undefined;
  /** The value on the other side. */
  readonly other?: string | undefined;
}

/** Shows a short value in full, or the changes within a long one. */
function ConflictValue({ location, base, value, other }: ConflictValueProps) {
  const isPlainData = useIsPlainData();
  if (value === undefined) return 'removed';
  const texts = textChangeOf(base, value, isPlainData);
  if (texts) return <TextDiff {...texts} location={location} />;
  const text = formatSecretReferences(value, isPlainData);
  const [before, after] = [base, value].map((json) => (json === undefined ? undefined : parseJson(json).root));
  const isObjectOrArray = /^[[{]/.test(value);
  if (text.length > maxValueLength && isObjectOrArray && before && after)
    return <ChangeList configKey={fieldNameOf(location)} changes={changesBetween(before, after)} />;
  return (
    <UserText isCode>
      {shortenSides(text, other && formatSecretReferences(other, isPlainData), maxValueLength)[0]}
    </UserText>
  );
}

const isShort = (json: string): boolean =>
  formatSecretReferences(json).length <= maxValueLength && !textChangeOf(undefined, json);

interface ConflictingLinesProps {
  readonly lines: LineConflict;
  readonly version: number;
  readonly location: ValueLocation;
}

/** Diffs the conflicting lines as two blocks: the published ones as removed, and the local ones as added. */
function ConflictingLines({ lines: { line, ours, theirs }, version, location }: ConflictingLinesProps) {
  const signed = (sign: string, text: string): string[] => splitLines(text).map((each) => sign + each);
  const removed = (text: string): string => (text === '' ? ' (deletes these lines)' : '');
  return (
    <>
      <LineDiff
        location={location}
        hunks={[{ beforeLine: line, afterLine: line, lines: [...signed('-', theirs), ...signed('+', ours)] }]}
      />
      <Radio value="theirs" label={`− Version ${version}${removed(theirs)}`} />
      <Radio value="mine" label={`+ Yours${removed(ours)}`} />
      {ours !== '' && theirs !== '' && <Radio value="both" label="Both, in this order" />}
    </>
  );
}

function labelOf({ pointer, positions, lines }: Conflict, isPlainData: boolean): string {
  if (!lines) return formatChangePath({ pointer, positions });
  const textPointer = isPlainData ? pointer : pointer.replace(referenceSuffix, '');
  return `${textPointer === '' ? 'Line' : `${formatChangePath({ pointer: textPointer, positions })}, line`} ${lines.line}`;
}

/** Asks the user to resolve each value that both their draft and the newer version changed. */
export function MergeDialog({
  configKey,
  outcome: { local: localChanges, conflicts },
  version,
  onClose,
  onResolved,
}: MergeDialogProps) {
  const [resolutions, setResolutions] = useState<Resolutions>(new Map());
  const isPlainData = useIsPlainData();
  const resolve = (): void => {
    onResolved(resolutions);
    onClose();
  };
  const locationOf = ({ pointer }: Conflict): ValueLocation => ({ key: configKey, pointer });
  const valueChoice = (conflict: Conflict, side: 'mine' | 'theirs') => (
    <Radio
      value={side}
      label={
        <>
          {side === 'mine' ? 'Yours' : `Version ${version}`}:{' '}
          <ConflictValue
            location={locationOf(conflict)}
            base={conflict.base}
            value={conflict[side]}
            other={conflict[side === 'mine' ? 'theirs' : 'mine']}
          />
        </>
      }
    />
  );
  const isResolved = conflicts.every((conflict) => resolutions.has(conflict));
  return (
    <Dialog onClose={onClose} size="lg" title="Resolve conflicts">
      <Stack>
        <Text size="sm">
          Choose what to keep. {localChanges.length > 0 && 'Your other changes are kept. '}You can review the diff
          before you publish.
        </Text>
        {conflicts.map((conflict, position) => (
          <Radio.Group
            // oxlint-disable-next-line react/no-array-index-key -- A text can have several conflicts, which are never reordered.
            key={position}
            label={<UserText>{labelOf(conflict, isPlainData)}</UserText>}
            description={
              conflict.base === undefined
                ? !conflict.lines && 'Was not set'
                : isShort(conflict.base) && (
                    <>
                      Was <ConflictValue location={locationOf(conflict)} base={undefined} value={conflict.base} />
                    </>
                  )
            }
            value={resolutions.get(conflict) ?? null}
            onChange={(choice) => setResolutions(new Map(resolutions).set(conflict, choice as Resolution))}
          >
            <Stack gap="xs" mt="xs">
              {conflict.lines ? (
                <ConflictingLines location={locationOf(conflict)} lines={conflict.lines} version={version} />
              ) : (
                <>
                  {valueChoice(conflict, 'mine')}
                  {valueChoice(conflict, 'theirs')}
                </>
              )}
            </Stack>
          </Radio.Group>
        ))}
        <DialogButtons onCancel={onClose} cancelLabel="Not now">
          <Button onClick={resolve} disabled={!isResolved}>
            Merge
          </Button>
        </DialogButtons>
      </Stack>
    </Dialog>
  );
}
