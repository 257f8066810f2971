import { ActionIcon, Burger, Button, Group, Menu, UnstyledButton } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Link, useMatches, useParams } from '@tanstack/react-router';
import { nodeUrl } from '../address';
import { login } from '../api/login';
import { projects } from '../api/queries';
import { waitingRequests } from '../api/requests';
import { useSubject } from '../api/subject';
import { isAnythingEdited } from '../document/drafts';
import mark from '../icon.svg';
import { EnvironmentBadge, environmentOf } from '../ui/environment';
import { Icon } from '../ui/icons';
import { MenuLink } from '../ui/links';
import { tellTrouble } from '../ui/notices';
import { Question } from '../ui/question';
import { withMarks, Written } from '../ui/written-text';
import { useDestinations } from './destinations';
import type { Family } from './family';
import { useFamily } from './family';
import { openPalette } from './palette';

interface HeaderProps {
  readonly isMenuOpen: boolean;
  readonly onMenu: () => void;
}

export function Header({ isMenuOpen, onMenu }: HeaderProps) {
  const { projectId } = useParams({ strict: false });
  const family = useFamily(projectId);
  const { data: waiting = [] } = useQuery(waitingRequests());
  return (
    <header>
      <Group h="100%" px="sm" gap="sm" wrap="nowrap">
        <span className="burger" data-waiting={(!isMenuOpen && waiting.length > 0) || undefined}>
          <Burger
            opened={isMenuOpen}
            onClick={onMenu}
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
          <Place family={family} />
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
function Place({ family }: { family: Family | undefined }) {
  const { key, projectId } = useParams({ strict: false });
  const name = family && (family.parent ?? family.here).name;
  const { ofProject } = useDestinations(projectId);
  const screen = useMatches({ select: (matches) => matches.at(-1)?.fullPath });
  const same = ofProject.find(({ to }) => to === screen)?.to ?? '/projects/$projectId/configs';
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
              {name === undefined ? 'Projects' : withMarks(name)}
            </span>
            <Icon name="down" size={16} />
          </UnstyledButton>
        </Menu.Target>
        <Menu.Dropdown>
          <OtherProjects />
        </Menu.Dropdown>
      </Menu>
      {family?.isDivided && (
        <Menu position="bottom-start" width={280}>
          <Menu.Target>
            <UnstyledButton aria-label={`Environment: ${environmentOf(family.here)}. Switch`} className="switch">
              <EnvironmentBadge project={family.here} />
              <Icon name="down" size={16} />
            </UnstyledButton>
          </Menu.Target>
          <Menu.Dropdown>
            <Menu.Label>{key === undefined ? 'Go to' : 'Go to this config in'}</Menu.Label>
            {family.all.map((project) => (
              <MenuLink
                key={project.id}
                to={key === undefined ? same : '/projects/$projectId/configs/$key'}
                params={{ projectId: project.id, key }}
                search={key === undefined ? true : {}}
                rightSection={project.id === family.here.id && <Icon name="check" size={16} />}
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

const mostProjects = 8;

function OtherProjects() {
  const { data: all = [] } = useInfiniteQuery(projects());
  return (
    <>
      <Menu.Label>Go to</Menu.Label>
      {all.slice(0, mostProjects).map(({ id, name }) => (
        <MenuLink key={id} to="/projects/$projectId/configs" params={{ projectId: id }}>
          <Written>{name}</Written>
        </MenuLink>
      ))}
      <Menu.Divider />
      {all.length > mostProjects && <Menu.Item onClick={openPalette}>Find another project</Menu.Item>}
      <MenuLink to="/">All projects</MenuLink>
    </>
  );
}

function Account() {
  const state = useSubject(login.state);
  const email = state.is === 'signedIn' ? state.user.email : '';
  const [isAsking, asking] = useDisclosure();
  const signOut = (): void => void login.end().catch(tellTrouble);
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
            <Written>{email}</Written>
          </Menu.Label>
          <MenuLink to="/account">Sessions and tokens</MenuLink>
          <Menu.Item component="a" href={`${nodeUrl}/docs`}>
            API documentation
          </Menu.Item>
          <Menu.Divider />
          <Menu.Item onClick={() => (isAnythingEdited() ? asking.open() : signOut())}>Sign out</Menu.Item>
        </Menu.Dropdown>
      </Menu>
      <Question isOpen={isAsking} onClose={asking.close} label="Sign out" onConfirm={signOut}>
        Your unpublished drafts in this tab will be lost.
      </Question>
    </>
  );
}
