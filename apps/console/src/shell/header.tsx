import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { lazy, Suspense } from 'react';
import { nodeUrl } from '../api/urls';
import { login } from '../api/login';
import { reachableProjectsQuery } from '../api/queries';
import { waitingChangeRequestsQuery } from '../api/change-requests';
import { useSubject } from '../api/subject';
import { hasDrafts } from '../editing/document/drafts';
import { Avatar } from '../ui/avatar';
import { EnvironmentBadge, environmentNameOf, listedNameOf } from '../ui/environment';
import { Icon } from '../ui/icons';
import { MenuButton, MenuItem, MenuLink } from '../ui/menu-button';
import { notifyError } from '../ui/notices';
import { revealBidiControls, UserText } from '../ui/user-text';
import { useCurrentDestination } from './destinations';
import { type ProjectFamily, useProjectFamily } from '../ui/project-family';
import { useLastEnvironments } from './last-environment';
import { openPalette } from './palette';

const ConfirmDialog = lazy(async () => ({ default: (await import('../ui/confirm-dialog')).ConfirmDialog }));

interface HeaderProps {
  readonly isMenuOpen: boolean;
  readonly onToggleMenu: () => void;
}

export function Header({ isMenuOpen, onToggleMenu }: HeaderProps) {
  const { projectId } = useParams({ strict: false });
  const family = useProjectFamily(projectId);
  const { data: waiting = [] } = useQuery(waitingChangeRequestsQuery());
  const name = family?.name;
  return (
    <header>
      <button
        type="button"
        className="switch burger"
        data-waiting={(!isMenuOpen && waiting.length > 0) || undefined}
        onClick={onToggleMenu}
        aria-label={isMenuOpen ? 'Close menu' : 'Open menu'}
        aria-expanded={isMenuOpen}
      >
        <Icon name={isMenuOpen ? 'remove' : 'menu'} />
      </button>
      <div className="place">
        <MenuButton
          aria-label={name === undefined ? 'Projects: switch' : `Project: ${name}. Switch`}
          title={name}
          className="switch"
          menu={<ProjectMenuItems />}
        >
          <span className="clipped" dir="auto">
            {name === undefined ? 'Projects' : revealBidiControls(name)}
          </span>
          <Icon name="down" size={14} />
        </MenuButton>
        {family?.hasEnvironments && <EnvironmentSwitcher family={family} />}
      </div>
      <button type="button" onClick={openPalette} className="switch search" aria-label="Search Ctrl K">
        <Icon name="search" size={15} />
        <span>Search</span> <kbd>Ctrl K</kbd>
      </button>
      <Account />
    </header>
  );
}

/** The current environment, with a menu that opens the same screen in another one. */
function EnvironmentSwitcher({ family: { current, accessible } }: { family: ProjectFamily }) {
  const { key: configKey } = useParams({ strict: false });
  const isConfigOpen = configKey !== undefined;
  const screen = useCurrentDestination();
  // Only settings screens have a scope. Unless it is one environment, there is nothing to switch.
  if (screen?.scope && screen.scope !== 'environment') return null;
  const menu = (
    <>
      <p>{isConfigOpen ? 'Go to this config in' : 'Go to'}</p>
      {accessible.map((project) => (
        <MenuLink
          key={project.id}
          to={isConfigOpen ? '/projects/$projectId/configs/$key' : (screen?.to ?? '/projects/$projectId/configs')}
          params={{ projectId: project.id, key: configKey }}
          // `true` keeps the URL's filters. A config's parameters are dropped, as versions differ by environment.
          search={isConfigOpen ? {} : true}
        >
          <EnvironmentBadge project={project} />
          {project.id === current.id && <Icon name="check" size={16} />}
        </MenuLink>
      ))}
    </>
  );
  return (
    <MenuButton aria-label={`Environment: ${environmentNameOf(current)}. Switch`} className="switch" menu={menu}>
      <EnvironmentBadge project={current} />
      <Icon name="down" size={14} />
    </MenuButton>
  );
}

const maxListedProjects = 8;

/** Links to the first few projects. Each opens in the environment where the user last worked. */
function ProjectMenuItems() {
  const { data: all = [] } = useInfiniteQuery(reachableProjectsQuery());
  const shown = all.slice(0, maxListedProjects);
  const { projectIdToOpen } = useLastEnvironments(shown);
  return (
    <>
      <p>Go to</p>
      {shown.map(({ id, ...project }) => (
        <MenuLink key={id} to="/projects/$projectId/configs" params={{ projectId: projectIdToOpen(id) }}>
          <UserText>{listedNameOf(project)}</UserText>
        </MenuLink>
      ))}
      <hr />
      {all.length > maxListedProjects && <MenuItem onClick={openPalette}>Find another project</MenuItem>}
      <MenuLink to="/">All projects</MenuLink>
    </>
  );
}

function Account() {
  const state = useSubject(login.state);
  const email = state.status === 'signedIn' ? state.user.email : '';
  const [isConfirming, confirmation] = useDisclosure();
  const signOut = (): void => void login.signOut().catch(notifyError);
  const menu = (
    <>
      <p>
        <UserText>{email}</UserText>
      </p>
      <MenuLink to="/account">Sessions and tokens</MenuLink>
      <a role="menuitem" href={`${nodeUrl}/docs`}>
        API documentation
      </a>
      <hr />
      <MenuItem onClick={() => (hasDrafts() ? confirmation.open() : signOut())}>Sign out</MenuItem>
    </>
  );
  return (
    <>
      <MenuButton className="switch" aria-label="Your account" menu={menu}>
        <Avatar name={email} />
      </MenuButton>
      <Suspense>
        {isConfirming && (
          <ConfirmDialog isOpen onClose={confirmation.close} label="Sign out" onConfirm={signOut}>
            Your unpublished drafts in this tab will be lost.
          </ConfirmDialog>
        )}
      </Suspense>
    </>
  );
}
