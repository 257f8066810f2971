import { shorten } from '@config-guardian/values';
import { Checkbox, Stack, Text } from '@mantine/core';
import type { ApiSchemas } from '../../api/client';
import { formatSecretReferences } from '../../json/secret-references';
import { summarizeText } from '../../json/text-values';
import { formatPointer } from '../../json/pointer-labels';
import { ScheduledTime } from '../../ui/scheduled-time';
import { describeUnlistedOverrides } from '../../ui/unlisted-overrides';
import { UserText } from '../../ui/user-text';

type Override = ApiSchemas['OverrideOfConfigDto'];
export type OverridePath = Pick<Override, 'key' | 'pointer'>;

const maxListed = 100;
const idOf = ({ key, pointer }: OverridePath): string => key + pointer;

const OverrideText = ({ override: { key, pointer, value, combines, isCut } }: { readonly override: Override }) => (
  <>
    <UserText isCode>{formatPointer(`/${key}${pointer}`)}</UserText>{' '}
    {combines ? describeUnlistedOverrides(combines) : isCut ? '(values omitted)' : !value && '(removed)'}
    {value &&
      !combines &&
      (summarizeText(value.text) ?? <UserText isCode>{shorten(formatSecretReferences(value.text), 200)}</UserText>)}
  </>
);

/** The overrides of the target that win over the promoted values. */
export const KeptOverrides = ({ target, overrides }: { target: string; overrides: readonly Override[] }) =>
  overrides.length > 0 && (
    <div>
      <b>Not promoted, because overridden in {target}</b>
      <ul className="changes">
        {overrides.slice(0, maxListed).map((override) => (
          <li key={idOf(override)}>
            <OverrideText override={override} />
          </li>
        ))}
        {overrides.length > maxListed && <li>and {overrides.length - maxListed} more</li>}
      </ul>
    </div>
  );

export const SkippedConfigs = ({ skipped }: { skipped: readonly ApiSchemas['SkippedConfigDto'][] }) =>
  skipped.length > 0 && (
    <div>
      <b>Skipped, because the source holds a temporary value</b>
      <ul className="changes">
        {skipped.slice(0, maxListed).map(({ key, until }) => (
          <li key={key}>
            <UserText isCode>{key}</UserText> until <ScheduledTime time={until} timeZone={null} />
          </li>
        ))}
        {skipped.length > maxListed && <li>and {skipped.length - maxListed} more</li>}
      </ul>
    </div>
  );

interface SourceOverridesProps {
  readonly source: string;
  readonly overrides: readonly Override[];
  readonly included: readonly OverridePath[];
  readonly onChange: (included: readonly OverridePath[]) => void;
}

/** The overrides of the source environment, which are promoted only if ticked. */
export function SourceOverrides({ source, overrides, included, onChange }: SourceOverridesProps) {
  if (overrides.length === 0) return null;
  const toggle = ({ key, pointer }: Override, isIncluded: boolean): void =>
    onChange(isIncluded ? [...included, { key, pointer }] : included.filter((path) => idOf(path) !== key + pointer));
  return (
    <Stack gap="xs" component="section" aria-label={`Overrides in ${source}`}>
      <b>These overrides stay in {source}</b>
      <Text size="sm" c="dimmed">
        Select one to take it along. It then moves into the base project and stops being an override.
      </Text>
      {overrides.slice(0, maxListed).map((override) => (
        <Checkbox
          key={idOf(override)}
          label={<OverrideText override={override} />}
          checked={included.some((path) => idOf(path) === idOf(override))}
          onChange={({ currentTarget }) => toggle(override, currentTarget.checked)}
        />
      ))}
      {overrides.length > maxListed && <Text>and {overrides.length - maxListed} more</Text>}
    </Stack>
  );
}
