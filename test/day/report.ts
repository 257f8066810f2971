import { groupBy } from '../../apps/server/src/common/group-by';
import { formatSeconds, formatTime } from './history';
import { type Check, checks, type Finding, toleratedShares } from './oracle/finding';
import type { Plan } from './world';

export type DayFinding = Finding & Pick<Plan, 'seed' | 'setup'>;

const maxExamples = 3;
const maxSeeds = 12;

const isViolation = ({ violation }: Finding): boolean => violation !== undefined;

/** Returns whether the findings of one check meet it. A tolerated share is rounded up, so a few days may have one case. */
export function isMet(check: Check, findings: readonly Finding[]): boolean {
  const judged = findings.filter((finding) => finding.check === check && finding.exemption === undefined);
  return judged.filter(isViolation).length <= Math.ceil(judged.length * (toleratedShares[check] ?? 0));
}

export function formatReport(findings: readonly DayFinding[]): string {
  const byCheck = groupBy(findings, ({ check }) => check);
  return [...checks.flatMap((check) => formatCheck(check, byCheck.get(check) ?? [])), ...formatTimes(findings)].join(
    '\n',
  );
}

function formatCheck(check: Check, findings: readonly DayFinding[]): readonly string[] {
  const judged = findings.filter(({ exemption }) => exemption === undefined);
  const violations = judged.filter(isViolation);
  const exemptions = [...groupBy(findings, ({ exemption }) => exemption)].flatMap(([exemption, own]) =>
    exemption === undefined ? [] : `; ${own.length} exempt, as ${exemption}`,
  );
  const verdict = !isMet(check, findings) ? 'FAILED' : judged.length === 0 ? 'unused' : 'met   ';
  return [
    `${verdict} ${check}: ${violations.length} of ${judged.length} violated${exemptions.join('')}`,
    ...[...groupBy(violations, ({ setup }) => setup)].flatMap(([setup, own]) => [
      `         ${setup}: ${own.length}, seeds ${[...new Set(own.map(({ seed }) => seed))].slice(0, maxSeeds).join(' ')}`,
      ...own
        .slice(0, maxExamples)
        .map(({ seed, at, violation }) => `           ${seed} at ${formatTime(at)}: ${violation}`),
    ]),
  ];
}

function formatTimes(findings: readonly Finding[]): readonly string[] {
  const measurements = findings.flatMap(({ measurement }) => measurement ?? []);
  return [...groupBy(measurements, ({ name }) => name)].map(([name, own]) => {
    const times = own.map(({ ms }) => ms).sort((a, b) => a - b);
    const [median, max] = [times[times.length >> 1]!, times.at(-1)!].map(formatSeconds);
    return `${name}: median ${median}, maximum ${max}, of ${times.length}`;
  });
}
