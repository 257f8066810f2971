import type { History, Step } from './history';
import { Operator } from './operator';
import { Situation } from './situation';
import type { Observation, OpenWorld, Plan } from './world';

export const defaultMinutes = 45;
const observationIntervalMs = 2_000;

/** Plays the plan's day in a new world, and returns its record. `onProgress` gets the record after each observation. */
export async function playDay(
  openWorld: OpenWorld,
  plan: Plan,
  minutes = defaultMinutes,
  onProgress?: (history: History) => void,
): Promise<History> {
  const situation = new Situation(plan);
  const operator = new Operator(plan, situation);
  const steps: Step[] = [];
  const observations: Observation[] = [];
  const world = await openWorld(plan);
  try {
    for (;;) {
      const observation = await world.observe();
      observations.push(observation);
      onProgress?.({ plan, steps, observations });
      if (observation.at >= minutes * 60_000) return { plan, steps, observations };
      situation.observe(observation);
      const action = operator.decide(observation.at);
      if (action) {
        const step = { at: await world.now(), action, outcome: await world.perform(action) };
        steps.push(step);
        situation.record(step);
      }
      await world.advance(observationIntervalMs);
    }
  } finally {
    await world.close();
  }
}
