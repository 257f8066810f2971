import { shorten } from '@config-guardian/values';
import { useInfiniteQuery } from '@tanstack/react-query';
import { memo } from 'react';
import { sayingSecrets } from '../../json/secret-references';
import type { Project } from '../../shell/family';
import { Awaited } from '../../ui/awaited';
import { Brief } from '../../ui/brief';
import { placeOf } from '../../ui/change-list';
import { EnvironmentBadge, environmentOf } from '../../ui/environment';
import { TextLink } from '../../ui/links';
import { unlistedOverrides } from '../../ui/unlisted-overrides';
import { More } from '../../ui/more';
import { withMarks, Written } from '../../ui/written-text';
import type { ComparedConfig, ConfigThere, OwnValue } from './compared-configs';
import { comparedConfigs } from './compared-configs';

interface ConfigGridProps {
  /** The current project or environment. The grid is refetched when its configs change. */
  readonly here: string;
  readonly parent: Project;
  readonly environments: readonly Project[];
}

/** One row per config and one column per environment. */
export function ConfigGrid({ here, parent, environments }: ConfigGridProps) {
  const list = useInfiniteQuery(
    comparedConfigs(
      here,
      parent.id,
      environments.map(({ id }) => id),
    ),
  );
  return (
    <Awaited answer={list} height={240}>
      {(configs) =>
        configs.length === 0 ? (
          <p>The project has no configs yet.</p>
        ) : (
          <div className="wide">
            <table className="rows grid">
              <thead>
                <tr>
                  <th>Config</th>
                  <th>
                    <EnvironmentBadge project={parent} />
                  </th>
                  {environments.map((environment) => (
                    <th key={environment.id}>
                      <EnvironmentBadge project={environment} />
                    </th>
                  ))}
                </tr>
              </thead>
              <tbody>
                {configs.map((config) => (
                  <Line key={config.key} config={config} parent={parent} environments={environments} />
                ))}
              </tbody>
            </table>
            <More {...list} />
          </div>
        )
      }
    </Awaited>
  );
}

interface LineProps extends Omit<ConfigGridProps, 'here'> {
  readonly config: ComparedConfig;
}

/** Memoized, so that existing rows do not re-render when more are loaded. */
const Line = memo(({ config: { key, version, there }, parent, environments }: LineProps) => (
  <tr>
    <td>
      <Brief text={key} isCode />
    </td>
    <td data-label={environmentOf(parent)}>
      {version === null ? (
        <span className="aside">missing</span>
      ) : (
        <TextLink to="/projects/$projectId/configs/$key" params={{ projectId: parent.id, key }}>
          version {version}
        </TextLink>
      )}
    </td>
    {environments.map(({ id, environment }, place) => (
      <td key={id} data-label={withMarks(environment ?? '')}>
        <Cell projectId={id} configKey={key} there={there[place] ?? null} />
      </td>
    ))}
  </tr>
));

/** A cell has room for only a few overrides. The config screen shows them all. */
const shownValues = 2;
const mostLetters = 40;

interface CellProps {
  readonly projectId: string;
  readonly configKey: string;
  readonly there: ConfigThere | null;
}

function Cell({ projectId, configKey: key, there }: CellProps) {
  if (!there) return <span className="missing">missing</span>;
  const { version, differs, isOlder, own, combined } = there;
  return (
    <>
      <TextLink
        to="/projects/$projectId/configs/$key"
        params={{ projectId, key }}
        display="inline-block"
        {...(!differs && { c: 'dimmed' })}
      >
        version {version}
      </TextLink>{' '}
      {!differs && <span className="mark">same as base</span>}
      {differs && isOlder && <span className="tag">behind base</span>}
      {own.length > 0 &&
        (combined ? <span className="aside">{unlistedOverrides(combined)}</span> : <OwnValues own={own} />)}
    </>
  );
}

/** The environment's overrides, which promotions do not change. */
function OwnValues({ own }: { own: readonly OwnValue[] }) {
  const shown = own.slice(0, shownValues);
  return (
    <span className="aside" title={own.map(({ pointer }) => placeOf(pointer)).join('\n')}>
      {own.length} {own.length === 1 ? 'override' : 'overrides'}:{' '}
      <Written isCode>
        {shown
          .map(({ pointer, text = '' }) => `${placeOf(pointer)} ${shorten(sayingSecrets(text), mostLetters)}`.trim())
          .join(', ')}
      </Written>
      {own.length > shownValues && ' …'}
    </span>
  );
}
