import { Select } from '@mantine/core';
import type { RolloutPlan } from './rollout-plan';

export const requiredWorkDescription =
  'Each stage waits for 20 successful requests or jobs with the change, and for a restart in each app that reads it only at startup.';

interface RequireWorkFieldProps {
  readonly plan: RolloutPlan;
  readonly onChange: (plan: RolloutPlan) => void;
  /** Whether the safeguards require work in every rollout. */
  readonly isEnforced?: boolean | undefined;
}

const choices = [
  { value: 'default', label: 'If an instance counts requests or jobs', requireWork: undefined },
  { value: 'always', label: 'Always', requireWork: true },
  { value: 'never', label: 'Never: the change may be published untested', requireWork: false },
];

export function RequireWorkField({ plan, onChange, isEnforced = false }: RequireWorkFieldProps) {
  const current = isEnforced || plan.requireWork;
  return (
    <Select
      label={isEnforced ? 'Require work (set by the safeguards)' : 'Require work'}
      description={requiredWorkDescription}
      data={choices.map(({ value, label }) => ({ value, label }))}
      allowDeselect={false}
      value={choices.find(({ requireWork }) => requireWork === current)?.value ?? null}
      disabled={isEnforced}
      onChange={(selected) =>
        onChange({ ...plan, requireWork: choices.find(({ value }) => value === selected)?.requireWork })
      }
    />
  );
}
