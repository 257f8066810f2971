import { Checkbox } from '@mantine/core';
import type { RolloutPlan } from './rollout-plan';

export const requiredWorkDescription =
  'Each stage waits for 20 successful requests or jobs with the change, and for a restart in each app that reads it only at startup.';

interface RequireWorkFieldProps {
  readonly plan: RolloutPlan;
  readonly onChange: (plan: RolloutPlan) => void;
  /** Whether the safeguards require work in every rollout. */
  readonly isEnforced?: boolean | undefined;
}

export const RequireWorkField = ({ plan, onChange, isEnforced = false }: RequireWorkFieldProps) => (
  <Checkbox
    label={isEnforced ? 'Require work (set by the safeguards)' : 'Require work'}
    description={requiredWorkDescription}
    checked={isEnforced || plan.requireWork}
    disabled={isEnforced}
    onChange={({ currentTarget }) => onChange({ ...plan, requireWork: currentTarget.checked })}
  />
);
