import { memberId } from '@config-guardian/raft';
import type { MembershipChange } from '@config-guardian/raft';
import { Cluster } from './cluster';
import type { Machine } from './machine';

/** A fault-free cluster with three voters and two spares. It has a leader, and every entry is on every disk. */
class CalmCluster {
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

  cutOff(machine: Machine): void {
    for (const other of this.cluster.machines) {
      this.cluster.network.block(machine.name, other.name);
      this.cluster.network.block(other.name, machine.name);
    }
  }

  propose(): void {
    this.leader.happen((member) => void member.propose(Buffer.from('x'), () => undefined));
    this.settle(100);
  }

  change(type: 'add-learner' | 'remove', name: string): void {
    const change: MembershipChange = {
      type: 'change',
      changes: [{ type, member: memberId(name, 'a') }],
      transition: 'auto',
    };
    this.leader.happen((member) => void member.node.proposeConfChange(change));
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
    const { cluster } = new CalmCluster();
    expect(cluster.machines.map((machine) => cluster.canLose(machine))).toEqual([true, true, true, true, true]);
  });

  it('is false while another machine is down, because its disk may have an unknown configuration', () => {
    const calm = new CalmCluster();
    const [down, other] = calm.followers;
    down!.crash(false);
    expect(calm.cluster.canLose(other!)).toBe(false);
    expect(calm.cluster.canLose(calm.machine('n4'))).toBe(false);
    expect(calm.cluster.canLose(down!)).toBe(true);
    down!.restart();
    calm.settle();
    expect(calm.cluster.canLose(other!)).toBe(true);
  });

  it('is false if only one other voter has the same entries', () => {
    const calm = new CalmCluster();
    const [cutOff, needed] = calm.followers;
    calm.cutOff(cutOff!);
    calm.propose();
    expect(calm.cluster.canLose(needed!)).toBe(false);
    expect(calm.cluster.canLose(cutOff!)).toBe(true);
    calm.cluster.network.heal();
    calm.settle();
    expect(calm.cluster.canLose(needed!)).toBe(true);
  });

  it('is false while a membership change is pending', () => {
    const calm = new CalmCluster();
    calm.followers.forEach((follower) => calm.cutOff(follower));
    calm.change('add-learner', 'n4');
    expect(calm.cluster.canLose(calm.machine('n4'))).toBe(false);
  });
});

describe('Cluster.isSpare', () => {
  const removed = (): CalmCluster => {
    const calm = new CalmCluster();
    calm.change('add-learner', 'n4');
    calm.change('remove', 'n4');
    return calm;
  };
  const spares = ({ cluster }: CalmCluster) => cluster.machines.filter((one) => cluster.isSpare(one));

  it('is true for a former member that was removed', () => {
    const calm = removed();
    expect(spares(calm).map(({ name }) => name)).toEqual(['n4']);
  });

  it('is false while any machine is down', () => {
    const calm = removed();
    const [other] = calm.followers;
    other!.crash(false);
    expect(spares(calm)).toEqual([]);
    other!.restart();
    calm.settle();
    expect(spares(calm).map(({ name }) => name)).toEqual(['n4']);
    calm.machine('n4').crash(false);
    expect(spares(calm)).toEqual([]);
  });
});
