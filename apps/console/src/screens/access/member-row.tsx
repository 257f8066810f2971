import { Group } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import type { Project } from '../../ui/project-family';
import { Avatar } from '../../ui/avatar';
import { environmentNameOf } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { MenuButton, MenuItem } from '../../ui/menu-button';
import { UserText } from '../../ui/user-text';
import { RemoveMember } from './remove-member';
import type { Role } from './roles';
import { applyChanges, describeUnmanaged, labelOf, reportOutcome, revertChanges, roleChoices } from './roles';
import type { Access, MemberRoles } from './use-access';

interface Selection {
  readonly projects: readonly Project[];
  readonly role: Role | undefined;
  readonly caveats?: readonly string[];
}

async function setRole(member: MemberRoles, { projects, role, caveats }: Selection): Promise<void> {
  const changes = projects.map((project) => ({ project, from: member.roles.get(project.id)?.role, to: role }));
  const outcome = await applyChanges(member, changes);
  // Revoking a new role in the base project would also revoke the member's older roles in its environments.
  const canUndo = outcome.applied.every(({ project, from }) => from !== undefined || project.parentId !== null);
  reportOutcome(member, outcome, {
    caveats,
    ...(canUndo && { undo: () => void revertChanges(member, outcome.applied) }),
  });
}

/** A member's role in each environment, editable where the current user is an admin. */
export function MemberRow({ member, access }: { member: MemberRoles; access: Access }) {
  const { accessible, managed, unmanaged, hasEnvironments } = access;
  const change = useMutation({ mutationFn: (selection: Selection) => setRole(member, selection) });
  const roleMenu = (projects: readonly Project[], caveats?: readonly string[]) => (
    <RoleMenu member={member} projects={projects} onSelect={(role) => change.mutate({ projects, role, caveats })} />
  );
  return (
    <tr aria-busy={change.isPending}>
      <td>
        <Group gap="xs" wrap="nowrap">
          <Avatar name={member.name} />
          <UserText>{member.name}</UserText>
          {member.kind === 'group' && <span className="tag">group</span>}
        </Group>
      </td>
      {accessible.map((project) => {
        const { role, higher } = member.roles.get(project.id) ?? {};
        const environment = environmentNameOf(project);
        const text = role ?? <span className="missing">no role</span>;
        return (
          <td key={project.id} className="access-cell" data-label={hasEnvironments ? environment : 'Role'}>
            {managed.includes(project) ? (
              <MenuButton
                className="access-role"
                aria-label={`Role of ${labelOf(member)} in ${environment}: ${role ?? 'no role'}`}
                menu={roleMenu([project])}
              >
                {text} <Icon name="down" size={12} />
              </MenuButton>
            ) : (
              <span className="access-role">{text}</span>
            )}
            {higher && (
              <div className="aside">
                {higher.role} through group <UserText>{higher.group}</UserText>
              </div>
            )}
          </td>
        );
      })}
      <td className="col-narrow">
        <Group gap={4} wrap="nowrap" justify="flex-end">
          {managed.length > 1 && (
            <MenuButton
              className="access-role hint"
              aria-label={`Set all roles of ${labelOf(member)}`}
              menu={roleMenu(managed, describeUnmanaged(unmanaged))}
            >
              Set all <Icon name="down" size={12} />
            </MenuButton>
          )}
          {managed.some(({ id }) => member.roles.has(id)) && <RemoveMember member={member} access={access} />}
        </Group>
      </td>
    </tr>
  );
}

interface RoleMenuProps {
  readonly member: MemberRoles;
  readonly projects: readonly Project[];
  readonly onSelect: (role: Role | undefined) => void;
}

function RoleMenu({ member, projects, onSelect }: RoleMenuProps) {
  // A removal from several environments, or from the base project and thus from all, needs the confirmation of Remove.
  const canRevoke = projects.length === 1 && projects[0]?.parentId !== null;
  const choices = [
    ...roleChoices,
    ...(canRevoke ? [{ role: undefined, description: 'In this environment only' }] : []),
  ];
  return choices.map(({ role, description }) => {
    const isCurrent = projects.every(({ id }) => member.roles.get(id)?.role === role);
    return (
      <MenuItem
        key={description}
        role="menuitemradio"
        aria-checked={isCurrent}
        onClick={() => isCurrent || onSelect(role)}
      >
        <span>
          {role ?? 'no role'} <span className="aside">{description}</span>
        </span>
        {isCurrent && <Icon name="check" size={16} />}
      </MenuItem>
    );
  });
}
