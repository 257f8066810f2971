import { Group, Stack } from '@mantine/core';
import { useQueries } from '@tanstack/react-query';
import type { Project } from '../../ui/project-family';
import { useAction } from '../../api/actions';
import { memberLeftoversQuery } from '../../api/deletion';
import { Avatar } from '../../ui/avatar';
import { environmentNameOf, EnvironmentBadge } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { Leftovers } from '../../ui/leftovers';
import { TextLink } from '../../ui/links';
import { MenuButton, MenuItem } from '../../ui/menu-button';
import { useConfirmDialog } from '../../ui/use-confirm-dialog';
import { UserText } from '../../ui/user-text';
import {
  applyChanges,
  describeUnmanaged,
  labelOf,
  listEnvironments,
  reportOutcome,
  revertChanges,
  type Role,
  roleChoices,
} from './roles';
import type { Access, MemberRoles } from './use-access';
import { queryClient } from '../../api/queries';
import { ConfirmButton } from '../../ui/confirm-button';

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

const RoleChanges = ({ member, selection }: { member: MemberRoles; selection: Selection }) => (
  <>
    <UserText>{labelOf(member)}</UserText> gets more access:
    <ul className="changes">
      {selection.projects.map((project) => (
        <li key={project.id}>
          <EnvironmentBadge project={project} /> {member.roles.get(project.id)?.role ?? 'no role'} → {selection.role}
        </li>
      ))}
    </ul>
  </>
);

