import type { LogStatus } from '../../../libs/raft-node/src';
import { LogClock } from '../../../apps/server/src/storage/consensus/log/log-clock';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import type { ConsensusNode } from '../../../apps/server/src/storage/consensus/consensus-node';
import { NodeObservation } from '../../../apps/server/src/storage/consensus/observation/node-observation';
import { DomainEvents } from '../../../apps/server/src/storage/consensus/domain-events';
import { IssuedIndexes } from '../../../apps/server/src/storage/consensus/succession/issued-indexes';
import { Deadline } from '../../../apps/server/src/common/deadline';
import { clusterVersionFloor } from '../../../apps/server/src/common/release';
import type { RequestContext } from '../../../apps/server/src/common/http/request-context';
import type { MachineWithLog } from './state-machine';

/**
 * A `ConsensusService` over a real state machine and a log that commits immediately, with no disk or database. Like a
 * starting node, it first raises the cluster version to the floor.
 */
export function aConsensus(
  { machine }: MachineWithLog,
  members: LogStatus['members'] = [],
): { consensus: ConsensusService; events: DomainEvents } {
  machine.state.clusterVersion = Math.max(machine.state.clusterVersion, clusterVersionFloor);
  const events = new DomainEvents();
  const node = {
    machine,
    get isBelowFloor() {
      return machine.state.clusterVersion < clusterVersionFloor;
    },
    observation: new NodeObservation(),
    clock: new LogClock(() => undefined),
    applied: {
      get value() {
        return machine.position.index;
      },
    },
    issuedIndexes: new IssuedIndexes('cluster-1', () => machine),
    isLostIndex: () => false,
    barrier: {
      waitForIndex: () => Promise.resolve(machine.position.index),
      isAheadOfAll: (index: number) => Promise.resolve(index > machine.position.index),
    },
    waitForFlush: () => undefined,
    persister: { findUnstorable: () => undefined },
    log: {
      status: () => ({ role: 'leader', members }) as LogStatus,
      propose: (data: Uint8Array) => {
        const { index, term, lastAtMs } = machine.position;
        const result = machine.apply({ index: index + 1, term, at: Math.max(Date.now(), lastAtMs), data });
        events.publish(result.events);
        return Promise.resolve({ index: index + 1, result });
      },
    },
  };
  return { consensus: new ConsensusService(node as unknown as ConsensusNode), events };
}

let requestCount = 0;

export function aContext(overrides: Partial<RequestContext> = {}): RequestContext {
  const id = `request-${++requestCount}`;
  return {
    requestId: id,
    trace: null,
    deadline: Deadline.after(10_000),
    idempotencyKey: null,
    ifMatch: null,
    ifNoneMatch: null,
    address: '203.0.113.7',
    fingerprint: id,
    actorId: null,
    commandId: id,
    apiKeyProjectId: null,
    ...overrides,
  };
}
