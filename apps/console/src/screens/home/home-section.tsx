import { useId } from 'react';
import type { ReactNode } from 'react';
import { EnvironmentBadge } from '../../ui/environment';
import { UserText } from '../../ui/user-text';

interface HomeSectionProps {
  readonly title: string;
  readonly count?: number;
  readonly link?: ReactNode;
  readonly className?: string;
  readonly children: ReactNode;
}

export function HomeSection({ title, count, link, className = '', children }: HomeSectionProps) {
  const id = useId();
  return (
    <section className={`home-section ${className}`} aria-labelledby={id}>
      <div className="home-heading">
        <h2 id={id}>{title}</h2>
        {Boolean(count) && <span className="home-meta">{count}</span>}
        {link}
      </div>
      {children}
    </section>
  );
}

interface ScopeProps {
  readonly projectName: string | null;
  readonly environment: string | null;
  /** The number of projects that the change affects, including this one. */
  readonly count: number;
}

/** Names the project and environment of a change. */
export const Scope = ({ projectName, environment, count }: ScopeProps) => (
  <span>
    <UserText>{projectName ?? ''}</UserText> {environment !== null && <EnvironmentBadge project={{ environment }} />}
    {count > 1 && ` and ${count - 1} more`}
  </span>
);
