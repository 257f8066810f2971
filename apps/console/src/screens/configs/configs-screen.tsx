import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useNavigate, useParams, useSearch } from '@tanstack/react-router';
import { configsQuery, projectPermissionsQuery, projectQuery } from '../../api/queries';
import { QueryView } from '../../ui/query-view';
import { Empty } from '../../ui/empty';
import { Filter } from '../../ui/filter';
import { Icon } from '../../ui/icons';
import { ButtonLink } from '../../ui/links';
import { LoadMore } from '../../ui/load-more';
import { Screen } from '../../ui/screen';
import { UserText } from '../../ui/user-text';
import { ConfigRows } from './config-rows';
import { DeletedConfigs } from './deleted-configs';

/** `app.*` matches keys that start with `app.`. Any other text is searched for in keys and values. */
const parseFilter = (text: string) => (text.endsWith('*') ? { prefix: text.slice(0, -1) } : { q: text });

export function ConfigsScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/configs' });
  const search = useSearch({ from: '/projects/$projectId/configs' });
  const { data: currentProject } = useQuery(projectQuery(projectId));
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const list = useInfiniteQuery(configsQuery(projectId, search));
  const count = list.data?.length;
  const navigate = useNavigate();
  const isFiltered = Boolean(search.q || search.prefix) || list.isPlaceholderData;
  const createButton = access?.permissions.includes('config.create') && (
    <ButtonLink to="/projects/$projectId/new-config" params={{ projectId }} leftSection={<Icon name="add" />}>
      Create config
    </ButtonLink>
  );
  return (
    <Screen
      title="Configs"
      subtitle={
        currentProject?.description && (
          <span className="aside">
            <UserText>{currentProject.description}</UserText>
          </span>
        )
      }
      actions={count !== 0 && createButton}
    >
      {(isFiltered || (count ?? 0) > 0) && (
        <Filter
          label="Filter configs"
          placeholder="Search keys and values, or app.*"
          value={search.prefix ? `${search.prefix}*` : (search.q ?? '')}
          onChange={(text) =>
            void navigate({
              to: '/projects/$projectId/configs',
              params: { projectId },
              search: parseFilter(text),
              replace: true,
            })
          }
        />
      )}
      <QueryView query={list} height={240}>
        {(items) =>
          items.length === 0 ? (
            <Empty icon="configs" title={isFiltered ? 'No matching configs' : 'No configs yet'}>
              {isFiltered ? (
                'Try different search terms, or a key prefix such as app.*'
              ) : currentProject?.environment ? (
                <>
                  <p>An environment gets its configs when you promote them from the base project.</p>
                  <ButtonLink to="/projects/$projectId/environments" params={{ projectId }} variant="default">
                    View environments
                  </ButtonLink>
                </>
              ) : (
                <>
                  <p>
                    A config is a JSON value stored under a key. Every change is validated and creates a version that
                    you can roll back to.
                  </p>
                  {createButton}
                </>
              )}
            </Empty>
          ) : (
            <ConfigRows projectId={projectId} configs={items} />
          )
        }
      </QueryView>
      <LoadMore {...list} />
      {count !== undefined && !list.hasNextPage && <DeletedConfigs key={projectId} projectId={projectId} />}
    </Screen>
  );
}
