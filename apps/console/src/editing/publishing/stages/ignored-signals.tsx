import { Checkbox } from '@mantine/core';
import { useState } from 'react';
import type { IgnorableSignal } from '../../../api/rollouts';
import './plan-fields.css';
import type { RolloutPlan } from './rollout-plan';
import { signalDescriptions } from './rollout-text';

const signals = Object.keys(signalDescriptions) as readonly IgnorableSignal[];

const describeSignal = (signal: IgnorableSignal): string => `${signal} (${signalDescriptions[signal]})`;

export const formatIgnored = (ignore: readonly IgnorableSignal[]): string => ignore.map(describeSignal).join(', ');

interface IgnoreFieldsProps {
  readonly plan: RolloutPlan;
  readonly onChange: (plan: RolloutPlan) => void;
}

export function IgnoreFields({ plan, onChange }: IgnoreFieldsProps) {
  const { ignore } = plan;
  const [startsOpen] = useState(ignore.length > 0);
  const toggle = (signal: IgnorableSignal, isIgnored: boolean): void => {
    const others = ignore.filter((other) => other !== signal);
    onChange({ ...plan, ignore: isIgnored ? [...others, signal] : others });
  };
  return (
    <details className="plan-ignore" open={startsOpen}>
      <summary>Ignored signals: {ignore.join(', ') || 'none'}</summary>
      <fieldset className="plan" aria-label="Ignored signals">
        <p className="hint">
          Select the intended effects of this change, so that they do not halt or delay it. Crashes, rejections and
          failed responses always count.
        </p>
        {signals.map((signal) => (
          <Checkbox
            key={signal}
            label={describeSignal(signal)}
            checked={ignore.includes(signal)}
            onChange={({ currentTarget }) => toggle(signal, currentTarget.checked)}
          />
        ))}
      </fieldset>
    </details>
  );
}
