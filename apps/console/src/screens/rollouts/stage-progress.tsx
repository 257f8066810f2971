import { useInterval } from '@mantine/hooks';
import { useState } from 'react';
import type { Rollout } from '../../api/rollouts';
import { formatDuration } from '../../editing/publishing/stages/rollout-plan';
import { Icon } from '../../ui/icons';

type Status = 'passed' | 'current' | 'paused' | 'halted' | 'upcoming' | 'skipped';

function statusOf({ state, stage, reason }: Rollout, number: number): Status {
  if (number < stage) return 'passed';
  if (state === 'finished') return reason === null ? 'passed' : 'skipped';
  if (number > stage) return 'upcoming';
  return state === 'running' ? 'current' : state;
}

function formatRemaining(seconds: number): string {
  if (seconds <= 0) return 'waiting for evidence';
  if (seconds < 120) return `${Math.ceil(seconds)} s left`;
  return seconds < 7_200 ? `${Math.ceil(seconds / 60)} min left` : `${Math.ceil(seconds / 3_600)} h left`;
}

/** The stages from left to right. The current one has a bar for its time, which alone does not pass it. */
export function StageProgress({ rollout }: { readonly rollout: Rollout }) {
  const [now, setNow] = useState(Date.now);
  useInterval(() => setNow(Date.now()), 1_000, { autoInvoke: true });
  const end = rollout.endedAt === null ? now : Date.parse(rollout.endedAt);
  return (
    <ol className="stages" aria-label="Stages">
      {rollout.stages.map(({ percent, seconds }, index) => {
        const status = statusOf(rollout, index + 1);
        const isCurrent = index + 1 === rollout.stage;
        // The browser's clock may differ from the leader's.
        const remaining = Math.min(seconds, (Date.parse(rollout.stageEndsAt) - end) / 1_000);
        const share = status === 'passed' ? 1 : isCurrent ? Math.min(1, 1 - remaining / seconds) : 0;
        return (
          <li
            key={percent}
            data-status={status}
            aria-current={isCurrent && rollout.endedAt === null ? 'step' : undefined}
          >
            <span>
              <b>{percent}%</b> <span className="hint">for {formatDuration(seconds)}</span>
            </span>
            <span className="stage-bar">
              <span style={{ width: `${share * 100}%` }} />
            </span>
            <span className="stage-status">
              {status === 'passed' && <Icon name="check" size={14} />}
              {status === 'halted' && <Icon name="remove" size={14} />}
              {status === 'current' ? formatRemaining(remaining) : status === 'upcoming' ? 'not started' : status}
            </span>
          </li>
        );
      })}
    </ol>
  );
}
