import { LabCluster, seededRandom } from './lab/lab-cluster';

/** Runs elections, message loss, delays, crashes and snapshots, and returns everything observable. */
function history(seed: number): string {
  const cluster = new LabCluster(5, seed);
  const random = seededRandom(seed + 1);
  cluster.unreliable = true;
  cluster.snapshotEvery = 7;
  const observations: unknown[] = [];
  for (let round = 0; round < 60; round++) {
    const id = cluster.ids[Math.floor(random() * 5)]!;
    if (!cluster.server(id).up) cluster.restart(id);
    else if (random() < 0.15) cluster.crash(id);
    for (const leader of cluster.leaders()) cluster.propose(leader, `r${round}`);
    cluster.run(5);
    observations.push(
      cluster.ids.map((one) => cluster.server(one).node.status()),
      cluster.messages,
    );
  }
  return JSON.stringify(observations);
}

it('runs identically with the same random seed, and differently with another', () => {
  const first = history(21);
  expect(history(21)).toBe(first);
  expect(history(22)).not.toBe(first);
});
