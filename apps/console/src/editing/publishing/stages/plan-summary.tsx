import { Button } from '@mantine/core';
import type { Safeguards, Stage } from '../../../api/rollouts';
import { Icon } from '../../../ui/icons';
import './plan-fields.css';
import { describeReach, fromPlan, toPlan } from './rollout-plan';
import type { RolloutPlan } from './rollout-plan';

interface PlanSummaryProps {
  readonly plan: RolloutPlan;
  readonly safeguards: Safeguards | undefined;
  readonly onChange: (plan: RolloutPlan) => void;
  /** Opens the fields of the plan. */
  readonly onEdit: () => void;
  readonly autoFocus: boolean;
}

/** Describes a rollout in one sentence, and offers a single stage where the safeguards allow one. */
export function PlanSummary({ plan, safeguards, onChange, onEdit, autoFocus }: PlanSummaryProps) {
  const { stages } = fromPlan(plan);
  const { defaultStages = [], stages: requiredStages } = safeguards ?? {};
  const choose = (chosen: readonly Stage[]): void => onChange({ ...plan, stages: toPlan(chosen).stages });
  const isSingleStage = stages.length === 1;
  if (stages.length === 0) return null;
  return (
    <div className="plan-summary" role="group" aria-label="Rollout">
      <Icon name="rollouts" size={16} />
      <p aria-live="polite">
        {describeReach(stages)} <span className="hint">Reverts by itself if the app gets worse.</span>
      </p>
      <Button size="compact-sm" variant="default" autoFocus={autoFocus} onClick={onEdit}>
        Change
      </Button>
      {!requiredStages && (
        <button
          type="button"
          className="link"
          onClick={() => choose(isSingleStage ? defaultStages : defaultStages.slice(-1))}
        >
          {isSingleStage ? 'Start with a few instances instead' : 'Everyone now, and revert if worse'}
        </button>
      )}
    </div>
  );
}
