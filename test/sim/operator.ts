import {
  type Configuration,
  isJoint,
  type MemberChange,
  type MemberId,
  type MembershipChange,
  membersOf,
} from '@config-guardian/raft';
import type { Random } from './random';
import type { Cluster } from './cluster';
import type { Machine } from './machine';

/** Adds, promotes, demotes, removes and replaces members, and transfers leadership, one operation at a time. */
export class Operator {
  private readonly random: Random;
  private isRunning = true;

  constructor(
    private readonly cluster: Cluster,
    private readonly meanWaitMs: number,
  ) {
    this.random = cluster.world.random.fork();
    this.next();
  }

  stop(): void {
    this.isRunning = false;
  }

  private next(): void {
    this.cluster.world.later(this.random.exponentialDelay(this.meanWaitMs), () => {
      if (!this.isRunning) return;
      this.act();
      this.next();
    });
  }

  private act(): void {
    this.reuseSpare();
    const leader = this.cluster.leader();
    if (leader === undefined) return;
    if (this.random.happens(0.25)) this.transfer(leader);
    else this.change(leader);
  }

  private transfer(leader: Machine): void {
    const to = this.random.pick(leader.view.configuration.voters);
    if (to === undefined) return;
    leader.run((member) => {
      if (!member.node.transferLeadership(to).ok) return;
      this.cluster.world.counts.transfers++;
      this.cluster.world.trace(leader.id, `starts a leadership transfer to ${to}`);
    });
  }

  private change(leader: Machine): void {
    const { world } = this.cluster;
    // Choose the change when the leader handles it. After a pause that is later, and a member may have been lost in the
    // meantime.
    leader.run((member) => {
      const { configuration } = leader.view;
      const lost = membersOf(configuration).find((id) => this.cluster.machineOf(id) === undefined);
      const change = this.nextChange(configuration, lost);
      if (change === null || !member.node.proposeConfChange(change).ok) return;
      world.counts['membership changes']++;
      if (isJoint(member.node.status().configuration)) world.counts['joint changes']++;
      if (lost !== undefined) world.counts['members replaced']++;
      if (world.tracing) world.trace(leader.id, `proposes ${JSON.stringify(change)}`);
    });
  }

  private nextChange(configuration: Configuration, lost: MemberId | undefined): MembershipChange | null {
    if (isJoint(configuration)) return null;
    if (lost !== undefined) return this.replacement(lost);
    const changes = this.randomChanges(configuration);
    if (changes.length === 0) return null;
    const transition = this.random.happens(0.6) ? 'auto' : 'joint';
    return { type: 'change', changes, transition };
  }

  /** The replacement always starts as a learner, whatever the lost member's role was. */
  private replacement(lost: MemberId): MembershipChange {
    const successor = this.cluster.machines.find(({ id, name }) => id !== lost && lost.startsWith(`${name}#`))!;
    const changes: MemberChange[] = [
      { type: 'remove', member: lost },
      { type: 'add-learner', member: successor.id },
    ];
    return { type: 'change', changes, transition: this.random.happens(0.7) ? 'auto' : 'joint' };
  }

  private randomChanges({ voters, learners }: Configuration): MemberChange[] {
    const { random, cluster } = this;
    // With one voter permanently lost, removing another could leave no majority.
    if (cluster.lostVoters().length > 0) return [];
    const target = cluster.world.options.nodes;
    const healthy = cluster.machines.filter(({ damaged }) => !damaged);
    const spare = random.pick(healthy.filter(({ id }) => !voters.includes(id) && !learners.includes(id)));
    const voter = random.pick(voters)!;
    const learner = random.pick(learners.filter((id) => healthy.some((machine) => machine.id === id)));
    const removal: MemberChange = { type: random.happens(0.5) ? 'remove' : 'add-learner', member: voter };
    const mayShrink = voters.length > (random.happens(0.2) ? 2 : target - 1);
    if (learner !== undefined && random.happens(0.25)) return [{ type: 'add-voter', member: learner }, removal];
    if (learner !== undefined && (voters.length < target || random.happens(0.3))) {
      return [{ type: 'add-voter', member: learner }];
    }
    if (mayShrink && random.happens(0.5)) return [removal];
    if (learner !== undefined && random.happens(0.3)) return [{ type: 'remove', member: learner }];
    if (spare !== undefined) return [{ type: random.happens(0.75) ? 'add-learner' : 'add-voter', member: spare.id }];
    return mayShrink ? [removal] : [];
  }

  /** Reuses the machine of a removed member, whose old messages may still be in flight. */
  private reuseSpare(): void {
    if (!this.random.happens(0.3)) return;
    const machine = this.random.pick(this.cluster.machines.filter((one) => this.cluster.isSpare(one)));
    if (machine === undefined) return;
    this.cluster.world.trace(machine.id, 'is reset as a new member');
    machine.replace();
  }
}
