import { useState } from 'react';
import { ConfigLink } from '../../ui/links';

const maxCollapsedKeys = 5;

interface SecretUsagesProps {
  readonly projectId: string;
  readonly keys: readonly string[];
}

/** The configs that reference a secret. */
export function SecretUsages({ projectId, keys }: SecretUsagesProps) {
  const [isExpanded, setIsExpanded] = useState(keys.length <= maxCollapsedKeys + 1);
  if (keys.length === 0) return <span className="missing">unused</span>;
  return (
    <>
      {(isExpanded ? keys : keys.slice(0, maxCollapsedKeys)).map((key, index) => (
        <span key={key}>
          {index > 0 && ', '}
          <ConfigLink config={{ projectId, key }} underline="always" />
        </span>
      ))}
      {!isExpanded && (
        <button type="button" className="link" onClick={() => setIsExpanded(true)}>
          and {keys.length - maxCollapsedKeys} more
        </button>
      )}
    </>
  );
}
