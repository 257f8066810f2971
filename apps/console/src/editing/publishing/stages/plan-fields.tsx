import { ActionIcon, Button, Select, TextInput } from '@mantine/core';
import { type ChangeEvent, type Ref, useRef } from 'react';
import type { Check } from '../../../api/rollouts';
import { Icon } from '../../../ui/icons';
import { scrollToCenter } from '../../../ui/scroll-to-center';
import { UserText } from '../../../ui/user-text';
import './plan-fields.css';
import {
  type CheckInput,
  type DurationUnit,
  formatBounds,
  planErrorsOf,
  type RolloutPlan,
  secondsPerUnit,
  type StageInput,
} from './rollout-plan';

interface PlanFieldsProps {
  readonly plan: RolloutPlan;
  readonly onChange: (plan: RolloutPlan) => void;
  /** The error from the last attempt. Its messages about stages and checks appear at their fields. */
  readonly error: unknown;
}

const maxEntries = 10;
const units = Object.keys(secondsPerUnit).toReversed();

/** Inserts a stage halfway between the last two. */
function withNewStage(stages: readonly StageInput[]): readonly StageInput[] {
  const last = stages.at(-1) ?? { percent: '100', duration: '10', unit: 'minutes' };
  const previous = Number(stages.at(-2)?.percent);
  const percent = previous > 0 ? Math.floor((previous + 100) / 2) : 10;
  return stages.toSpliced(-1, 0, { ...last, percent: String(percent) });
}

export function StageFields({ plan, onChange, error, autoFocus }: PlanFieldsProps & { readonly autoFocus?: boolean }) {
  const { stages } = plan;
  const errors = planErrorsOf(error);
  const addButton = useRef<HTMLButtonElement>(null);
  return (
    <fieldset className="plan" ref={autoFocus ? scrollToCenter : undefined}>
      <legend>Stages</legend>
      <p className="hint">
        A stage passes when its share of the instances has stayed healthy for this long. If they fail, the rollout halts
        and nothing is published.
      </p>
      {stages.map((stage, index) => {
        const name = `Stage ${index + 1}`;
        const isLast = index === stages.length - 1;
        const update = (fields: Partial<StageInput>): void =>
          onChange({ ...plan, stages: stages.with(index, { ...stage, ...fields }) });
        const [percentError, durationError] = ['percent', 'seconds'].map((field) =>
          errors.get(`/stages/${index}/${field}`),
        );
        return (
          <div key={index} className="plan-stage">
            <span aria-hidden="true">{index + 1}</span>
            <TextInput
              aria-label={`${name} percentage`}
              inputMode="numeric"
              rightSection="%"
              rightSectionWidth={26}
              autoFocus={autoFocus && index === 0}
              readOnly={isLast}
              variant={isLast ? 'filled' : 'default'}
              error={percentError !== undefined}
              value={stage.percent}
              onChange={({ currentTarget }) => update({ percent: currentTarget.value.trim() })}
            />
            <span aria-hidden="true">for</span>
            <TextInput
              aria-label={`${name} duration`}
              inputMode="numeric"
              error={durationError !== undefined}
              value={stage.duration}
              onChange={({ currentTarget }) => update({ duration: currentTarget.value.trim() })}
            />
            <Select
              aria-label={`${name} unit`}
              data={units}
              allowDeselect={false}
              withCheckIcon={false}
              rightSectionWidth={26}
              value={stage.unit}
              onChange={(unit) => update({ unit: unit as DurationUnit })}
            />
            {!isLast && (
              <ActionIcon
                variant="subtle"
                color="gray"
                aria-label={`Remove stage ${index + 1}`}
                onClick={() => {
                  onChange({ ...plan, stages: stages.toSpliced(index, 1) });
                  addButton.current?.focus();
                }}
              >
                <Icon name="remove" size={16} />
              </ActionIcon>
            )}
            {(percentError ?? durationError) && (
              <p role="alert" className="error">
                {percentError ? `The percentage ${percentError}.` : `The duration in seconds ${durationError}.`}
              </p>
            )}
          </div>
        );
      })}
      <AddButton
        ref={addButton}
        label="Add stage"
        disabled={stages.length >= maxEntries}
        onClick={() => onChange({ ...plan, stages: withNewStage(stages) })}
      />
    </fieldset>
  );
}

