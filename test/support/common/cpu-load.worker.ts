import { handleJobs } from '../../../apps/server/src/common/threads/thread-messages';
import { systemThreadId, ThreadClock } from '../../../apps/server/src/common/threads/thread-clock';

const clock = new ThreadClock(systemThreadId());

/**
 * A worker that runs a job's phases in order. Each phase is a number of milliseconds: a positive one uses that much
 * CPU time, a negative one sleeps, and Infinity allocates until memory runs out.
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
