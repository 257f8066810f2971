import { useParams, useRouterState } from '@tanstack/react-router';
import { type ReactNode, useEffect, useRef } from 'react';
import { NavigationLink } from '../ui/links';
import { ScreenTabs } from '../ui/screen';
import { type Destination, useCurrentDestination, useDestinations } from './destinations';
import { EnvironmentTabs } from './environment-tabs';

const scopeLabels = {
  project: 'Whole project',
  environment: 'Per environment',
  deletion: 'Danger zone',
  system: 'System',
  account: 'Personal',
};

/** Lays out the sections of Settings as one page, in which each section has a URL. Other screens pass through. */
export function SettingsFrame({ children }: { children: ReactNode }) {
  const { projectId } = useParams({ strict: false });
  const section = useCurrentDestination();
  if (!section?.scope) return children;
  return (
    <div className="settings">
      <SectionList projectId={projectId} section={section} />
      {/* The key keeps one environment's unsaved form or revealed key from appearing under another. */}
      <div key={projectId} className="settings-section">
        <ScreenTabs
          value={section.scope === 'environment' && <EnvironmentTabs projectId={projectId} to={section.to} />}
        >
          {children}
        </ScreenTabs>
      </div>
    </div>
  );
}

interface SectionProps {
  readonly projectId: string | undefined;
  readonly section: Destination;
}

function SectionList({ projectId, section }: SectionProps) {
  const { projectScreens, globalScreens } = useDestinations(projectId);
  const screens: readonly Destination[] = projectId === undefined ? globalScreens : projectScreens;
  const listRef = useRef<HTMLElement>(null);
  const renderedUrl = useRouterState({ select: ({ resolvedLocation }) => resolvedLocation?.href });
  // On a narrow screen, the list is a row that scrolls. Wait for the router to restore its previous position first.
  useEffect(() => {
    requestAnimationFrame(() => {
      const link = listRef.current?.querySelector<HTMLElement>('[aria-current]');
      if (link) listRef.current?.scrollTo({ left: link.offsetLeft - link.offsetWidth });
    });
  }, [renderedUrl, screens.length]);
  return (
    <nav aria-label="Settings" ref={listRef}>
      {Object.entries(scopeLabels).map(([scope, scopeLabel]) => {
        const sections = screens.filter((screen) => screen.scope === scope);
        if (sections.length === 0) return null;
        return (
          <div key={scope}>
            <p className="entry-group">{scopeLabel}</p>
            {sections.map(({ icon, label, to }) => (
              <NavigationLink
                key={to}
                icon={icon}
                to={to}
                params={{ projectId }}
                activeOptions={{ exact: to !== section.to }}
              >
                {label}
              </NavigationLink>
            ))}
          </div>
        );
      })}
    </nav>
  );
}
