import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, useQueries, useQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import type { ApiSchemas } from '../../api/client';
import { deletedProjectsQuery } from '../../api/deletion';
import { lastChangesQuery, currentUserQuery, reachableProjectsQuery, projectQuery } from '../../api/queries';
import { DeletedList } from '../../shell/deleted-list';
import { ClampedText } from '../../ui/clamped-text';
import { Empty } from '../../ui/empty';
import { EnvironmentBadge, listedNameOf } from '../../ui/environment';
import { Filter } from '../../ui/filter';
import { Icon } from '../../ui/icons';
import { TextLink } from '../../ui/links';
import { LoadMore } from '../../ui/load-more';
import { Person } from '../../ui/people';
import { QueryView } from '../../ui/query-view';
import { RelativeTime } from '../../ui/relative-time';
import { Screen } from '../../ui/screen';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { CreateProject } from './create-project';
import { toRestorableProject } from './deleted-project';

interface DeletedEnvironmentProps {
  readonly environment: string;
  readonly parentId: string | null;
}

/**
 * The name of a deleted environment. Environment names repeat across projects, so this also shows the project's name
 * if the user has access to it.
 */
function DeletedEnvironment({ environment, parentId }: DeletedEnvironmentProps) {
  const { data: currentUser } = useQuery(currentUserQuery());
  const canSeeParent =
    currentUser?.isAdmin === true || currentUser?.roles.some(({ projectId }) => projectId === parentId) === true;
  const { data: parent } = useQuery({ ...projectQuery(parentId ?? ''), enabled: parentId !== null && canSeeParent });
  return (
    <>
      <EnvironmentBadge project={{ environment }} />
      {parent && (
        <>
          {' of '}
          <UserText>{parent.name}</UserText>
        </>
      )}
    </>
  );
}

type LastChange = ApiSchemas['LastChangeDto'];
const batchSize = 100;

/** Loads the latest change in each project. The project list renders without waiting for the result. */
function useLastChanges(projectIds: readonly string[]): ReadonlyMap<string, LastChange> {
  const batches = Array.from({ length: Math.ceil(projectIds.length / batchSize) }, (_, batch) =>
    projectIds.slice(batch * batchSize, (batch + 1) * batchSize),
  );
  return useQueries({
    queries: batches.map(lastChangesQuery),
    combine: (results) =>
      new Map(results.flatMap(({ data }) => data?.items ?? []).map((change) => [change.projectId, change])),
  });
}

/** The role column is hidden if the user has no roles, since a system administrator has full access without one. */
const hasRoles = (items: readonly ApiSchemas['ProjectDto'][]): boolean => items.some(({ myRole }) => myRole !== null);

const describeLastChange = (change: LastChange | undefined) =>
  change && (
    <>
      <RelativeTime time={change.createdAt} />
      <div className="aside">
        {change.environment !== undefined && <EnvironmentBadge project={{ environment: change.environment }} />}{' '}
        <UserText isCode>{change.key}</UserText> by <Person id={change.createdBy} name={change.createdByName} />
      </div>
    </>
  );

export function ProjectsScreen() {
  const { q = '' } = useSearch({ from: '/' });
  const navigate = useNavigate();
  const [isCreating, createDialog] = useDisclosure();
  const { data: currentUser } = useQuery(currentUserQuery());
  const list = useInfiniteQuery(reachableProjectsQuery(q));
  const count = list.data?.length;
  const lastChangeByProject = useLastChanges(list.data?.map(({ id }) => id) ?? []);
  const canCreate = currentUser?.isAdmin ?? false;
  // The list may still belong to the previous filter, so an empty list does not mean that there are no projects.
  const isFiltered = q !== '' || list.isPlaceholderData;
  const createButton = (
    <Button leftSection={<Icon name="add" />} onClick={createDialog.open}>
      Create project
    </Button>
  );
  return (
    <Screen title="Projects" actions={canCreate && count !== 0 && createButton}>
      {(isFiltered || (count ?? 0) > 10) && (
        <Filter
          label="Filter projects"
          placeholder="Filter by name or description"
          value={q}
          onChange={(text) => void navigate({ to: '/', search: { q: text }, replace: true })}
        />
      )}
      <QueryView query={list}>
        {(items) =>
          items.length === 0 ? (
            <Empty icon="projects" title={isFiltered ? 'No matching projects' : 'No projects yet'}>
              {isFiltered ? (
                'Try different search terms.'
              ) : canCreate ? (
                <>
                  <p>A project holds the configs of one product or team, and has an API key for its services.</p>
                  {createButton}
                </>
              ) : (
                'You are not a member of any project yet. Ask an administrator to add you.'
              )}
            </Empty>
          ) : (
            <Table
              columns={[
                'Name',
                hasRoles(items) && 'Your role',
                'Last change',
                items.some(({ isProtected }) => isProtected) && 'Protected',
              ]}
            >
              {items.map(({ id, name, parentName, description, myRole, isProtected }) => (
                <tr key={id}>
                  <td className="row-link">
                    <TextLink to="/projects/$projectId/configs" params={{ projectId: id }} fw={600}>
                      <ClampedText text={listedNameOf({ name, parentName })} />
                    </TextLink>
                    {description && (
                      <div className="aside">
                        <UserText>{description}</UserText>
                      </div>
                    )}
                  </td>
                  {hasRoles(items) && (
                    <td className="col-narrow" data-label="Your role">
                      {myRole ?? 'administrator'}
                    </td>
                  )}
                  <td data-label="Last change">{describeLastChange(lastChangeByProject.get(id))}</td>
                  {items.some((project) => project.isProtected) && (
                    <td className="col-narrow" data-label="Protected">
                      {isProtected ? 'yes' : 'no'}
                    </td>
                  )}
                </tr>
              ))}
            </Table>
          )
        }
      </QueryView>
      <LoadMore {...list} />
      <DeletedList
        query={deletedProjectsQuery()}
        toRestorable={toRestorableProject}
        renderName={({ environment, parentId }) =>
          environment !== null && <DeletedEnvironment environment={environment} parentId={parentId} />
        }
      />
      <CreateProject isOpen={isCreating} onClose={createDialog.close} />
    </Screen>
  );
}
