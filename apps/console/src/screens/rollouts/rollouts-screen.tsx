import { useInfiniteQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { rolloutsQuery } from '../../api/rollouts';
import { useProjectFamily } from '../../ui/project-family';
import { Empty } from '../../ui/empty';
import { BackLink } from '../../ui/links';
import { PagedView } from '../../ui/load-more';
import { Screen } from '../../ui/screen';
import { RolloutRows } from './rollout-rows';

/** Lists the rollouts of a project and its environments, or of all projects that the user can access. */
export function RolloutsScreen() {
  const { projectId } = useParams({ strict: false });
  const isGlobal = projectId === undefined;
  const current = useProjectFamily(projectId)?.current;
  const list = useInfiniteQuery({
    ...rolloutsQuery(current?.parentId ?? projectId),
    enabled: isGlobal || current !== undefined,
  });
  return (
    <Screen
      title={isGlobal ? 'All rollouts' : 'Rollouts'}
      subtitle="Changes that reach the instances in stages, and halt if those become unhealthy."
      back={
        <BackLink
          to={isGlobal ? '/requests' : '/projects/$projectId/requests'}
          params={{ projectId: projectId ?? '' }}
          label={isGlobal ? 'All change requests' : 'Change requests'}
        />
      }
    >
      <PagedView query={list} height={240}>
        {(rollouts) =>
          rollouts.length > 0 ? (
            <RolloutRows rollouts={rollouts} />
          ) : (
            <Empty icon="rollouts" title="No rollouts yet">
              When you publish a config, choose “Roll out in stages” to try the change on a few instances first.
            </Empty>
          )
        }
      </PagedView>
    </Screen>
  );
}
