import { shorten } from '@config-guardian/values';
import { useInfiniteQuery } from '@tanstack/react-query';
import { memo } from 'react';
import { formatSecretReferences } from '../../json/secret-references';
import type { Project } from '../../shell/project-family';
import { QueryView } from '../../ui/query-view';
import { ClampedText } from '../../ui/clamped-text';
import { formatPointer } from '../../ui/change-list';
import { EnvironmentBadge, environmentNameOf } from '../../ui/environment';
import { TextLink } from '../../ui/links';
import { Table } from '../../ui/table';
import { describeUnlistedOverrides } from '../../ui/unlisted-overrides';
import { LoadMore } from '../../ui/load-more';
import { revealBidiControls, UserText } from '../../ui/user-text';
import type { GridRow, EnvironmentConfig, Override } from './compared-configs';
import { comparedConfigs } from './compared-configs';

interface ConfigGridProps {
  /** The current project or environment. The grid is refetched when its configs change. */
  readonly currentProjectId: string;
  readonly parent: Project;
  readonly environments: readonly Project[];
}

/** One row per config and one column per environment. */
export function ConfigGrid({ currentProjectId, parent, environments }: ConfigGridProps) {
  const list = useInfiniteQuery(
    comparedConfigs(
      currentProjectId,
      parent.id,
      environments.map(({ id }) => id),
    ),
  );
  return (
    <QueryView query={list} height={240}>
      {(configs) =>
        configs.length === 0 ? (
          <p>The project has no configs yet.</p>
        ) : (
          <div className="wide">
            <Table
              variant="grid"
              columns={[
                'Config',
                ...[parent, ...environments].map((project) => <EnvironmentBadge key={project.id} project={project} />),
              ]}
            >
              {configs.map((config) => (
                <Row key={config.key} config={config} parent={parent} environments={environments} />
              ))}
            </Table>
            <LoadMore {...list} />
          </div>
        )
      }
    </QueryView>
  );
}

interface RowProps extends Omit<ConfigGridProps, 'currentProjectId'> {
  readonly config: GridRow;
}

/** Memoized, so that existing rows do not re-render when more are loaded. */
const Row = memo(({ config: { key, version, environments: environmentConfigs }, parent, environments }: RowProps) => (
  <tr>
    <td>
      <ClampedText text={key} isCode />
    </td>
    <td data-label={environmentNameOf(parent)}>
      {version === null ? (
        <span className="aside">missing</span>
      ) : (
        <TextLink to="/projects/$projectId/configs/$key" params={{ projectId: parent.id, key }}>
          version {version}
        </TextLink>
      )}
    </td>
    {environments.map(({ id, environment }, index) => (
      <td key={id} data-label={revealBidiControls(environment ?? '')}>
        <Cell projectId={id} configKey={key} environmentConfig={environmentConfigs[index] ?? null} />
      </td>
    ))}
  </tr>
));

/** A cell has room for only a few overrides. The config screen shows them all. */
const maxOverrides = 2;
const maxValueLength = 40;

interface CellProps {
  readonly projectId: string;
  readonly configKey: string;
  readonly environmentConfig: EnvironmentConfig | null;
}

function Cell({ projectId, configKey: key, environmentConfig }: CellProps) {
  if (!environmentConfig) return <span className="missing">missing</span>;
  const { version, differs, isBehindBase, overrides, unlistedOverrideCount } = environmentConfig;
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
      {differs && isBehindBase && <span className="tag">behind base</span>}
      {overrides.length > 0 &&
        (unlistedOverrideCount ? (
          <span className="aside">{describeUnlistedOverrides(unlistedOverrideCount)}</span>
        ) : (
          <Overrides overrides={overrides} />
        ))}
    </>
  );
}

/** The environment's overrides, which promotions do not change. */
function Overrides({ overrides }: { overrides: readonly Override[] }) {
  const visibleOverrides = overrides.slice(0, maxOverrides);
  return (
    <span className="aside" title={overrides.map(({ pointer }) => formatPointer(pointer)).join('\n')}>
      {overrides.length} {overrides.length === 1 ? 'override' : 'overrides'}:{' '}
      <UserText isCode>
        {visibleOverrides
          .map(({ pointer, text = '' }) =>
            `${formatPointer(pointer)} ${shorten(formatSecretReferences(text), maxValueLength)}`.trim(),
          )
          .join(', ')}
      </UserText>
      {overrides.length > maxOverrides && ' …'}
    </span>
  );
}
