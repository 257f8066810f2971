import { Checkbox } from '@mantine/core';
import { memo, useMemo, useState } from 'react';
import type { Compared } from '../../api/comparison';
import { formatSecretChange } from '../../json/secret-references';
import { summarizeText, textChangeOf } from '../../json/text-values';
import type { Project } from '../../shell/project-family';
import { formatChangePath, shortenSides } from '../../ui/change-list';
import { environmentNameOf } from '../../ui/environment';
import { TextDiff } from '../../ui/line-diff';
import { TextLink } from '../../ui/links';
import { describeUnlistedOverrides } from '../../ui/unlisted-overrides';
import { UserText } from '../../ui/user-text';
import type { ComparedValue } from './compared-values';
import { differsOnlyInSecrets, isOverride, listDifferingValues } from './compared-values';

interface ComparedConfigProps {
  readonly config: Compared;
  readonly left: Project;
  readonly right: Project;
  /** Whether to show overrides, which only make sense between environments of one project. */
  readonly showOverrides: boolean;
  /** Undefined if the config cannot be selected. */
  readonly isSelected: boolean | undefined;
  readonly onSelect: (key: string, isSelected: boolean) => void;
}

const maxCollapsedValues = 8;
const maxValueLength = 200;

/** The differing values of one config. Memoized, because selecting a config affects only one of many rows. */
export const ComparedConfig = memo(
  ({ config, left, right, showOverrides, isSelected, onSelect }: ComparedConfigProps) => {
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
              <TextLink to="/projects/$projectId/configs/$key" params={{ projectId: linkedProject.id, key }} fw={600}>
                <UserText isCode>{key}</UserText>
              </TextLink>
            </span>
          </th>
          <td>
            <SideStatus side={config.left} showOverrides={showOverrides} />
          </td>
          <td>
            <SideStatus side={config.right} showOverrides={showOverrides} />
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
        {config.changedSecrets?.map((name) => (
          <tr key={name}>
            <th scope="row">
              secret <UserText isCode>{name}</UserText>
            </th>
            <td colSpan={2}>
              Its value has changed. A rollback does not restore it, so set it again on the Secrets page.
            </td>
          </tr>
        ))}
        {(isExpanded ? values : values.slice(0, maxCollapsedValues)).map((value) => (
          <ValueRow key={value.pointer} {...{ value, config, left, right, showOverrides }} />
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
  },
);

interface ValueRowProps extends Pick<ComparedConfigProps, 'config' | 'left' | 'right' | 'showOverrides'> {
  readonly value: ComparedValue;
}

/** Shows both sides of a value, or one diff from left to right for a multi-line text. */
function ValueRow({ value, config, left, right, showOverrides }: ValueRowProps) {
  const texts = useMemo(
    () => (value.left && value.right ? textChangeOf(value.left, value.right) : undefined),
    [value.left, value.right],
  );
  const leftTag = showOverrides && isOverride(config.left, value.pointer) && <OverrideTag project={left} />;
  const rightTag = showOverrides && isOverride(config.right, value.pointer) && <OverrideTag project={right} />;
  const { before, after, ...location } = formatSecretChange({ ...value, before: value.left, after: value.right });
  const [leftText, rightText] = texts ? [] : shortenSides(before, after, maxValueLength);
  return (
    <tr>
      <th scope="row">
        <UserText>{formatChangePath(location)}</UserText>
      </th>
      {texts ? (
        <td colSpan={2} className="compared-text">
          <span className="hint">− left, + right</span>
          <TextDiff {...texts} />
          {leftTag}
          {rightTag}
        </td>
      ) : (
        <>
          <td>
            {config.left && <Value json={value.left} text={leftText} />}
            {leftTag}
          </td>
          <td>
            {config.right && <Value json={value.right} text={rightText} />}
            {rightTag}
          </td>
        </>
      )}
    </tr>
  );
}

/** Shows the version and status tags of a config on one side. A config can be behind base and also have overrides. */
function SideStatus({ side, showOverrides }: { side: Compared['left']; showOverrides: boolean }) {
  if (!side) return <span className="missing">missing</span>;
  const overrideCount = showOverrides ? (side.ownValues?.length ?? 0) : 0;
  const unlistedOverrideCount = side.ownValuesCombined;
  return (
    <>
      <span className="hint">version {side.version}</span>{' '}
      {showOverrides && side.isOlder && <span className="tag">behind base</span>}{' '}
      {overrideCount > 0 && (
        <span className="tag">
          {unlistedOverrideCount
            ? describeUnlistedOverrides(unlistedOverrideCount)
            : `${overrideCount} ${overrideCount === 1 ? 'override' : 'overrides'}`}
        </span>
      )}
    </>
  );
}

const Value = ({ json, text }: Record<'json' | 'text', string | undefined>) =>
  json === undefined ? (
    <span className="missing">not set</span>
  ) : (
    (summarizeText(json) ?? <UserText isCode>{text}</UserText>)
  );

const OverrideTag = ({ project }: { project: Project }) => (
  <span className="stays">
    overridden in <UserText>{environmentNameOf(project)}</UserText>
  </span>
);
