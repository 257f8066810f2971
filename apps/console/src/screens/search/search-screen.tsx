import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { everyFound } from '../../api/search';
import { FoundValues, Marked, wordsOf } from '../../shell/found-values';
import { PlaceName, usePlaces } from '../../shell/places';
import { Awaited } from '../../ui/awaited';
import { Empty } from '../../ui/empty';
import { Filter } from '../../ui/filter';
import { TextLink } from '../../ui/links';
import { More } from '../../ui/more';
import { Screen } from '../../ui/screen';
import { Written } from '../../ui/written-text';
import { ReplaceDialog } from './replace-dialog';

/** Searches the configs of all projects that the user can access. */
export function SearchScreen() {
  const { q = '' } = useSearch({ from: '/search' });
  const navigate = useNavigate();
  const list = useInfiniteQuery({ ...everyFound(q), enabled: q !== '' });
  const places = usePlaces((list.data ?? []).map(({ projectId }) => projectId));
  const words = wordsOf(q);
  const [isReplacing, replacing] = useDisclosure();
  return (
    <Screen
      title="Search"
      about="Searches keys, field names and values in all your projects, production first. Secrets are not searched."
      actions={
        (list.data?.length ?? 0) > 0 && (
          <Button variant="default" onClick={replacing.open}>
            Replace
          </Button>
        )
      }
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
        <Awaited answer={list} height={240}>
          {(found) =>
            found.length === 0 ? (
              <Empty icon="search" title="No results">
                Try fewer search terms. All of them must match.
              </Empty>
            ) : (
              <table className="rows">
                <thead>
                  <tr>
                    <th>Config</th>
                    <th>Matches</th>
                    <th>Project</th>
                  </tr>
                </thead>
                <tbody>
                  {found.map(({ projectId, key, matches = [] }) => {
                    const place = places.get(projectId);
                    return (
                      <tr key={`${projectId} ${key}`}>
                        <td className="row-link">
                          <TextLink to="/projects/$projectId/configs/$key" params={{ projectId, key }} fw={600}>
                            <Written isCode>{Marked({ text: key, words })}</Written>
                          </TextLink>
                        </td>
                        <td className="col-wide">
                          {matches.length > 0 && <FoundValues values={matches} words={words} />}
                        </td>
                        <td>{place && <PlaceName place={place} />}</td>
                      </tr>
                    );
                  })}
                </tbody>
              </table>
            )
          }
        </Awaited>
      )}
      {q !== '' && <More {...list} />}
      {isReplacing && <ReplaceDialog find={q} onClose={replacing.close} />}
    </Screen>
  );
}