/** A member's role in each environment, editable where the current user is an admin. */
export function MemberRow({ member, access }: { member: MemberRoles; access: Access }) {
  // The current user can open the `accessible` projects, and is an admin of the `managed` ones.
  const { accessible, managed, unmanaged, hasEnvironments } = access;
  const change = useAction({
    mutationFn: ({ shownMember, ...selection }: Selection & { readonly shownMember: MemberRoles }) =>
      setRole(shownMember, selection),
  });
  const { ask, dialog } = useConfirmDialog();
  const select = (selection: Selection): void => {
    const rankIn = ({ id }: Project): number => rankOf(member.roles.get(id)?.role);
    const onConfirm = (): void => change.mutate({ ...selection, shownMember: member });
    const grantsNoMoreAccess = selection.projects.every((project) => rankIn(project) >= rankOf(selection.role));
    if (grantsNoMoreAccess) onConfirm();
    else
      ask({
        label: `Grant the ${selection.role} role`,
        message: <RoleChanges {...{ member, selection }} />,
        onConfirm,
      });
  };
  const roleMenu = (projects: readonly Project[], caveats?: readonly string[]) => (
    <RoleMenu member={member} projects={projects} onSelect={(role) => select({ projects, role, caveats })} />
  );
  const baseRoleMenu = (base: Project) => <BaseRoleMenu {...{ member, access, base }} onSelect={select} />;
  return (
    <tr aria-busy={change.isPending}>
      <td>
        <Group gap="xs" wrap="nowrap">
          <Avatar name={member.name} />
          {member.teamId === undefined ? (
            <UserText>{member.name}</UserText>
          ) : (
            <TextLink to="/teams/$teamId" params={{ teamId: member.teamId }} c="inherit">
              <UserText>{member.name}</UserText>
            </TextLink>
          )}
          {member.kind !== 'user' && <span className="tag">{member.kind}</span>}
        </Group>
      </td>
      {accessible.map((project) => {
        const { role, higher, higherTeam } = member.roles.get(project.id) ?? {};
        const environment = environmentNameOf(project);
        const text = role ?? <span className="missing">no role</span>;
        return (
          <td key={project.id} className="access-cell" data-label={hasEnvironments ? environment : 'Role'}>
            {managed.includes(project) ? (
              <MenuButton
                className="access-role"
                aria-label={`Role of ${labelOf(member)} in ${environment}: ${role ?? 'no role'}`}
                menu={project.parentId === null ? baseRoleMenu(project) : roleMenu([project])}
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
            {higherTeam && (
              <div className="aside">
                {higherTeam.role} through team <UserText>{higherTeam.teamName}</UserText>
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
        {dialog}
      </td>
    </tr>
  );
}

/** A role with more access has a higher rank. Without a role, the rank is -1. */
const rankOf = (role: Role | undefined): number => roleChoices.findIndex((choice) => choice.role === role);

interface BaseRoleMenuProps {
  readonly member: MemberRoles;
  readonly access: Access;
  readonly base: Project;
  readonly onSelect: (selection: Selection) => void;
}

/** A lower role has two items, so that the user decides whether the member keeps a higher one in the environments. */
function BaseRoleMenu({ member, access: { managed, unmanaged }, base, onSelect }: BaseRoleMenuProps) {
  const roleIn = ({ id }: Project): Role | undefined => member.roles.get(id)?.role;
  return roleChoices.flatMap(({ role, description }) => {
    const item = (text: string, selection: Selection) => (
      <RoleItem
        key={`${role} ${text}`}
        role={role}
        description={text}
        isCurrent={roleIn(base) === role}
        onSelect={() => onSelect(selection)}
      />
    );
    const inBase = { projects: [base], role };
    const higher = managed.filter((project) => rankOf(roleIn(project)) > rankOf(role));
    const mayKeepHigherRoles = higher.includes(base) && higher.length + unmanaged.length > 1;
    if (!mayKeepHigherRoles) return [item(description, inBase)];
    return [
      item('In base and all environments', { projects: higher, role, caveats: describeUnmanaged(unmanaged) }),
      item('In base only', inBase),
    ];
  });
}

interface RoleItemProps {
  readonly role: Role | undefined;
  readonly description: string;
  readonly isCurrent: boolean;
  readonly onSelect: () => void;
}

const RoleItem = ({ role, description, isCurrent, onSelect }: RoleItemProps) => (
  <MenuItem role="menuitemradio" aria-checked={isCurrent} onClick={() => isCurrent || onSelect()}>
    <span>
      {role ?? 'no role'} <span className="aside">{description}</span>
    </span>
    {isCurrent && <Icon name="check" size={16} />}
  </MenuItem>
);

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
  return choices.map(({ role, description }) => (
    <RoleItem
      key={description}
      {...{ role, description }}
      isCurrent={projects.every(({ id }) => member.roles.get(id)?.role === role)}
      onSelect={() => onSelect(role)}
    />
  ));
}

/** Removes a member from a project and its environments. Lists the roles that they will lose, and offers an undo. */
function RemoveMember({ member, access }: { member: MemberRoles; access: Access }) {
  const { accessible, inaccessible, managed, unmanaged } = access;
  const refresh = useAction({
    mutationFn: () =>
      Promise.all(accessible.map(({ id }) => queryClient.invalidateQueries({ queryKey: ['project', id, 'roles'] }))),
  });
  // Revoking a role in the base project also revokes the roles in all its environments, in one write.
  const base = managed.find(({ id, parentId }) => parentId === null && member.roles.has(id));
  const changes = (base ? accessible : managed)
    .map((project) => ({ project, from: member.roles.get(project.id)?.role, to: undefined }))
    .filter(({ from }) => from);
  // The removal also reaches the `hidden` environments, which the current user cannot open. It skips `untouched` ones.
  const hidden = base ? inaccessible : [];
  const untouched = base
    ? []
    : unmanaged.filter((project) => member.roles.has(project.id) || inaccessible.includes(project));
  const removeRoles = async (): Promise<void> => {
    const outcome = await applyChanges(
      member,
      changes.filter(({ project }) => !base || project === base),
    );
    const applied = outcome.failed.length === 0 ? changes : outcome.applied;
    const undo = (): void => void revertChanges(member, applied, describeUnmanaged(hidden));
    reportOutcome(member, { ...outcome, applied }, { caveats: describeUnmanaged(untouched), undo });
  };
  const remove = useAction({ mutationFn: removeRoles });
  const message = (
    <>
      <UserText>{member.name}</UserText> will lose
      <ul className="changes">
        {changes.map(({ project, from }) => (
          <li key={project.id}>
            the {from} role in{' '}
            {project.parentId === null ? <UserText>{project.name}</UserText> : <EnvironmentBadge project={project} />}
          </li>
        ))}
        {hidden.length > 0 && (
          <li>
            any role in <UserText>{listEnvironments(hidden)}</UserText>, whose members you cannot see
          </li>
        )}
      </ul>
      {member.kind === 'user'
        ? access.members.some(({ kind }) => kind !== 'user') && 'Any role that they have through a team or group stays.'
        : `Users who have a role only through this ${member.kind} lose it immediately.`}
      {member.userId !== undefined && (
        <MemberLeftovers userId={member.userId} projects={base ? [base] : changes.map(({ project }) => project)} />
      )}
    </>
  );
  return (
    <ConfirmButton
      label="Remove"
      target={member.name}
      message={message}
      onOpenChange={(isOpen) => isOpen && refresh.mutate()}
      isReady={refresh.isSuccess}
      onConfirm={() => remove.mutate()}
    />
  );
}

/** The result for a base project includes its environments. */
function MemberLeftovers({ userId, projects }: { readonly userId: string; readonly projects: readonly Project[] }) {
  const results = useQueries({ queries: projects.map(({ id }) => memberLeftoversQuery(id, userId)) });
  const found = results.flatMap(({ data }) => data ?? []);
  if (results.some(({ isError }) => isError))
    return <p className="hint">The API keys and webhooks that they created could not be listed.</p>;
  return (
    <Stack gap="xs" mt="sm">
      <Leftovers
        apiKeys={found.flatMap(({ apiKeys }) => apiKeys)}
        webhooks={found.flatMap(({ webhooks }) => webhooks)}
        approverLists={found.flatMap(({ approverLists }) => approverLists)}
      />
    </Stack>
  );
}
