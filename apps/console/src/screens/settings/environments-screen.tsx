import { Button, Group } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { formatCount } from '@config-guardian/values';
import { projectProtectionQuery } from '../../api/change-requests';
import { Dialog } from '../../ui/dialog';
import { safeguardsQuery } from '../../api/rollouts';
import { InstanceCount } from '../../editing/publishing/connected-instances';
import { type Project, useCompleteFamily } from '../../ui/project-family';
import { EnvironmentBadge } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { TextLink } from '../../ui/links';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { Table, RowButton } from '../../ui/table';
import { UserText, UserNote } from '../../ui/user-text';
import { summarizeSafeguards } from '../protection/safeguards-section';
import { AddEnvironment } from './add-environment';
import { DeleteProject } from './delete-project';
import { ProjectForm } from './project-form';
import { usePermission } from '../../api/use-permission';

export function EnvironmentsScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/settings/environments' });
  const family = useCompleteFamily(projectId);
  const parentId = family.data?.parent?.id;
  const canCreate = usePermission(parentId, 'project.update');
  const [isCreating, createDialog] = useDisclosure();
  return (
    <Screen
      title="Environments"
      subtitle="Base holds the project’s default values. An environment gets them when you promote, and can override them."
      actions={
        canCreate && (
          <Button leftSection={<Icon name="add" />} onClick={createDialog.open}>
            Add environment
          </Button>
        )
      }
    >
      <QueryView query={family}>
        {({ accessible, inaccessible, hasEnvironments }) => (
          <>
            <Table columns={['Environment', 'Protection', 'Safeguards', 'Instances']} hasActions>
              {accessible.map((project) => (
                <EnvironmentRow key={project.id} project={project} />
              ))}
              {inaccessible.map((project) => (
                <tr key={project.id}>
                  <td>
                    <EnvironmentBadge project={project} />
                  </td>
                  <td colSpan={4} className="hint">
                    You have no role in <UserText>{project.name}</UserText>. Ask an admin there to add you.
                  </td>
                </tr>
              ))}
            </Table>
            {!canCreate && <p className="hint">Only the environments in which you have a role are listed.</p>}
            {canCreate && !hasEnvironments && (
              <p className="hint">No environments yet. Add staging to try configs before they reach production.</p>
            )}
          </>
        )}
      </QueryView>
      {isCreating && parentId && <AddEnvironment parentId={parentId} onClose={createDialog.close} />}
    </Screen>
  );
}

function EnvironmentRow({ project }: { project: Project }) {
  const { id: projectId, name, description, parentId } = project;
  const canEdit = usePermission(projectId, 'project.update');
  const [isEditing, editDialog] = useDisclosure();
  return (
    <tr>
      <td>
        <EnvironmentBadge project={project} />
        {parentId && description && <UserNote text={description} />}
      </td>
      <td>
        <QueryView query={useQuery(projectProtectionQuery(projectId))} height={16}>
          {({ approvals }) => (
            <TextLink to="/projects/$projectId/protection" params={{ projectId }} className="place-name">
              {approvals > 0 && <Icon name="protection" size={15} />}
              {approvals === 0 ? 'Not protected' : formatCount(approvals, 'approval')}
            </TextLink>
          )}
        </QueryView>
      </td>
      <td className="hint">
        <QueryView query={useQuery(safeguardsQuery(projectId))} height={16}>
          {summarizeSafeguards}
        </QueryView>
      </td>
      <td>
        <InstanceCount projectId={projectId}>{(count) => `${count} connected`}</InstanceCount>
      </td>
      <td className="col-narrow">
        {parentId && canEdit && (
          <Group gap="xs" wrap="nowrap">
            <RowButton label="Edit" target={name} onClick={editDialog.open} />
            <DeleteProject project={project} />
            <Dialog opened={isEditing} onClose={editDialog.close} title={`Edit ${name}`}>
              <ProjectForm project={project} onSaved={editDialog.close} />
            </Dialog>
          </Group>
        )}
      </td>
    </tr>
  );
}
