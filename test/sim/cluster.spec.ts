import { memberId } from '@config-guardian/raft';
import type { MembershipChange } from '@config-guardian/raft';
import { Cluster } from './cluster';
import type { Machine } from './machine';

/** A fault-free cluster with three voters and two spares. It has a leader, and every entry is on every disk. */
class HealthyCluster {
  readonly cluster = new Cluster({ seed: 3, nodes: 3, steps: 0 });
  readonly leader: Machine;

  constructor() {
    this.until(() => this.cluster.leader() !== undefined);
    this.leader = this.cluster.leader()!;
    this.settle();
  }

  machine(name: string): Machine {
    return this.cluster.machines.find((machine) => machine.name === name)!;
  }

  get followers(): Machine[] {
    return this.cluster.machines.slice(0, 3).filter((machine) => machine !== this.leader);
  }

  settle(milliseconds = 300): void {
    const until = this.cluster.world.now + milliseconds;
    this.until(() => this.cluster.world.now >= until);
  }

  isolate(machine: Machine): void {
    for (const other of this.cluster.machines) {
      this.cluster.network.block(machine.name, other.name);
      this.cluster.network.block(other.name, machine.name);
    }
  }

  propose(): void {
    this.leader.run((member) => void member.propose(Buffer.from('x'), () => undefined));
    this.settle(100);
  }

  change(type: 'add-learner' | 'remove', name: string): void {
    const change: MembershipChange = {
      type: 'change',
      changes: [{ type, member: memberId(name, 'a') }],
      transition: 'auto',
    };
    this.leader.run((member) => void member.node.proposeConfChange(change));
    this.settle();
  }

  private until(done: () => boolean): void {
    for (let events = 0; !done(); events++) {
      if (events > 100_000) throw new Error('the condition was never met');
      this.cluster.world.step();
    }
  }
}

describe('Cluster.canLose', () => {
  it('is true for every disk of a healthy cluster', () => {
    const { cluster } = new HealthyCluster();
    expect(cluster.machines.map((machine) => cluster.canLose(machine))).toEqual([true, true, true, true, true]);
  });

  it('is false while another machine is down, because its disk may have an unknown configuration', () => {
    const healthy = new HealthyCluster();
    const [down, other] = healthy.followers;
    down!.crash(false);
    expect(healthy.cluster.canLose(other!)).toBe(false);
    expect(healthy.cluster.canLose(healthy.machine('n4'))).toBe(false);
    expect(healthy.cluster.canLose(down!)).toBe(true);
    down!.restart();
    healthy.settle();
    expect(healthy.cluster.canLose(other!)).toBe(true);
  });

  it('is false if only one other voter has the same entries', () => {
    const healthy = new HealthyCluster();
    const [isolated, needed] = healthy.followers;
    healthy.isolate(isolated!);
    healthy.propose();
    expect(healthy.cluster.canLose(needed!)).toBe(false);
    expect(healthy.cluster.canLose(isolated!)).toBe(true);
    healthy.cluster.network.heal();
    healthy.settle();
    expect(healthy.cluster.canLose(needed!)).toBe(true);
  });

  it('is false while a membership change is pending', () => {
    const healthy = new HealthyCluster();
    healthy.followers.forEach((follower) => healthy.isolate(follower));
    healthy.change('add-learner', 'n4');
    expect(healthy.cluster.canLose(healthy.machine('n4'))).toBe(false);
  });
});

describe('Cluster.isSpare', () => {
  const removed = (): HealthyCluster => {
    const healthy = new HealthyCluster();
    healthy.change('add-learner', 'n4');
    healthy.change('remove', 'n4');
    return healthy;
  };
  const spares = ({ cluster }: HealthyCluster) => cluster.machines.filter((one) => cluster.isSpare(one));

  it('is true for a former member that was removed', () => {
    const healthy = removed();
    expect(spares(healthy).map(({ name }) => name)).toEqual(['n4']);
  });

  it('is false while any machine is down', () => {
    const healthy = removed();
    const [other] = healthy.followers;
    other!.crash(false);
    expect(spares(healthy)).toEqual([]);
    other!.restart();
    healthy.settle();
    expect(spares(healthy).map(({ name }) => name)).toEqual(['n4']);
    healthy.machine('n4').crash(false);
    expect(spares(healthy)).toEqual([]);
  });
});
