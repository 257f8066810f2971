import type { Configuration } from '@config-guardian/raft';
import { Violation } from './checker/violation';
import type { Clients } from './clients';
import type { Cluster } from './cluster';
import type { Machine } from './machine';

/** A hundred election timeouts. */
export const PROGRESS_TIMEOUT_MS = 10_000;

/**
 * Checks liveness after the faults have stopped, with up to a minority still down. Every live voter must commit and
 * apply a proposal within the timeout. Returns the time that took.
 */
export function checkLiveness(cluster: Cluster, clients: Clients): number {
  const { world } = cluster;
  shutDownMinority(cluster);
  const startedAt = world.now;
  let targetIndex = Infinity;
  let proposedAt = startedAt;
  while (world.now - startedAt < PROGRESS_TIMEOUT_MS) {
    world.step();
    if (
      targetIndex < Infinity &&
      liveVoters(cluster).every(({ database }) => database.position().index >= targetIndex)
    ) {
      return world.now - startedAt;
    }
    if (targetIndex < Infinity || world.now - proposedAt < 50) continue;
    proposedAt = world.now;
    const leader = cluster.leader();
    clients.propose(leader, () => (targetIndex = Math.min(targetIndex, leader!.database.position().index)));
  }
  const states = cluster.machines.map(
    ({ id, member, view, database }) =>
      `${id} ${member === null ? 'down' : view.role} term ${view.term} applied ${database.position().index}`,
  );
  throw new Violation(
    'Progress',
    `no progress within ${PROGRESS_TIMEOUT_MS} ms after the faults stopped: ${states.join(', ')}`,
  );
}

function shutDownMinority(cluster: Cluster): void {
  const { random } = cluster.world;
  const down = new Set<Machine>();
  const possible = cluster.possibleConfigurations();
  for (const machine of random.shuffle(cluster.machines)) {
    if (random.happens(0.6)) continue;
    down.add(machine);
    if (!possible.every((configuration) => hasMajority(cluster, configuration, down))) down.delete(machine);
  }
  for (const machine of down) machine.shutDown();
}

function hasMajority(cluster: Cluster, { voters, outgoing }: Configuration, down: ReadonlySet<Machine>): boolean {
  return [voters, outgoing].every((group) => {
    const live = group
      .map((id) => cluster.machineOf(id))
      .filter((machine) => machine !== undefined && !down.has(machine));
    return group.length === 0 || live.length > group.length / 2;
  });
}

function liveVoters(cluster: Cluster): Machine[] {
  const { voters, outgoing } = cluster.world.checker.committed.configuration;
  const machines = [...voters, ...outgoing].map((id) => cluster.machineOf(id));
  return machines.filter((machine): machine is Machine => machine !== undefined && !machine.down);
}
