import { Title } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { formatCount } from '@config-guardian/values';
import { revisionQuery } from '../../api/queries';
import { DiffView } from '../../editing/document/diff-view';
import { pretty } from '../../json/json-tree';
import { textChangeOf } from '../../json/text-values';
import { effectiveChanges, targetIdsOf } from '../../editing/publishing/effective-changes';
import { PlainDataContext } from '../../ui/plain-data-context';
import { QueryView } from '../../ui/query-view';
import { ConfigLink } from '../../ui/links';
import { MissingChanges } from '../../ui/removed-content';
import { StatusBadge } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';
import { ItemChanges, wouldBeRejected } from '../promotion/config-preview';
import { type ChangeGroup, groupEqualChanges, type RequestedItem } from './change-groups';
import { PatchList } from './patch-list';
import { RequestProject, RequestProjects } from '../../editing/publishing/request-project';

/** With more configs than this, full diffs are shown on demand. */
const maxOpenDiffs = 3;
const maxCollapsedConfigs = 8;

const idOf = ({ projectId, key }: RequestedItem): string => `${projectId} ${key}`;
const spansProjects = (items: readonly RequestedItem[]): boolean =>
  items.some(({ projectId }) => projectId !== items[0]?.projectId);

const operationLabels: Readonly<Record<RequestedItem['operation'], string | undefined>> = {
  create: 'new config',
  delete: 'deletion',
  rollback: 'rollback',
  update: undefined,
};

function headingFor(configCount: number, groupCount: number): string {
  if (configCount <= 1) return 'Changes';
  if (groupCount === 1 || groupCount === configCount) return `Changes to ${configCount} configs`;
  return `${groupCount} different changes to ${configCount} configs`;
}

interface RequestedChangesProps {
  readonly items: readonly RequestedItem[];
  /** Whether the changes still wait to be published, so that conflicts and errors matter. */
  readonly isPending: boolean;
}

/** The changes of a change request. Configs with the same change share one block. */
export function RequestedChanges({ items: requested, isPending }: RequestedChangesProps) {
  const { items, groups, unchanged } = useMemo(() => {
    // Once a change request is closed, later versions of its configs say nothing about it.
    const all = isPending
      ? requested
      : requested.map((item) => ({ ...item, currentVersion: item.expectedVersion, errors: [] }));
    const items = effectiveChanges(all);
    return { items, groups: groupEqualChanges(items), unchanged: all.filter((item) => !items.includes(item)) };
  }, [requested, isPending]);
  // The largest group comes last. If it has most of the configs, the other groups are marked as exceptions.
  const hasMajority = groups.some((group) => group.length > items.length / 2);
  return (
    <>
      <Title order={2}>{headingFor(items.length, groups.length)}</Title>
      {groups.map((group) => (
        <Changes
          key={`${idOf(group[0])} ${group.length}`}
          group={group}
          isException={hasMajority && group !== groups.at(-1)}
          isInitiallyOpen={isPending && group.length === 1 && items.length <= maxOpenDiffs}
        />
      ))}
      {unchanged.length > 0 && (
        <details open={unchanged.some((item) => wouldBeRejected(item) || item.expectedVersion !== item.currentVersion)}>
          <summary className="hint">{formatCount(unchanged.length, 'config')} with no changed values</summary>
          {unchanged.map((item) => (
            <Changes key={idOf(item)} group={[item]} />
          ))}
        </details>
      )}
    </>
  );
}

interface ChangesProps {
  readonly group: ChangeGroup;
  readonly isException?: boolean;
  readonly isInitiallyOpen?: boolean;
}

