import { RadioList } from '../../ui/radio-list';

/** Where a change of the base project's settings applies. There is no default, so that no environment is skipped unasked. */
export type EnvironmentScope = 'all' | 'base' | 'undecided';

export const undecidedScopeReason = 'Choose whether the environments change too';

const options = [
  { value: 'all', label: 'Base and all environments, except those that this would weaken' },
  { value: 'base', label: 'Base only' },
] as const;

const removalOptions = [{ value: 'all', label: 'Base and all environments' }, options[1]] as const;

interface EnvironmentScopeFieldProps {
  /** Removing the protection asks for weakening, so no environment is exempt. */
  readonly isRemoval?: boolean;
  readonly label: string;
  readonly description?: string;
  readonly value: EnvironmentScope;
  readonly onChange: (scope: EnvironmentScope) => void;
}

export const EnvironmentScopeField = ({ isRemoval = false, ...props }: EnvironmentScopeFieldProps) => (
  <RadioList<EnvironmentScope> options={isRemoval ? removalOptions : options} {...props} />
);
