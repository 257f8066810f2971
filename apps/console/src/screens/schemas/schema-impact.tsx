import { Alert, Loader } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { formatCount } from '@config-guardian/values';
import { api, dataOf } from '../../api/client';
import { expensive } from '../../api/freshness';
import { JsonText } from '../../json/json-text';
import { formatPointer } from '../../json/pointer-labels';
import { ConfigLink } from '../../ui/links';
import { ErrorAlert } from '../../ui/error-alert';
import { UserText } from '../../ui/user-text';

const debounceMs = 500;
/** The server lists at most this many invalid configs. */
const maxListedConfigs = 100;

function summarizeImpact(invalidCount: number, checkedCount: number): string {
  if (checkedCount === 0) return 'No configs use this schema';
  if (checkedCount === 1)
    return `The config that uses this schema ${invalidCount === 0 ? 'stays valid' : 'would become invalid'}`;
  if (invalidCount === 0) return `All ${checkedCount} configs that use this schema stay valid`;
  return `${invalidCount < maxListedConfigs ? invalidCount : `${maxListedConfigs} or more`} of ${checkedCount} configs would become invalid`;
}

/** For configs that the user cannot access, only the count is known. */
const describeInaccessibleConfigs = (count: number): string =>
  `This schema is used by ${formatCount(count, 'config')} that you cannot access, so you can ` +
  'only loosen it. Any other change needs a system administrator.';

interface SchemaImpactProps {
  readonly schemaId: string;
  readonly text: string;
  readonly onChecked: (result: ImpactResult) => void;
}

export interface ImpactResult {
  /** Whether any config would become invalid, which blocks publishing. */
  readonly isBreaking: boolean;
  /** False while the latest edit is being checked. */
  readonly isValidated: boolean;
}

export const noImpact: ImpactResult = { isBreaking: false, isValidated: true };

/** Shows which configs the edited schema would make invalid, and updates as the user types. */
export function SchemaImpact({ schemaId, text, onChecked }: SchemaImpactProps) {
  const [debouncedText] = useDebouncedValue(text, debounceMs);
  const { data, error, isPlaceholderData } = useQuery({
    queryKey: ['schema', schemaId, 'impact', debouncedText],
    placeholderData: keepPreviousData,
    retry: false,
    ...expensive,
    queryFn: ({ signal }) => {
      const options = { params: { path: { schemaId } }, body: { content: new JsonText(debouncedText) }, signal };
      return dataOf(api.POST('/v1/schemas/{schemaId}/impact', options));
    },
  });
  const isBreaking = data !== undefined && data.breaks.length + data.hidden > 0;
  // If the check failed, let the user proceed: the node checks again on publish.
  const isValidated = debouncedText === text && (error !== null || (data !== undefined && !isPlaceholderData));
  // oxlint-disable-next-line react/exhaustive-deps -- Report only when the result changes.
  useEffect(() => onChecked({ isBreaking, isValidated }), [isBreaking, isValidated]);
  // oxlint-disable-next-line react/exhaustive-deps -- Reset the result only on unmount.
  useEffect(() => () => onChecked(noImpact), []);
  if (error) return <ErrorAlert error={error} />;
  if (!data) return <Loader size="sm" aria-label="Checking configs" />;
  const { breaks, checked, hidden, warnings } = data;
  return (
    <Alert
      color={isBreaking ? 'red' : 'teal'}
      role="status"
      opacity={isPlaceholderData ? 0.7 : 1}
      title={
        isBreaking && breaks.length === 0
          ? 'This change needs a system administrator'
          : summarizeImpact(breaks.length, checked)
      }
    >
      {breaks.length > 0 && (
        <ul className="changes" style={{ maxHeight: '16rem', overflowY: 'auto' }}>
          {breaks.map(({ projectId, key, errors }) => (
            <li key={`${projectId} ${key}`}>
              <ConfigLink config={{ projectId, key }} />{' '}
              <UserText>
                {errors[0] && `${formatPointer(errors[0].pointer.replace('/content', ''))} ${errors[0].message}`}
              </UserText>
            </li>
          ))}
        </ul>
      )}
      {hidden > 0 && <p>{describeInaccessibleConfigs(hidden)}</p>}
      {warnings.map(({ pointer, message }) => (
        <div key={pointer + message}>
          <UserText>{`${pointer}: ${message}`}</UserText>
        </div>
      ))}
    </Alert>
  );
}
