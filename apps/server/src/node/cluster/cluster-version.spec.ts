import { aConsensus, aContext } from '../../../../../test/support/storage/consensus';
import { aMachine } from '../../../../../test/support/storage/state-machine';
import { clusterVersionFloor, newestClusterVersion, release } from '../../common/release';
import {
  type CommandDefinition,
  defineCommand,
  selectCommandVersion,
  theSystem,
} from '../../storage/consensus/command';
import { succeedCluster } from '../../storage/consensus/succession/succeed-cluster.command';
import { clusterFeature } from './cluster.feature';
import { clusterMembers } from './cluster-members.table';
import { announceMember } from './commands/announce-member.command';
import { raiseVersion } from './commands/raise-version.command';

const node = (nodeId: string, clusterVersion: number) => ({
  nodeId,
  clusterVersion,
  incarnation: 'first',
  raftAddress: `${nodeId}:7400`,
  apiAddress: `http://${nodeId}:8080`,
  version: `${clusterVersion}.0.0`,
});

function aCluster(...versions: readonly number[]) {
  const machine = aMachine(clusterFeature);
  versions.forEach((version, index) => machine.run(announceMember, node(`node-${index + 1}`, version)));
  return machine;
}

describe('the cluster version', () => {
  it('is raised once every member supports the new version, and is never lowered', () => {
    const machine = aCluster(2, 2);
    expect(machine.state.clusterVersion).toBe(1);
    const before = machine.machine.hash;
    expect(machine.run(raiseVersion, { clusterVersion: 2 })).toEqual({ clusterVersion: 2 });
    expect(machine.machine.position.clusterVersion).toBe(2);
    expect(machine.machine.hash).not.toBe(before);
    expect(machine.run(raiseVersion, { clusterVersion: 1 })).toEqual({ clusterVersion: 2 });
  });

  it('is not raised while a member runs the old build', () => {
    const machine = aCluster(2, 1);
    expect(machine.run(raiseVersion, { clusterVersion: 2 })).toEqual({ clusterVersion: 1 });
    machine.run(announceMember, node('node-2', 2));
    expect(machine.run(raiseVersion, { clusterVersion: 2 })).toEqual({ clusterVersion: 2 });
  });

  it('rejects a node that is too old', () => {
    const machine = aCluster(2);
    machine.run(raiseVersion, { clusterVersion: 2 });
    expect(machine.expectRejection(announceMember, node('node-2', 1))).toBe('node-not-joinable');
    expect(machine.state.of(clusterMembers).get('node-2')).toBeUndefined();
  });

  it('is not raised by a dry run', () => {
    const machine = aCluster(2);
    const [id, text] = ['dry-run', 'x'];
    machine.machine.dryRun(
      {
        id,
        type: raiseVersion.type,
        version: 1,
        actor: null,
        requestId: text,
        trace: null,
        fingerprint: text,
        birthIndex: machine.index,
        payload: { clusterVersion: 2 },
      },
      Date.UTC(2026, 1, 1),
    );
    expect(machine.state.clusterVersion).toBe(1);
  });

  it('halts a build that does not support it, both when applying the change and when loading the database', () => {
    const next = newestClusterVersion + 1;
    const machine = aCluster(next);
    expect(() => machine.append(raiseVersion, { clusterVersion: next })).toThrow(
      `the cluster runs at cluster version ${next}, but this build (${release}) supports up to ` +
        `${newestClusterVersion}: start a newer build`,
    );
    const { position } = machine.machine;
    expect(() => aCluster().machine.restore({ ...position, clusterVersion: next }, '')).toThrow('start a newer build');
  });
});

describe('a cluster below the floor', () => {
  it('proposes nothing but announcing members and raising the version', async () => {
    const machine = aMachine(clusterFeature);
    const { consensus } = aConsensus(machine);
    machine.state.clusterVersion = clusterVersionFloor - 1;
    const payload = { clusterId: 'former', succession: 'restored', lastIndex: 1 } as const;
    const refusal = { code: 'not-ready', detail: { detail: expect.stringContaining('stop all nodes first') } };
    await expect(consensus.executeAsSystem(succeedCluster, payload)).rejects.toMatchObject(refusal);
    await expect(consensus.execute(succeedCluster, payload, aContext())).rejects.toMatchObject(refusal);
    expect(machine.index).toBe(0);

    await consensus.executeAsSystem(announceMember, node('node-1', clusterVersionFloor));
    await consensus.executeAsSystem(raiseVersion, { clusterVersion: clusterVersionFloor });
    await expect(consensus.executeAsSystem(succeedCluster, payload)).resolves.toMatchObject({ index: 3 });
  });
});

describe('a versioned command', () => {
  const common = {
    type: 'lamp.paint',
    requires: theSystem,
    audit: () => ({ subject: { type: 'lamp', id: '1' }, summary: '' }),
  };
  const first = defineCommand<{ colour: string }, null>({ ...common, version: 1, apply: () => null });
  const second = defineCommand<{ colour: string; gloss: boolean }, null>({
    ...common,
    version: 2,
    since: 2,
    apply: () => null,
    before: { command: first, payload: ({ colour }) => ({ colour }) },
  });

  it('is proposed in the newest version that the cluster supports', () => {
    const input = { colour: 'red', gloss: true };
    expect(selectCommandVersion(second, input, 1)).toEqual({
      type: 'lamp.paint',
      version: 1,
      payload: { colour: 'red' },
    });
    expect(selectCommandVersion(second, input, 2)).toEqual({ type: 'lamp.paint', version: 2, payload: input });
    expect(selectCommandVersion(second, input, 3)).toEqual({ type: 'lamp.paint', version: 2, payload: input });
  });

  it('is rejected if the cluster supports none of its versions', () => {
    const withoutFallback: CommandDefinition<{ colour: string }, null> = { ...first, since: 2 };
    expect(() => selectCommandVersion(withoutFallback, { colour: 'red' }, 1)).toThrow(
      expect.objectContaining({ code: 'cluster-upgrading' }),
    );
  });
});
