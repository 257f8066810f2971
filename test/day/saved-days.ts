// The file of `--save` and `--report`, with one line of JSON for each day.
import { appendFileSync, readFileSync } from 'node:fs';
import type { DayFinding } from './report';
import type { Plan } from './world';

export interface SavedDay extends Pick<Plan, 'seed' | 'setup'> {
  readonly findings: readonly DayFinding[];
}

/** A day is appended in one write, so concurrent runs can share the file. */
export function saveDay(path: string, day: SavedDay): void {
  appendFileSync(path, `${JSON.stringify(day)}\n`);
}

/** If a day was played again, only its last result counts. */
export function loadDays(path: string): readonly SavedDay[] {
  const lines = readFileSync(path, 'utf8').split('\n').filter(Boolean);
  const days = lines.map((line) => JSON.parse(line) as SavedDay);
  const latestDays = new Map(days.map((day) => [`${day.seed} ${day.setup}`, day]));
  return [...latestDays.values()];
}
