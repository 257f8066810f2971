import { Button } from '@mantine/core';
import { useMediaQuery, useWindowEvent } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useParams, useSearch } from '@tanstack/react-router';
import { lazy, Suspense, useDeferredValue, useEffect, useState } from 'react';
import { formatCount, pluralize } from '@config-guardian/values';
import {
  allMembersQuery,
  currentUserQuery,
  environmentsQuery,
  projectPermissionsQuery,
  queryClient,
} from '../../api/queries';
import { useSubject } from '../../api/subject';
import { teamRolesQuery } from '../../api/teams';
import { type ValueColumn, type ValuesFilter, valuesRevisionQuery } from '../../api/values';
import { useDrafts } from '../../editing/document/drafts';
import { describeIncomplete } from '../../editing/document/incomplete-input';
import { useProjectFamily } from '../../ui/project-family';
import { Empty } from '../../ui/empty';
import { byStage, EnvironmentBadge } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { ButtonLink } from '../../ui/links';
import { LoadMore } from '../../ui/load-more';
import { QueryView, QueryError } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { UserText } from '../../ui/user-text';
import { usePromotionTargets } from '../promotion/use-promotion-targets';
import { defaultColumns } from './column-choices';
import { incompleteCells, isReviewShortcut, waitForEdits } from './field-value';
import { FilterContext, type TableDialog, type TableScope } from './table-context';
import { ProjectMenu } from './table-menu';
import { idsOf, TableToolbar } from './table-toolbar';
import { useFolders, useValuePages } from './use-value-pages';
import { MarkLegend } from './value-marks';
import { ValueTable } from './value-table';
import './value-table.css';
import './value-cells.css';
import { usePermission } from '../../api/use-permission';

const TableDialogs = lazy(async () => ({ default: (await import('./table-dialogs')).TableDialogs }));

/** A project's configs by environment, with their values. */
export function ConfigsScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/configs' });
  return <ProjectConfigs key={projectId} projectId={projectId} />;
}

const useIsPhone = (): boolean => useMediaQuery('(max-width: 48em)', undefined, { getInitialValueInEffect: false });

const inPromotionOrder = ({ environments }: { readonly environments: readonly ValueColumn[] }) =>
  environments.toSorted(byStage);

function ProjectConfigs({ projectId }: { projectId: string }) {
  const family = useProjectFamily(projectId);
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const columns = useQuery({ ...valuesRevisionQuery(projectId), select: inPromotionOrder });
  const [dialog, setDialog] = useState<TableDialog>();
  const hasDrafts = useDrafts(...(columns.data ?? []).map(({ id }) => id)).length > 0;
  const baseId = family && (family.current.parentId ?? family.current.id);
  const canPromote = usePromotionTargets(family).length > 0;
  const canAddEnvironment = usePermission(family?.parent?.id, 'project.update');
  const isPhone = useIsPhone();
  const hasNewColumn = columns.data?.some(({ id }) => !family?.accessible.some((project) => project.id === id));
  // The dialogs work with the family, which must learn of environments and roles that others have added.
  useEffect(() => {
    if (!hasNewColumn || baseId === undefined) return;
    for (const { queryKey } of [currentUserQuery(), environmentsQuery(baseId)])
      void queryClient.invalidateQueries({ queryKey }, { cancelRefetch: false });
  }, [hasNewColumn, baseId]);
  const description = (family?.parent ?? family?.current)?.description;
  const inaccessibleNames = family?.inaccessible.map(({ environment }) => environment).join(', ');
  const seesOnlyBase =
    access?.role === 'editor' &&
    family?.hasEnvironments &&
    columns.data?.every(({ environment }) => environment === null);
  return (
    <Screen
      title="Configs"
      subtitle={
        description && (
          <span className="aside">
            <UserText>{description}</UserText>
          </span>
        )
      }
      actions={
        <>
          {access?.permissions.includes('config.create') && (
            <ButtonLink
              variant={hasDrafts ? 'default' : 'filled'}
              to="/projects/$projectId/new-config"
              params={{ projectId }}
              leftSection={!isPhone && <Icon name="add" />}
              aria-label="Create config"
            >
              {isPhone ? <Icon name="add" /> : 'Create config'}
            </ButtonLink>
          )}
          {canPromote && (
            <Button variant="default" onClick={() => setDialog({ type: 'promote' })}>
              Promote
            </Button>
          )}
          {canAddEnvironment && !isPhone && (
            <Button variant="default" onClick={() => setDialog({ type: 'environment' })}>
              Add environment
            </Button>
          )}
          {family && (
            <ProjectMenu
              family={family}
              readable={columns.data ?? []}
              offersEnvironment={canAddEnvironment && isPhone}
              openDialog={setDialog}
            />
          )}
        </>
      }
    >
      {access?.role === 'editor' && !access.permissions.includes('config.create') && (
        <CreateHint projectId={projectId} />
      )}
      <QueryView query={columns} height={240}>
        {(readable) => <FilteredTable {...{ projectId, readable }} openDialog={setDialog} />}
      </QueryView>
      {inaccessibleNames && (
        <p className="hint">
          You have no role in <UserText>{inaccessibleNames}</UserText>. Ask an admin there to add you.
        </p>
      )}
      {seesOnlyBase && (
        <p className="hint">
          Your changes apply only to the base. You have no role in this project’s environments, so ask an editor there
          to promote them.
        </p>
      )}
      <Suspense>
        {family && dialog && <TableDialogs family={family} dialog={dialog} onClose={() => setDialog(undefined)} />}
      </Suspense>
    </Screen>
  );
}

