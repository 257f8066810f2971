import { Alert, Loader } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { api, dataOf } from '../../api/client';
import { JsonText } from '../../json/json-text';
import { placeOf } from '../../ui/change-list';
import { TextLink } from '../../ui/links';
import { Trouble } from '../../ui/trouble';
import { Written } from '../../ui/written-text';

const settleMs = 500;
/** The node lists at most this many invalid configs. */
const mostNamed = 100;

function verdictOn(broken: number, checked: number): string {
  if (checked === 0) return 'No configs use this schema';
  if (checked === 1) return `The config that uses this schema ${broken === 0 ? 'stays valid' : 'would become invalid'}`;
  if (broken === 0) return `All ${checked} configs that use this schema stay valid`;
  return `${broken < mostNamed ? broken : `${mostNamed} or more`} of ${checked} configs would become invalid`;
}

/** For configs that the user cannot access, only the count is known. */
const unseen = (count: number): string =>
  `This schema is used by ${count === 1 ? '1 config' : `${count} configs`} that you cannot access, so you can ` +
  'only loosen it. Any other change needs a system administrator.';

interface ImpactProps {
  readonly schemaId: string;
  readonly text: string;
  readonly onJudged: (judgement: ImpactJudgement) => void;
}

export interface ImpactJudgement {
  /** Whether any config would become invalid, which blocks publishing. */
  readonly isBreaking: boolean;
  /** False while the latest edit is being checked. */
  readonly isChecked: boolean;
}

export const noImpact: ImpactJudgement = { isBreaking: false, isChecked: true };

/** Shows which configs would become invalid, as the user types. */
export function Impact({ schemaId, text, onJudged }: ImpactProps) {
  const [asked] = useDebouncedValue(text, settleMs);
  const { data, error, isFetching, isPlaceholderData } = useQuery({
    queryKey: ['schema', schemaId, 'impact', asked],
    placeholderData: keepPreviousData,
    retry: false,
    queryFn: ({ signal }) => {
      const options = { params: { path: { schemaId } }, body: { content: new JsonText(asked) }, signal };
      return dataOf(api.POST('/v1/schemas/{schemaId}/impact', options));
    },
  });
  const isBad = data !== undefined && data.breaks.length + data.hidden > 0;
  // If the check failed, let the user proceed: the node checks again on publish.
  const isChecked = asked === text && (error !== null || (data !== undefined && !isPlaceholderData));
  useEffect(() => onJudged({ isBreaking: isBad, isChecked }), [isBad, isChecked]);
  useEffect(() => () => onJudged(noImpact), []);
  if (error) return <Trouble error={error} />;
  if (!data) return <Loader size="sm" aria-label="Checking configs" />;
  const { breaks, checked, hidden, warnings } = data;
  return (
    <Alert
      color={isBad ? 'red' : 'teal'}
      role="status"
      opacity={isFetching ? 0.7 : 1}
      title={
        isBad && breaks.length === 0 ? 'This change needs a system administrator' : verdictOn(breaks.length, checked)
      }
    >
      {breaks.length > 0 && (
        <ul className="changes" style={{ maxHeight: '16rem', overflowY: 'auto' }}>
          {breaks.map(({ projectId, key, errors }) => (
            <li key={`${projectId} ${key}`}>
              <TextLink to="/projects/$projectId/configs/$key" params={{ projectId, key }}>
                <Written isCode>{key}</Written>
              </TextLink>{' '}
              <Written>
                {errors[0] && `${placeOf(errors[0].pointer.replace('/content', ''))} ${errors[0].message}`}
              </Written>
            </li>
          ))}
        </ul>
      )}
      {hidden > 0 && <p>{unseen(hidden)}</p>}
      {warnings.map(({ pointer, message }) => (
        <div key={pointer + message}>
          <Written>{`${pointer}: ${message}`}</Written>
        </div>
      ))}
    </Alert>
  );
}
