import { Button, Group, Skeleton } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { projectPermissionsQuery } from '../../api/queries';
import type { Project } from '../../shell/project-family';
import { useProjectFamily } from '../../shell/project-family';
import { Empty } from '../../ui/empty';
import { Icon } from '../../ui/icons';
import { Screen } from '../../ui/screen';
import { PromoteDialog } from '../promotion/promote-dialog';
import { usePromotionTargets } from '../promotion/use-promotion-targets';
import { ConfigGrid } from './config-grid';
import { CreateEnvironment } from '../settings/create-environment';
import { DeleteProject } from '../settings/delete-project';
import { ProtectionOverview } from '../settings/protection-overview';

/** With more environments than this, there is a single button and the dialog asks for the target. */
const maxPromoteButtons = 3;

/** Compares the configs of a project with those of its environments, and promotes them. */
export function EnvironmentsScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/environments' });
  const family = useProjectFamily(projectId);
  const parentId = family?.parent?.id;
  const { data: access } = useQuery({ ...projectPermissionsQuery(parentId ?? ''), enabled: parentId !== undefined });
  const [isCreating, createDialog] = useDisclosure();
  const [promotionTargets, setPromotionTargets] = useState<readonly Project[]>([]);
  const targets = usePromotionTargets(family);
  if (!family) return <Skeleton h={240} />;
  const { current, parent, accessible, inaccessible } = family;
  if (!parent)
    return (
      <Empty icon="environments" title="You only have access to this environment">
        To see the base project that its configs come from, you need a role there.
      </Empty>
    );
  const createButton = access?.permissions.includes('project.update') && (
    <Button leftSection={<Icon name="add" />} onClick={createDialog.open}>
      Create environment
    </Button>
  );
  const environments = accessible.filter(({ id }) => id !== parent.id);
  const hasNoEnvironments = inaccessible.length === 0 && access?.permissions.includes('role.grant') === true;
  const inaccessibleNames = inaccessible.map(({ environment }) => environment).join(', ');
  return (
    <Screen
      title="Environments"
      subtitle="An environment gets its configs when you promote them from the base project, and can override individual values."
      actions={
        <>
          <DeleteProject key={current.id} project={current} />
          {environments.length > 0 && createButton}
        </>
      }
    >
      {environments.length === 0 ? (
        access && (
          <Empty
            icon="environments"
            title={hasNoEnvironments ? 'No environments yet' : 'No environments that you can access'}
          >
            <p>
              {hasNoEnvironments
                ? 'Try configs in staging before they reach production.'
                : `${inaccessibleNames ? `You have no role in ${inaccessibleNames}` : 'There may be some that you cannot see'}. Each ` +
                  'environment has its own members, and its administrators can add you.'}
            </p>
            {createButton}
          </Empty>
        )
      ) : (
        <>
          <Group gap="sm">
            {targets.length > maxPromoteButtons ? (
              <Button
                variant="default"
                onClick={() => setPromotionTargets(targets.filter(({ id }) => id !== current.id))}
              >
                Promote
              </Button>
            ) : (
              targets.map((environment) => (
                <Button key={environment.id} variant="default" onClick={() => setPromotionTargets([environment])}>
                  Promote to {environment.environment}
                </Button>
              ))
            )}
          </Group>
          <ProtectionOverview projects={accessible} />
          <ConfigGrid currentProjectId={projectId} parent={parent} environments={environments} />
          {inaccessibleNames && <p>You have no role in {inaccessibleNames}. Ask an administrator there to add you.</p>}
        </>
      )}
      {isCreating && <CreateEnvironment parentId={parent.id} onClose={createDialog.close} />}
      {promotionTargets.length > 0 && (
        <PromoteDialog family={family} targets={promotionTargets} onClose={() => setPromotionTargets([])} />
      )}
    </Screen>
  );
}
