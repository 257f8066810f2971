import { type ReactNode, useId } from 'react';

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
