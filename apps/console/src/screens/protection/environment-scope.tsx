import { RadioList } from '../../ui/radio-list';

/** Where a change of the base project's settings applies. There is no default, so that no environment is skipped unasked. */
export type EnvironmentScope = 'all' | 'base' | 'undecided';

export const undecidedScopeReason = 'Choose whether the environments change too';

const options = [
  { value: 'all', label: 'Base and all environments' },
  { value: 'base', label: 'Base only' },
] as const;

interface EnvironmentScopeFieldProps {
  readonly label: string;
  readonly description?: string;
  readonly value: EnvironmentScope;
  readonly onChange: (scope: EnvironmentScope) => void;
}

export const EnvironmentScopeField = (props: EnvironmentScopeFieldProps) => (
  <RadioList<EnvironmentScope> options={options} {...props} />
);
