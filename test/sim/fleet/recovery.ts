// Follows a fleet through the two minutes after a halt, with the server's recovery rule.
import { openRecording, recordRecovery } from '../../../apps/server/src/safety/rollouts/evidence/recording.rules';
import { recoveryMs, recoveryRolesOf } from '../../../apps/server/src/safety/rollouts/evidence/recovery-window.rules';
import type { Progress } from '../../../apps/server/src/safety/rollouts/rule/progress.rules';
import type { Fleet } from './fleet';

const stepMs = 1_000;

/** Returns whether the former holders were called recovered at any time. */
export function isEverRecovered(fleet: Fleet, rollout: Progress): boolean {
  const halted = { ...rollout, stateChangedAt: fleet.now };
  fleet.halt(recoveryRolesOf(halted));
  let recording = openRecording(fleet.now);
  while (fleet.now < halted.stateChangedAt + recoveryMs) {
    fleet.advanceTo(fleet.now + stepMs);
    recording = recordRecovery(recording, halted, { now: fleet.now, processes: fleet.observed, gap: null });
    if (recording.recoveryWatch?.recovery.state === 'recovered') return true;
  }
  return false;
}
