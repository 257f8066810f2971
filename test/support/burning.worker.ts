import { handleJobs } from '../../apps/server/src/common/threads/thread-messages';
import { systemThreadId, ThreadClock } from '../../apps/server/src/common/threads/thread-clock';

const clock = new ThreadClock(systemThreadId());

/**
 * For each phase, computes for the given milliseconds, sleeps if they are negative, or exhausts memory if they are
 * infinite.
 */
handleJobs(async (phases: readonly number[], nextPhase) => {
  for (const [phase, milliseconds] of phases.entries()) {
    if (phase > 0) nextPhase();
    if (milliseconds === Infinity) for (let texts = ['a']; ;) texts = texts.flatMap((text) => [`${text}1`, `${text}2`]);
    else if (milliseconds < 0) await new Promise((resolve) => setTimeout(resolve, -milliseconds));
    else for (const end = clock.cpuTimeMs + milliseconds; clock.cpuTimeMs < end;);
  }
  return phases.length;
});