/** One config opens into its full diff, and several open into a block for each. */
function Changes({ group, isException = false, isInitiallyOpen = false }: ChangesProps) {
  const [item] = group;
  const { operation, expectedVersion, currentVersion, contentRemoved, schema, isPlainData = false } = item;
  const [isOpen, { toggle }] = useDisclosure(isInitiallyOpen);
  const isSingle = group.length === 1;
  const hasDiff =
    isSingle &&
    !contentRemoved &&
    expectedVersion > 0 &&
    !textChangeOf(undefined, item.content.text, isPlainData) &&
    (!item.patch || item.changes.length > 0) &&
    (operation === 'update' || operation === 'rollback');
  // Hide validation errors if the config has a newer version, because the notice above already reports that conflict.
  const errors = expectedVersion === currentVersion ? item.errors : [];
  return (
    <PlainDataContext value={isPlainData}>
      <div className="change-group">
        <header>
          <b>
            {isSingle ? (
              <ConfigLink config={item} inherit />
            ) : (
              `${group.length} configs${contentRemoved ? '' : ' with the same change'}`
            )}
          </b>{' '}
          <span className="hint">
            <RequestProjects projectIds={targetIdsOf(group)} />
          </span>
          {operationLabels[operation] && (
            <span className="tag" data-is={operation === 'delete' ? 'error' : undefined}>
              {operationLabels[operation]}
            </span>
          )}
          {expectedVersion !== currentVersion && <span className="tag">has a newer version</span>}
          {isException && <StatusBadge tone="orange">Differs from the rest</StatusBadge>}
          {(hasDiff || !isSingle) && (
            <button type="button" className="link" aria-expanded={isOpen} onClick={toggle}>
              {isOpen ? 'Hide' : 'Show'} {isSingle ? 'full diff' : 'each config'}
            </button>
          )}
        </header>
        <div className="change-group-body">
          {contentRemoved ? <MissingChanges reason={contentRemoved} /> : <ItemChanges item={{ ...item, errors }} />}
          {operation === 'create' && schema?.name && (
            <p className="hint">
              Schema: <UserText>{schema.name}</UserText>
            </p>
          )}
          {hasDiff && isOpen && <FullDiff item={item} />}
          <Patch item={item} />
        </div>
        {!isSingle && <ConfigNames group={group} />}
      </div>
      {!isSingle && isOpen && group.map((each) => <Changes key={idOf(each)} group={[each]} />)}
    </PlainDataContext>
  );
}

/** The patch starts collapsed only if the list of changes already shows each of its operations. */
function Patch({ item: { key, patch, changes } }: { readonly item: RequestedItem }) {
  if (!patch) return null;
  const changedPaths = new Set(changes.map(({ pointer }) => pointer));
  return (
    <details open={patch.some(({ op, path }) => op === 'test' || !changedPaths.has(path))}>
      <summary className="hint">Patch. Other values are not affected.</summary>
      <PatchList configKey={key} patch={patch} />
    </details>
  );
}

const collator = new Intl.Collator('en', { numeric: true });

function ConfigNames({ group }: { readonly group: ChangeGroup }) {
  const [isExpanded, { toggle }] = useDisclosure();
  const sorted = group.toSorted((a, b) => collator.compare(a.key, b.key));
  const namesProjects = spansProjects(group);
  return (
    <ul className="change-group-configs">
      {(isExpanded ? sorted : sorted.slice(0, maxCollapsedConfigs)).map((item) => (
        <li key={idOf(item)}>
          <ConfigLink config={item} inherit /> {namesProjects && <RequestProject projectId={item.projectId} />}
        </li>
      ))}
      {group.length > maxCollapsedConfigs && (
        <li>
          <button type="button" className="link" aria-expanded={isExpanded} onClick={toggle}>
            {isExpanded ? 'Show fewer' : `and ${group.length - maxCollapsedConfigs} more`}
          </button>
        </li>
      )}
    </ul>
  );
}

function FullDiff({ item: { projectId, key, expectedVersion, content } }: { readonly item: RequestedItem }) {
  return (
    <QueryView query={useQuery(revisionQuery(projectId, key, expectedVersion))}>
      {(before) => (
        <DiffView
          configKey={key}
          areChangesListed
          before={pretty(before.content.text)}
          after={pretty(content.text)}
          labels={[`Version ${expectedVersion}`, 'Proposed']}
        />
      )}
    </QueryView>
  );
}
