import { Checkbox } from '@mantine/core';
import { memo, useMemo, useState } from 'react';
import type { Compared } from '../../api/comparison';
import { formatSecretChange } from '../../json/secret-references';
import { summarizeText, textChangeOf } from '../../json/text-values';
import type { Project } from '../../ui/project-family';
import { formatChangePath } from '../../json/pointer-labels';
import { shortenSides } from '../../ui/change-list';
import { TextDiff } from '../../ui/line-diff';
import { ConfigLink } from '../../ui/links';
import { MissingChanges } from '../../ui/removed-content';
import { useMaskedSides } from '../../ui/masked-values';
import { UserText } from '../../ui/user-text';
import { type ComparedValue, differsOnlyInSecrets, listDifferingValues } from './compared-values';

interface ComparedConfigProps {
  readonly config: Compared;
  readonly left: Project;
  readonly right: Project;
  /** Undefined if the config cannot be selected. */
  readonly isSelected: boolean | undefined;
  readonly onSelect: (key: string, isSelected: boolean) => void;
}

const maxCollapsedValues = 8;
const maxValueLength = 200;

/** The differing values of one config. Memoized, because selecting a config affects only one of many rows. */
export const ComparedConfig = memo(({ config, left, right, isSelected, onSelect }: ComparedConfigProps) => {
  const { key } = config;
  const values = listDifferingValues(config);
  const [isExpanded, setIsExpanded] = useState(values.length <= maxCollapsedValues + 2);
  const linkedProject = config.right ? right : left;
  return (
    <tbody>
      <tr className="compared-key">
        <th scope="rowgroup">
          <span className="compared-name">
            {isSelected !== undefined && !differsOnlyInSecrets(config) && (
              <Checkbox
                aria-label={key}
                checked={isSelected}
                onChange={({ currentTarget }) => onSelect(key, currentTarget.checked)}
              />
            )}
            <ConfigLink config={{ projectId: linkedProject.id, key }} fw={600} />
          </span>
        </th>
        <td>
          <SideStatus side={config.left} />
        </td>
        <td>
          <SideStatus side={config.right} />
        </td>
      </tr>
      {config.left && config.right && config.left.schema.id !== config.right.schema.id && (
        <tr>
          <th scope="row">schema</th>
          <td>
            <UserText>{config.left.schema.name ?? 'a deleted schema'}</UserText>
          </td>
          <td>
            <UserText>{config.right.schema.name ?? 'a deleted schema'}</UserText>
          </td>
        </tr>
      )}
      {config.contentRemoved && (
        <tr>
          <td colSpan={3}>
            <MissingChanges reason={config.contentRemoved} />
          </td>
        </tr>
      )}
      {config.changedSecrets?.map((name) => (
        <tr key={name}>
          <th scope="row">
            secret <UserText isCode>{name}</UserText>
          </th>
          <td colSpan={2}>
            Its value has changed. A rollback does not restore it, so undo its rotation or set it again on the Secrets
            page.
          </td>
        </tr>
      ))}
      {(isExpanded ? values : values.slice(0, maxCollapsedValues)).map((value) => (
        <ValueRow key={value.pointer} value={value} config={config} />
      ))}
      {!isExpanded && (
        <tr>
          <td colSpan={3}>
            <button type="button" className="link" onClick={() => setIsExpanded(true)}>
              and {values.length - maxCollapsedValues} more
            </button>
          </td>
        </tr>
      )}
    </tbody>
  );
});

/** Shows both sides of a value, or one diff from left to right for a multi-line text. */
function ValueRow({ value, config }: { value: ComparedValue; config: Compared }) {
  const { isPlainData } = config;
  const texts = useMemo(
    () => (value.left && value.right ? textChangeOf(value.left, value.right, isPlainData) : undefined),
    [value.left, value.right, isPlainData],
  );
  const valueLocation = { key: config.key, pointer: value.pointer };
  const { sides, revealButton } = useMaskedSides({ before: value.left, after: value.right }, valueLocation);
  const { before, after, ...location } = formatSecretChange({ ...value, ...sides }, isPlainData);
  const [leftText, rightText] = texts ? [] : shortenSides(before, after, maxValueLength);
  return (
    <tr>
      <th scope="row">
        <UserText>{formatChangePath(location)}</UserText>
        {!texts && revealButton}
      </th>
      {texts ? (
        <td colSpan={2} className="compared-text">
          <span className="hint">− left, + right</span>
          <TextDiff {...texts} location={valueLocation} />
        </td>
      ) : (
        <>
          <td>{config.left && <Value json={value.left} text={leftText} isPlainData={isPlainData} />}</td>
          <td>{config.right && <Value json={value.right} text={rightText} isPlainData={isPlainData} />}</td>
        </>
      )}
    </tr>
  );
}

const SideStatus = ({ side }: { side: Compared['left'] }) =>
  side ? <span className="hint">version {side.version}</span> : <span className="missing">missing</span>;

const Value = ({
  json,
  text,
  isPlainData,
}: Record<'json' | 'text', string | undefined> & { isPlainData: boolean | undefined }) =>
  json === undefined ? (
    <span className="missing">not set</span>
  ) : (
    (summarizeText(json, isPlainData) ?? <UserText isCode>{text}</UserText>)
  );
