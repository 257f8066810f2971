import { Button, Group, Skeleton } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { permissions } from '../../api/queries';
import type { Project } from '../../shell/family';
import { useFamily } from '../../shell/family';
import { Empty } from '../../ui/empty';
import { Icon } from '../../ui/icons';
import { Screen } from '../../ui/screen';
import { PromoteDialog } from '../promotion/promote-dialog';
import { useTargets } from '../promotion/use-targets';
import { ConfigGrid } from './config-grid';
import { CreateEnvironment } from './create-environment';
import { DeleteProject } from './delete-project';

/** With more environments than this, there is a single button and the dialog asks for the target. */
const mostButtons = 3;

/** Compares the configs of a project with those of its environments, and promotes them. */
export function EnvironmentsScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/environments' });
  const family = useFamily(projectId);
  const parentId = family?.parent?.id;
  const { data: may } = useQuery({ ...permissions(parentId ?? ''), enabled: parentId !== undefined });
  const [isCreating, creating] = useDisclosure();
  const [chosen, setChosen] = useState<readonly Project[]>([]);
  const targets = useTargets(family);
  if (!family) return <Skeleton h={240} />;
  const { here, parent, all, closed } = family;
  if (!parent)
    return (
      <Empty icon="environments" title="You only have access to this environment">
        To see the base project that its configs come from, you need a role there.
      </Empty>
    );
  const create = may?.permissions.includes('project.update') && (
    <Button leftSection={<Icon name="add" />} onClick={creating.open}>
      Create environment
    </Button>
  );
  const environments = all.filter(({ id }) => id !== parent.id);
  const isFirst = closed.length === 0 && may?.permissions.includes('role.grant') === true;
  const names = closed.map(({ environment }) => environment).join(', ');
  return (
    <Screen
      title="Environments"
      about="An environment gets its configs when you promote them from the base project, and can override individual values."
      actions={
        <>
          <DeleteProject key={here.id} project={here} />
          {environments.length > 0 && create}
        </>
      }
    >
      {environments.length === 0 ? (
        may && (
          <Empty icon="environments" title={isFirst ? 'No environments yet' : 'No environments that you can access'}>
            <p>
              {isFirst
                ? 'Try configs in staging before they reach production.'
                : `${names ? `You have no role in ${names}` : 'There may be some that you cannot see'}. Each ` +
                  'environment has its own members, and its administrators can add you.'}
            </p>
            {create}
          </Empty>
        )
      ) : (
        <>
          <Group gap="sm">
            {targets.length > mostButtons ? (
              <Button variant="default" onClick={() => setChosen(targets.filter(({ id }) => id !== here.id))}>
                Promote
              </Button>
            ) : (
              targets.map((environment) => (
                <Button key={environment.id} variant="default" onClick={() => setChosen([environment])}>
                  Promote to {environment.environment}
                </Button>
              ))
            )}
          </Group>
          <ConfigGrid here={projectId} parent={parent} environments={environments} />
          {names && <p>You have no role in {names}. Ask an administrator there to add you.</p>}
        </>
      )}
      {isCreating && <CreateEnvironment parentId={parent.id} onClose={creating.close} />}
      {chosen.length > 0 && <PromoteDialog family={family} targets={chosen} onClose={() => setChosen([])} />}
    </Screen>
  );
}