function CreateHint({ projectId }: { projectId: string }) {
  const { data: members = [] } = useQuery(allMembersQuery(projectId));
  const { data: teams = [] } = useQuery(teamRolesQuery(projectId));
  const admins = [
    ...teams.flatMap(({ role, teamName }) => (role === 'admin' ? `team ${teamName}` : [])),
    ...members.flatMap(({ role, email }) => (role === 'admin' ? email : [])),
  ].slice(0, 2);
  return (
    <p className="hint">
      Creating a config requires the admin role. Ask{' '}
      <UserText>{admins.join(' or ') || 'a system administrator'}</UserText>. An admin can also allow it for editors,
      under Settings › Delegation.
    </p>
  );
}

/** The columns in the URL or, by default, the current environment and as many of the last in promotion order as fit. */
function useShownColumns(projectId: string, readable: readonly ValueColumn[], ids = ''): readonly ValueColumn[] {
  const isPhone = useIsPhone();
  const requested = readable.filter(({ id }) => ids.split(',').includes(id));
  return requested.length > 0 ? requested : defaultColumns(readable, projectId, isPhone ? 1 : 4);
}

function FilteredTable({ projectId, readable, openDialog }: Pick<TableScope, 'projectId' | 'readable' | 'openDialog'>) {
  const { q, prefix, environments, differing } = useSearch({ from: '/projects/$projectId/configs' });
  const shown = useShownColumns(projectId, readable, environments);
  const filter = { q, prefix, environments: idsOf(shown), differing: differing === 'true' && shown.length > 1 };
  const folders = useFolders(filter);
  const list = useValuePages(projectId, filter, folders.folding);
  const drafts = useDrafts(...readable.map(({ id }) => id));
  const incompleteReason = describeIncomplete(useSubject(incompleteCells));
  const review = async (): Promise<void> => {
    await waitForEdits();
    if (incompleteCells.get().size === 0) openDialog({ type: 'drafts' });
  };
  useWindowEvent('keydown', (event) => {
    if (!isReviewShortcut(event)) return;
    const hasDialog = document.querySelector('[role="dialog"]') !== null;
    // Ctrl+Enter submits a dialog, and opens a link in a new tab.
    if (event.key === 'Enter' && (hasDialog || event.target instanceof HTMLAnchorElement)) return;
    event.preventDefault();
    if (!hasDialog) void review();
  });
  const family = useProjectFamily(projectId);
  const targets = usePromotionTargets(family);
  // Later results render in the background, so that they do not delay typing in the filter.
  const deferredData = useDeferredValue(list.data) ?? list.data;
  const pages = (list.data && deferredData?.pages) ?? [];
  const [firstPage] = pages;
  const rows = pages.flatMap(({ items }) => items);
  const hasEnvironments = family?.hasEnvironments === true || readable.some(({ environment }) => environment !== null);
  // The loaded page can belong to the previous filter, so both filters count.
  const hasNoConfigs = firstPage?.total === 0 && !(q || prefix || firstPage.filter.q || firstPage.filter.prefix);
  const markTypes = new Set(rows.flatMap(({ cells }) => cells.flatMap(({ marks }) => marks.map(({ type }) => type))));
  return (
    <>
      {!hasNoConfigs && <TableToolbar readable={readable} shown={shown} isDiffering={filter.differing} />}
      {(drafts.length > 0 || incompleteReason) && (
        // The bar is shown below the table, but precedes it so that Tab reaches it without passing every row.
        <div className="drafts-bar" role="region" aria-label="Drafts">
          <span role="status">{incompleteReason ?? formatCount(drafts.length, 'unpublished draft')}</span>
          {hasEnvironments &&
            readable
              .filter(({ id }) => drafts.some((draft) => draft.projectId === id))
              .map((column) => <EnvironmentBadge key={column.id} project={column} />)}
          <Button title="Ctrl+S" disabled={incompleteReason !== undefined} onClick={() => void review()}>
            Review drafts
          </Button>
        </div>
      )}
      {firstPage && <QueryError title="This table may be outdated or incomplete" query={list} />}
      <QueryView query={{ data: firstPage, error: list.error, refetch: list.refetch }} height={240}>
        {(page) =>
          rows.length === 0 ? (
            !list.hasNextPage && <NoRows filter={page.filter} total={page.total} />
          ) : (
            <div aria-busy={list.isPlaceholderData}>
              <div className="values-legend">
                <span>
                  {page.total.toLocaleString('en')} {pluralize(page.total, 'config')}
                  {page.filter.differing && ' compared'}
                </span>
                {pages.some(({ hasAllMarks }) => !hasAllMarks) && (
                  <span className="error">Some marks are missing, because the database is unavailable.</span>
                )}
                <MarkLegend types={markTypes} />
              </div>
              <FilterContext value={page.filter}>
                <ValueTable
                  key={`${page.filter.environments} ${page.filter.differing}`}
                  {...{ projectId, rows, drafts, folders, hasEnvironments, readable, openDialog }}
                  isDiffering={page.filter.differing === true}
                  columns={page.environments}
                  targetIds={targets.map(({ id }) => id)}
                />
              </FilterContext>
            </div>
          )
        }
      </QueryView>
      {/* The key resets the observed visibility, or the next page would load before the last one is laid out. */}
      <LoadMore
        key={pages.length}
        {...list}
        {...((q || firstPage?.filter.q) && pages.length === 1 && { marginPx: 0 })}
        isFetchingNextPage={list.isFetching || deferredData !== list.data}
      />
    </>
  );
}

function NoRows({ filter: { q, prefix }, total }: { filter: ValuesFilter; total: number }) {
  if (total > 0)
    return (
      <Empty icon="check" title="No differences">
        {q || prefix ? 'The matching configs have' : 'All configs have'} the same values in the selected environments.
      </Empty>
    );
  return q || prefix ? (
    <Empty icon="search" title="No matching configs">
      Try different search terms, or a key prefix such as app.*
    </Empty>
  ) : (
    <Empty icon="configs" title="No configs yet">
      A config is a JSON value or a text, stored under a key. Create one or import your files, then promote them to your
      environments.
    </Empty>
  );
}
