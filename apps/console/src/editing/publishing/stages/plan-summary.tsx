import { Button } from '@mantine/core';
import type { RolloutPreview, Safeguards, Stage } from '../../../api/rollouts';
import { Icon } from '../../../ui/icons';
import './plan-fields.css';
import { describeReach, fromPlan, type RolloutPlan, toPlan } from './rollout-plan';

interface PlanSummaryProps {
  readonly plan: RolloutPlan;
  readonly safeguards: Safeguards | undefined;
  /** Undefined until it has loaded, and for a scheduled rollout, whose instances are not known yet. */
  readonly preview: RolloutPreview | undefined;
  readonly onChange: (plan: RolloutPlan) => void;
  /** Opens the fields of the plan. */
  readonly onEdit: () => void;
  readonly autoFocus: boolean;
}

/** Promises only what the preview has confirmed. */
function describeProtection(preview: RolloutPreview | undefined): string {
  if (preview?.instanceCount === 0) return 'No connected instance can take part now.';
  return `Reverts by itself if ${preview?.countsWork ? 'the app gets worse' : 'instances crash or reject the change'}.`;
}

/** Describes a rollout in one sentence, and offers a single stage where the safeguards allow one. */
export function PlanSummary({ plan, safeguards, preview, onChange, onEdit, autoFocus }: PlanSummaryProps) {
  const { stages } = fromPlan(plan);
  const { defaultStages = [], stages: requiredStages } = safeguards ?? {};
  const choose = (chosen: readonly Stage[]): void => onChange({ ...plan, stages: toPlan(chosen).stages });
  const isSingleStage = stages.length === 1;
  const singleStageLabel = preview?.countsWork ? 'Everyone now, and revert if worse' : 'Everyone now';
  if (stages.length === 0) return null;
  return (
    <div className="plan-summary" role="group" aria-label="Rollout">
      <Icon name="rollouts" size={16} />
      <p aria-live="polite">
        {describeReach(stages)} <span className="hint">{describeProtection(preview)}</span>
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
          {isSingleStage ? 'Start with a few instances instead' : singleStageLabel}
        </button>
      )}
    </div>
  );
}
