import { ActionIcon, Burger, Button, Group, Menu, UnstyledButton } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Link, useMatches, useParams } from '@tanstack/react-router';
import { nodeUrl } from '../urls';
import { login } from '../api/login';
import { reachableProjectsQuery } from '../api/queries';
import { waitingChangeRequestsQuery } from '../api/change-requests';
import { useSubject } from '../api/subject';
import { hasDrafts } from '../document/drafts';
import mark from '../icon.svg';
import { EnvironmentBadge, environmentNameOf, listedNameOf } from '../ui/environment';
import { Icon } from '../ui/icons';
import { MenuLink } from '../ui/links';
import { notifyError } from '../ui/notices';
import { ConfirmDialog } from '../ui/confirm-dialog';
import { revealBidiControls, UserText } from '../ui/user-text';
import { useDestinations } from './destinations';
import type { ProjectFamily } from './project-family';
import { useProjectFamily } from './project-family';
import { openPalette } from './palette';

interface HeaderProps {
  readonly isMenuOpen: boolean;
  readonly onToggleMenu: () => void;
}

export function Header({ isMenuOpen, onToggleMenu }: HeaderProps) {
  const { projectId } = useParams({ strict: false });
  const family = useProjectFamily(projectId);
  const { data: waiting = [] } = useQuery(waitingChangeRequestsQuery());
  return (
    <header>
      <Group h="100%" px="sm" gap="sm" wrap="nowrap">
        <span className="burger" data-waiting={(!isMenuOpen && waiting.length > 0) || undefined}>
          <Burger
            opened={isMenuOpen}
            onClick={onToggleMenu}
            size="sm"
            aria-label={isMenuOpen ? 'Close menu' : 'Open menu'}
            aria-expanded={isMenuOpen}
          />
        </span>
        <Link to="/" className="brand" aria-label="Config Guardian: all projects">
          <img src={mark} width={26} height={26} alt="" />
          <span>Config Guardian</span>
        </Link>
        <Group gap="xs" wrap="nowrap" className="place">
          <ProjectSwitcher family={family} />
        </Group>
        <Button
          variant="default"
          onClick={openPalette}
          leftSection={<Icon name="search" size={16} />}
          className="search"
          aria-label="Search Ctrl K"
        >
          <span>Search</span> <kbd>Ctrl K</kbd>
        </Button>
        <Account />
      </Group>
    </header>
  );
}

/** The current project and environment, with menus for switching. */
function ProjectSwitcher({ family }: { family: ProjectFamily | undefined }) {
  const { key, projectId } = useParams({ strict: false });
  const name = family && (family.parent ?? family.current).name;
  const { projectScreens } = useDestinations(projectId);
  const screen = useMatches({ select: (matches) => matches.at(-1)?.fullPath });
  const sameScreen = projectScreens.find(({ to }) => to === screen)?.to ?? '/projects/$projectId/configs';
  return (
    <>
      <Menu position="bottom-start" width={280}>
        <Menu.Target>
          <UnstyledButton
            aria-label={name === undefined ? 'Projects: switch' : `Project: ${name}. Switch`}
            title={name}
            className="switch project"
          >
            <span className="clipped" dir="auto">
              {name === undefined ? 'Projects' : revealBidiControls(name)}
            </span>
            <Icon name="down" size={16} />
          </UnstyledButton>
        </Menu.Target>
        <Menu.Dropdown>
          <OtherProjects />
        </Menu.Dropdown>
      </Menu>
      {family?.hasEnvironments && (
        <Menu position="bottom-start" width={280}>
          <Menu.Target>
            <UnstyledButton aria-label={`Environment: ${environmentNameOf(family.current)}. Switch`} className="switch">
              <EnvironmentBadge project={family.current} />
              <Icon name="down" size={16} />
            </UnstyledButton>
          </Menu.Target>
          <Menu.Dropdown>
            <Menu.Label>{key === undefined ? 'Go to' : 'Go to this config in'}</Menu.Label>
            {family.accessible.map((project) => (
              <MenuLink
                key={project.id}
                to={key === undefined ? sameScreen : '/projects/$projectId/configs/$key'}
                params={{ projectId: project.id, key }}
                search={key === undefined ? true : {}}
                rightSection={project.id === family.current.id && <Icon name="check" size={16} />}
              >
                <EnvironmentBadge project={project} />
              </MenuLink>
            ))}
          </Menu.Dropdown>
        </Menu>
      )}
    </>
  );
}

const maxProjects = 8;

function OtherProjects() {
  const { data: all = [] } = useInfiniteQuery(reachableProjectsQuery());
  return (
    <>
      <Menu.Label>Go to</Menu.Label>
      {all.slice(0, maxProjects).map(({ id, ...project }) => (
        <MenuLink key={id} to="/projects/$projectId/configs" params={{ projectId: id }}>
          <UserText>{listedNameOf(project)}</UserText>
        </MenuLink>
      ))}
      <Menu.Divider />
      {all.length > maxProjects && <Menu.Item onClick={openPalette}>Find another project</Menu.Item>}
      <MenuLink to="/">All projects</MenuLink>
    </>
  );
}

function Account() {
  const state = useSubject(login.state);
  const email = state.status === 'signedIn' ? state.user.email : '';
  const [isConfirming, confirmation] = useDisclosure();
  const signOut = (): void => void login.signOut().catch(notifyError);
  return (
    <>
      <Menu position="bottom-end" width={260}>
        <Menu.Target>
          <ActionIcon variant="default" size="lg" radius="xl" aria-label="Your account">
            <Icon name="account" />
          </ActionIcon>
        </Menu.Target>
        <Menu.Dropdown>
          <Menu.Label>
            <UserText>{email}</UserText>
          </Menu.Label>
          <MenuLink to="/account">Sessions and tokens</MenuLink>
          <Menu.Item component="a" href={`${nodeUrl}/docs`}>
            API documentation
          </Menu.Item>
          <Menu.Divider />
          <Menu.Item onClick={() => (hasDrafts() ? confirmation.open() : signOut())}>Sign out</Menu.Item>
        </Menu.Dropdown>
      </Menu>
      <ConfirmDialog isOpen={isConfirming} onClose={confirmation.close} label="Sign out" onConfirm={signOut}>
        Your unpublished drafts in this tab will be lost.
      </ConfirmDialog>
    </>
  );
}
