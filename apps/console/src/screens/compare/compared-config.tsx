import { Checkbox } from '@mantine/core';
import { memo, useState } from 'react';
import type { Compared } from '../../api/comparison';
import { sayingSecrets } from '../../json/secret-references';
import type { Project } from '../../shell/family';
import { placeWithEntries, shortenSides } from '../../ui/change-list';
import { environmentOf } from '../../ui/environment';
import { TextLink } from '../../ui/links';
import { unlistedOverrides } from '../../ui/unlisted-overrides';
import { Written } from '../../ui/written-text';
import type { SideBySide } from './compared-values';
import { isOwn, valuesOf } from './compared-values';

interface ComparedConfigProps {
  readonly config: Compared;
  readonly left: Project;
  readonly right: Project;
  /** Whether to show overrides, which only make sense between environments of one project. */
  readonly hasOwn: boolean;
  /** Undefined if the config cannot be selected. */
  readonly isChosen: boolean | undefined;
  readonly onChoose: (key: string, isChosen: boolean) => void;
}

const atFirst = 8;
const longest = 200;

/** The differing values of one config. Memoized, because selecting a config affects only one of many rows. */
export const ComparedConfig = memo(({ config, left, right, hasOwn, isChosen, onChoose }: ComparedConfigProps) => {
  const { key } = config;
  const values = valuesOf(config);
  const [isWhole, setIsWhole] = useState(values.length <= atFirst + 2);
  const linked = config.right ? right : left;
  return (
    <tbody>
      <tr className="compared-key">
        <th scope="rowgroup">
          <span className="compared-name">
            {isChosen !== undefined && (
              <Checkbox
                aria-label={key}
                checked={isChosen}
                onChange={({ currentTarget }) => onChoose(key, currentTarget.checked)}
              />
            )}
            <TextLink to="/projects/$projectId/configs/$key" params={{ projectId: linked.id, key }} fw={600}>
              <Written isCode>{key}</Written>
            </TextLink>
          </span>
        </th>
        <td>
          <Side side={config.left} hasOwn={hasOwn} />
        </td>
        <td>
          <Side side={config.right} hasOwn={hasOwn} />
        </td>
      </tr>
      {config.left && config.right && config.left.schema.id !== config.right.schema.id && (
        <tr>
          <th scope="row">schema</th>
          <td>
            <Written>{config.left.schema.name ?? 'a deleted schema'}</Written>
          </td>
          <td>
            <Written>{config.right.schema.name ?? 'a deleted schema'}</Written>
          </td>
        </tr>
      )}
      {(isWhole ? values : values.slice(0, atFirst)).map(shortened).map((value) => (
        <tr key={value.pointer}>
          <th scope="row">
            <Written>{placeWithEntries(value)}</Written>
          </th>
          <td>
            {config.left && <Value text={value.left} />}
            {hasOwn && isOwn(config.left, value.pointer) && <Stays place={left} />}
          </td>
          <td>
            {config.right && <Value text={value.right} />}
            {hasOwn && isOwn(config.right, value.pointer) && <Stays place={right} />}
          </td>
        </tr>
      ))}
      {!isWhole && (
        <tr>
          <td colSpan={3}>
            <button type="button" className="link" onClick={() => setIsWhole(true)}>
              and {values.length - atFirst} more
            </button>
          </td>
        </tr>
      )}
    </tbody>
  );
});

/** Both tags can apply: an environment can be behind base and also have overrides. */
function Side({ side, hasOwn }: { side: Compared['left']; hasOwn: boolean }) {
  if (!side) return <span className="missing">missing</span>;
  const own = hasOwn ? (side.ownValues?.length ?? 0) : 0;
  const combined = side.ownValuesCombined;
  return (
    <>
      <span className="hint">version {side.version}</span>{' '}
      {hasOwn && side.isOlder && <span className="tag">behind base</span>}{' '}
      {own > 0 && (
        <span className="tag">
          {combined ? unlistedOverrides(combined) : `${own} ${own === 1 ? 'override' : 'overrides'}`}
        </span>
      )}
    </>
  );
}

function shortened(value: SideBySide): SideBySide {
  const [left, right] = shortenSides(
    value.left && sayingSecrets(value.left),
    value.right && sayingSecrets(value.right),
    longest,
  );
  return { ...value, left, right };
}

const Value = ({ text }: { text: SideBySide['left'] }) =>
  text === undefined ? <span className="missing">not set</span> : <Written isCode>{text}</Written>;

const Stays = ({ place }: { place: Project }) => (
  <span className="stays">
    overridden in <Written>{environmentOf(place)}</Written>
  </span>
);
