import { useInfiniteQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { pagedConfigSearchQuery } from '../../api/search';
import { SearchMatches, Highlighted, searchTermsOf } from '../../shell/search-matches';
import { QualifiedName, useProjectInfos } from '../../editing/publishing/project-info';
import { Empty } from '../../ui/empty';
import { Filter } from '../../ui/filter';
import { TextLink } from '../../ui/links';
import { PagedView } from '../../ui/load-more';
import { Screen } from '../../ui/screen';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { ReplaceDialog } from './replace-dialog';
import { OpenButton } from '../../ui/dialog-buttons';

/** Searches the configs of all projects that the user can access. */
export function SearchScreen() {
  const { q = '' } = useSearch({ from: '/search' });
  const navigate = useNavigate();
  const list = useInfiniteQuery({ ...pagedConfigSearchQuery(q), enabled: q !== '' });
  const projectInfos = useProjectInfos((list.data ?? []).map(({ projectId }) => projectId));
  const words = searchTermsOf(q);
  return (
    <Screen
      title="Search"
      subtitle="Searches keys, field names and values in all your projects, production first. Secrets are not searched."
      actions={<OpenButton label="Replace">{(onClose) => <ReplaceDialog find={q} onClose={onClose} />}</OpenButton>}
    >
      <Filter
        label="Search in all projects"
        placeholder="e.g. checkout timeout production"
        value={q}
        onChange={(text) => void navigate({ to: '/search', search: { q: text }, replace: true })}
      />
      {q === '' ? (
        <Empty icon="search" title="Search your configs">
          Enter a key, a value or part of a name, or combine several.
        </Empty>
      ) : (
        <PagedView query={list} height={240}>
          {(items) =>
            items.length === 0 ? (
              <Empty icon="search" title="No results">
                Try fewer search terms. All of them must match.
              </Empty>
            ) : (
              <Table columns={['Config', 'Matches', 'Project']}>
                {items.map(({ projectId, key, matches = [], moreMatches }) => {
                  const projectInfo = projectInfos.get(projectId);
                  return (
                    <tr key={`${projectId} ${key}`}>
                      <td className="row-link">
                        <TextLink
                          to="/projects/$projectId/configs/$key"
                          params={{ projectId, key }}
                          fw={500}
                          c="inherit"
                        >
                          <UserText isCode>{Highlighted({ text: key, words })}</UserText>
                        </TextLink>
                      </td>
                      <td className="col-wide">
                        {matches.length > 0 && <SearchMatches values={matches} moreCount={moreMatches} words={words} />}
                      </td>
                      <td>{projectInfo && <QualifiedName info={projectInfo} />}</td>
                    </tr>
                  );
                })}
              </Table>
            )
          }
        </PagedView>
      )}
    </Screen>
  );
}