interface CheckFieldsProps extends PlanFieldsProps {
  /** The checks of the project's safeguards, which run in addition. */
  readonly required?: readonly Check[] | undefined;
}

export function CheckFields({ plan, onChange, error, required = [] }: CheckFieldsProps) {
  const { checks } = plan;
  const errors = planErrorsOf(error);
  const addButton = useRef<HTMLButtonElement>(null);
  const newCheck = { name: '', query: '', min: '', max: '' };
  return (
    <fieldset className="plan">
      <legend>Checks</legend>
      <p className="hint">
        Optional Prometheus queries that halt the rollout if they leave their bounds.
        {checks.length > 0 && ' $holders becomes a regular expression of the instances that have the change.'}
      </p>
      {required.length > 0 && (
        <div>
          Always checked in this project: <CheckList checks={required} />
        </div>
      )}
      {checks.map((check, index) => {
        const inputProps = (field: keyof CheckInput) => ({
          value: check[field],
          error: errors.get(`/checks/${index}/${field}`),
          onChange: ({ currentTarget: { value } }: ChangeEvent<HTMLInputElement>) => {
            const text = field === 'min' || field === 'max' ? value.trim() : value;
            onChange({ ...plan, checks: checks.with(index, { ...check, [field]: text }) });
          },
        });
        return (
          <div key={index} role="group" aria-label={`Check ${index + 1}`} className="plan-check">
            <TextInput label="Name" placeholder="error rate" autoFocus={check.name === ''} {...inputProps('name')} />
            <ActionIcon
              variant="subtle"
              color="gray"
              aria-label={`Remove check ${index + 1}`}
              onClick={() => {
                onChange({ ...plan, checks: checks.toSpliced(index, 1) });
                addButton.current?.focus();
              }}
            >
              <Icon name="remove" size={16} />
            </ActionIcon>
            <TextInput
              label="Query"
              placeholder='sum by (pod) (rate(http_errors_total{pod=~"$holders"}[4m]) or 0 * rate(http_requests_total{pod=~"$holders"}[4m]))'
              classNames={{ input: 'code' }}
              spellCheck={false}
              autoCapitalize="off"
              {...inputProps('query')}
            />
            <TextInput label="Minimum" {...inputProps('min')} />
            <TextInput label="Maximum" {...inputProps('max')} />
            {errors.has(`/checks/${index}`) && (
              <p role="alert" className="error">
                This check {errors.get(`/checks/${index}`)}.
              </p>
            )}
          </div>
        );
      })}
      <AddButton
        ref={addButton}
        label="Add check"
        disabled={checks.length >= maxEntries}
        onClick={() => onChange({ ...plan, checks: [...checks, newCheck] })}
      />
    </fieldset>
  );
}

interface AddButtonProps {
  readonly ref: Ref<HTMLButtonElement>;
  readonly label: string;
  readonly disabled: boolean;
  readonly onClick: () => void;
}

const AddButton = ({ label, ...props }: AddButtonProps) => (
  <Button variant="subtle" size="compact-sm" me="auto" leftSection={<Icon name="add" size={14} />} {...props}>
    {label}
  </Button>
);

export const CheckList = ({ checks }: { readonly checks: readonly Check[] }) => (
  <ul className="changes">
    {checks.map((check) => (
      <li key={check.name}>
        <UserText>{check.name}</UserText>, {formatBounds(check)}
        <div className="hint">
          <UserText isCode>{check.query}</UserText>
        </div>
      </li>
    ))}
  </ul>
);
