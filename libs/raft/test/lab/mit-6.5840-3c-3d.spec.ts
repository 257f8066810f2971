import { type BackgroundProposal, commands, LabCluster, others, seededRandom } from './lab-cluster';

describe('MIT 6.5840 3C: persistence', () => {
  test('TestPersist13C: all restart, the leader restarts, a follower restarts', () => {
    const cluster = new LabCluster(3);
    cluster.commitCommand('a', 3);
    cluster.restart(...cluster.ids);
    cluster.commitCommand('b', 3);
    cluster.restart(cluster.leader());
    cluster.commitCommand('c', 3);
    cluster.restart(others(cluster, cluster.leader())[0]!);
    cluster.commitCommand('d', 3);
  });

  test('TestPersist23C: commits while different pairs of servers take turns being down', () => {
    const cluster = new LabCluster(5);
    for (let round = 0; round < 5; round++) {
      cluster.commitCommand(`a${round}`, 5);
      const down = cluster.ids.slice(round % 3, (round % 3) + 2);
      cluster.crash(...down);
      cluster.commitCommand(`b${round}`, 3);
      cluster.restart(...down);
    }
    cluster.commitCommand('c', 5);
  });

  test('TestPersist33C: a leader and a follower crash, and one of them rejoins the third server', () => {
    const cluster = new LabCluster(3);
    cluster.commitCommand('a', 3);
    const leader = cluster.leader();
    const [second, third] = others(cluster, leader);
    cluster.disconnect(third!);
    cluster.commitCommand('b', 2);
    cluster.crash(leader, second!);
    cluster.connect(third!);
    cluster.restart(leader);
    cluster.commitCommand('c', 2);
    cluster.restart(second!);
    cluster.commitCommand('d', 3);
  });

  test.each([false, true])(
    'TestFigure83C and TestFigure8Unreliable3C: leaders crash with partly replicated logs (unreliable: %s)',
    (unreliable) => {
      const cluster = new LabCluster(5, 11);
      const random = seededRandom(7);
      cluster.unreliable = unreliable;
      for (let round = 0; round < 150; round++) {
        for (const id of cluster.leaders()) cluster.propose(id, `r${round}`);
        cluster.run(Math.floor(random() * (random() < 0.1 ? 20 : 3)));
        const leading = cluster.leaders()[0];
        if (leading !== undefined && random() < 0.6) cluster.crash(leading);
        const down = cluster.ids.filter((id) => !cluster.server(id).up);
        if (down.length > 2) cluster.restart(down[Math.floor(random() * down.length)]!);
      }
      cluster.restart(...cluster.ids.filter((id) => !cluster.server(id).up));
      cluster.unreliable = false;
      cluster.commitCommand('end', 5);
    },
  );

  test('TestUnreliableAgree3C: commits many concurrent commands over an unreliable network', () => {
    const cluster = new LabCluster(5, 3);
    cluster.unreliable = true;
    const proposals: BackgroundProposal[] = [];
    for (let round = 1; round < 50; round++) {
      for (let n = 0; n < 4; n++) proposals.push(cluster.proposeInBackground(`${100 * round + n}`, 1));
      cluster.commitCommand(`${round}`, 1);
    }
    cluster.unreliable = false;
    for (let n = 0; n < 200 && !proposals.every(({ agreed }) => agreed); n++) cluster.run(1);
    expect(proposals.filter(({ agreed }) => !agreed)).toEqual([]);
    cluster.commitCommand('end', 5);
    const appliedOn = (id: string) => [...cluster.server(id).applied.values()];
    for (const id of cluster.ids) expect(appliedOn(id)).toEqual(appliedOn(cluster.ids[0]!));
    const expected = [...proposals.map(({ command }) => command), ...Array.from({ length: 49 }, (_, n) => `${n + 1}`)];
    expect(appliedOn(cluster.ids[0]!)).toEqual(expect.arrayContaining(expected));
  });

  test.each([false, true])(
    'TestReliableChurn3C and TestUnreliableChurn3C: servers come and go (unreliable: %s)',
    (unreliable) => {
      const cluster = new LabCluster(5, 4);
      const random = seededRandom(9);
      cluster.unreliable = unreliable;
      const randomServer = () => cluster.ids[Math.floor(random() * 5)]!;
      for (let round = 0; round < 60; round++) {
        if (random() < 0.2) cluster.disconnect(randomServer());
        if (random() < 0.5) cluster.connect(randomServer());
        const id = randomServer();
        if (cluster.server(id).up && random() < 0.2) cluster.crash(id);
        else if (!cluster.server(id).up) cluster.restart(id);
        for (const leading of cluster.leaders()) cluster.propose(leading, `r${round}`);
        cluster.run(7);
      }
      cluster.unreliable = false;
      cluster.connect(...cluster.ids);
      cluster.restart(...cluster.ids.filter((id) => !cluster.server(id).up));
      cluster.commitCommand('end', 5);
    },
  );
});

describe('MIT 6.5840 3D: log compaction', () => {
  const installed = (cluster: LabCluster) =>
    Math.max(...cluster.ids.map((id) => cluster.server(id).storage.snapshot().index));

  test('TestSnapshotBasic3D: compacts the log while commands keep being committed', () => {
    const cluster = new LabCluster(3);
    cluster.snapshotEvery = 10;
    for (const command of commands(31, 'a')) cluster.commitCommand(command, 3);
    for (const id of cluster.ids) expect(cluster.server(id).storage.firstIndex()).toBeGreaterThan(20);
  });

  test.each([
    ['TestSnapshotInstall3D', false, false],
    ['TestSnapshotInstallUnreliable3D', true, false],
    ['TestSnapshotInstallCrash3D', false, true],
    ['TestSnapshotInstallUnCrash3D', true, true],
  ])('%s: a follower that missed compacted entries gets a snapshot', (_, unreliable, crash) => {
    const cluster = new LabCluster(3, 6);
    cluster.snapshotEvery = 10;
    cluster.unreliable = unreliable;
    cluster.commitCommand('a', 3);
    for (let round = 0; round < 6; round++) {
      const leader = cluster.leader();
      const lagging = round % 3 === 1 ? leader : others(cluster, leader)[0]!;
      if (crash) cluster.crash(lagging);
      else cluster.disconnect(lagging);
      for (const command of commands(15, `r${round}.`)) cluster.commitCommand(command, 2);
      if (crash) cluster.restart(lagging);
      else cluster.connect(lagging);
      cluster.commitCommand(`s${round}`, 3);
    }
    expect(installed(cluster)).toBeGreaterThan(60);
  });

  test('TestSnapshotAllCrash3D and TestSnapshotInit3D: all servers restart from snapshots, twice in a row', () => {
    const cluster = new LabCluster(3);
    cluster.snapshotEvery = 10;
    for (let round = 0; round < 5; round++) {
      const index = commands(12, `r${round}.`)
        .map((command) => cluster.commitCommand(command, 3))
        .at(-1)!;
      cluster.crash(...cluster.ids);
      cluster.restart(...cluster.ids);
      cluster.restart(...cluster.ids);
      expect(cluster.commitCommand(`s${round}`, 3)).toBeGreaterThan(index);
    }
  });
});
