// Converts between today's descriptions of processes and those of release 0.4.0. `RolloutSurvey` uses the old format
// until all nodes are upgraded (cluster version 5). That format knows only holders, the instances that have a rollout's
// change. It has no controls to compare them with, no groups and no ages, so those fields get neutral values.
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
