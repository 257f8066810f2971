import 'reflect-metadata';
import type { DataSource } from 'typeorm';
import { SimulatedDisk } from '@config-guardian/raft-node/testing';
import { cases } from '../support/runner/cases';
import { aMigratedDatabase, openedDataSource } from '../support/storage/persisted-node';
import { databaseRows, stateRows } from '../support/storage/state-rows';
import { type AcknowledgedWrite, NodeIncarnation } from './node-incarnation';
import { Pick } from './pick';

const seeds = cases(3);
const crashesPerRun = 4;

const formatRevision = (row: { index: unknown; key: unknown; version: unknown; content: unknown }): string =>
  [row.index, row.key, row.version, row.content].map(String).join(' ');

async function revisions(dataSource: DataSource): Promise<readonly string[]> {
  const rows = await dataSource.query<{ index: string; key: string; version: number; content: string }[]>(
    `SELECT mod_index AS index, key, version, content FROM config_revisions WHERE operation = 'update' ORDER BY mod_index`,
  );
  return rows.map(formatRevision);
}

const expectedRevision = ({ index, key, version, commandId }: AcknowledgedWrite): string =>
  formatRevision({ index, key, version, content: JSON.stringify(commandId) });

describe('a node that loses power while it persists and compacts its log', () => {
  it('recovers automatically with every acknowledged command in PostgreSQL', async () => {
    let acknowledged = 0;
    let compactedRuns = 0;
    for (let seed = 1; seed <= seeds; seed += 1) {
      const database = await aMigratedDatabase();
      const dataSource = await openedDataSource(database.url);
      const pick = new Pick(seed);
      const disk = new SimulatedDisk({ seed });
      const acknowledgedWrites: AcknowledgedWrite[] = [];
      let node = await NodeIncarnation.begin(disk, dataSource);
      await node.prepare();
      for (let number = 1; number <= crashesPerRun; number += 1) {
        disk.dieAfter(60 + pick.below(300));
        await node.writeUntilCrash(number);
        acknowledgedWrites.push(...node.acknowledged);
        await node.persister?.stop();
        disk.losePower();
        node = await NodeIncarnation.begin(disk, dataSource);
        await node.persister?.waitForFlush(node.machine.position.index);
        const storedRevisions = new Set(await revisions(dataSource));
        expect({
          seed,
          lost: acknowledgedWrites.map(expectedRevision).filter((revision) => !storedRevisions.has(revision)),
        }).toEqual({
          seed,
          lost: [],
        });
        expect(await databaseRows(dataSource)).toEqual(stateRows(node.machine));
      }
      acknowledged += acknowledgedWrites.length;
      compactedRuns += node.log.status().firstIndex > 1 ? 1 : 0;
      await node.persister?.stop();
      await node.log.stop();
      await dataSource.destroy();
      await database.drop();
    }
    console.log(
      `${seeds * crashesPerRun} crashes, ${acknowledged} commands acknowledged, none lost; the log was compacted in ` +
        `${compactedRuns} of ${seeds} runs`,
    );
    expect(compactedRuns).toBeGreaterThan(0);
  });
});
