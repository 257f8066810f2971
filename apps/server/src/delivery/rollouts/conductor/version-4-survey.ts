// Below cluster version 5, nodes describe their instances to each other as release 0.4.0 does. That format has no
// controls, groups or ages, so the rules then pick by rank alone, which is all that a node of 0.4.0 can pass on.
import { reportOf } from '../../judging/process.rules';
import type { HealthReport, InstanceName, ObservedProcess, Process } from '../../judging/process.rules';

export const version4Methods = { holders: 'rollouts/holders', followers: 'rollouts/followers' } as const;

export interface Version4Holder extends Omit<Process, 'group' | 'startedAt'> {
  readonly firstSeenAt: number;
  readonly report: (Omit<HealthReport, 'role'> & { readonly processStartedAt: number }) | null;
}

export function toVersion4Holder(process: ObservedProcess): Version4Holder {
  const report = reportOf(process);
  return {
    ...process,
    firstSeenAt: process.roleSince,
    report: report ? { ...report, processStartedAt: process.startedAt } : null,
  };
}

export const fromVersion4Holder = ({ firstSeenAt, report, ...process }: Version4Holder): ObservedProcess => ({
  ...process,
  group: '',
  startedAt: Math.min(firstSeenAt, report?.processStartedAt ?? Infinity),
  role: 'holder',
  roleSince: firstSeenAt,
  triesOtherChange: false,
  report: report && { ...report, role: 'holder' },
});

export const fromVersion4Participant = ({ app, instance }: InstanceName): Process => ({
  app,
  instance,
  client: '',
  group: '',
  startedAt: 0,
  lastSeenAt: 0,
  isConnected: true,
  hasLeft: false,
});
