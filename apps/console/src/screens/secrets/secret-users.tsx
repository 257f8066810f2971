import { useState } from 'react';
import { TextLink } from '../../ui/links';
import { Written } from '../../ui/written-text';

const atFirst = 5;

interface SecretUsersProps {
  readonly projectId: string;
  readonly keys: readonly string[];
}

/** The configs that reference a secret. */
export function SecretUsers({ projectId, keys }: SecretUsersProps) {
  const [isWhole, setIsWhole] = useState(keys.length <= atFirst + 1);
  if (keys.length === 0) return <span className="missing">unused</span>;
  return (
    <>
      {(isWhole ? keys : keys.slice(0, atFirst)).map((key, place) => (
        <span key={key}>
          {place > 0 && ', '}
          <TextLink to="/projects/$projectId/configs/$key" params={{ projectId, key }} underline="always">
            <Written isCode>{key}</Written>
          </TextLink>
        </span>
      ))}
      {!isWhole && (
        <button type="button" className="link" onClick={() => setIsWhole(true)}>
          and {keys.length - atFirst} more
        </button>
      )}
    </>
  );
}
