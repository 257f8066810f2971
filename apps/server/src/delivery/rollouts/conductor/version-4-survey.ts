// Converts between today's descriptions of processes and those of release 0.4.0 (cluster version 4). Nodes exchange
// them when rollout-survey.ts asks for their processes, and use the old format until all nodes are upgraded.
// That format knows only holders, the instances that have a rollout's change. It has no controls to compare them with
// and no groups (labels such as a zone), and only a report tells when a process started. Those fields get neutral
// values. Times stay on the clock of the node that sent them.
import { reportOf } from '../../judging/process.rules';
import type { HealthReport, InstanceName, ObservedProcess, Process } from '../../judging/process.rules';

/**
 * The old names of the two queries between nodes. One returns a rollout's holders, and the other the followers: the
 * instances that watch some configs.
 */
export const version4Methods = { holders: 'rollouts/holders', followers: 'rollouts/followers' } as const;

export interface Version4Holder extends Omit<Process, 'group' | 'startedAt'> {
  /** When the node first saw the process as a holder. */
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
  // The process started no later than it was first seen. Its report, if any, may give an earlier time.
  startedAt: Math.min(firstSeenAt, report?.processStartedAt ?? Infinity),
  role: 'holder',
  roleSince: firstSeenAt,
  triesOtherChange: false,
  report: report && { ...report, role: 'holder' },
});

/** A participant is a connected follower that can take part in a rollout. The old format gives only its name. */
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
