import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { sampleUnlessNightly } from '../support/cases';
import { startEmbeddedPostgres } from '../../apps/server/src/database/embedded-postgres/embedded-postgres';
import { requiredInCi, itUnless, withoutMounts } from '../support/skip-reasons';
import { NodeProcess } from '../support/node-process';
import { olderPostgres } from '../support/older-postgres';
import { temporaryDirectory } from '../support/postgres-directory';
import { Release } from '../released/release';
import { releaseNames } from '../released/release-names';

/** Starting two servers and copying the data is slow on a busy machine. */
const timeoutMs = 240_000;
/** Set `UPGRADE_ROUNDS` for a longer run. */
const rounds = Number(process.env['UPGRADE_ROUNDS'] ?? 1);

/** Upgrading from an earlier version simulates a future upgrade from the current one. */
const older = olderPostgres();
const withoutOlder = requiredInCi(
  older === undefined ? 'no system PostgreSQL older than the embedded one is installed' : undefined,
);

jest.setTimeout(3 * timeoutMs * Math.max(1, rounds));

const releases = sampleUnlessNightly(releaseNames, (name) => name === releaseNames.at(-1));

describe.each(releases)('a data directory of release %s whose database was created by an older PostgreSQL', (name) => {
  const release = new Release(name);
  /** The copy itself compares all rows. This sample shows that the node serves them. */
  const sampledExchanges = release.exchangesAfterRestore.filter((_answer, index) => index % 10 === 0);
  const directory = temporaryDirectory();
  const original = (): string => join(directory.path, 'original');
  let originalReady: Promise<void> | undefined;
  let upgradeMs = 0;
  let node: NodeProcess | undefined;
  afterEach(() => node?.kill());
  afterAll(() => directory.remove());

  /** Creates a node whose embedded database has the older version and holds all of the release's data. */
  async function makeOriginal(): Promise<void> {
    mkdirSync(original(), { mode: 0o711 });
    const dataDirectory = join(original(), 'postgres');
    const postgres = await startEmbeddedPostgres({
      dataDirectory,
      binariesDirectory: older?.directory,
      log: () => undefined,
    });
    try {
      node = await NodeProcess.on(original(), { ...release.variables, DATABASE_URL: postgres.connectionUrl });
      await node.start(timeoutMs);
      await release.restoreInto(node.url);
      await node.stop();
    } finally {
      await postgres.stop();
    }
  }

  async function copyOriginal(name: string, parent = directory.path): Promise<NodeProcess> {
    const dataDir = join(parent, name);
    await (originalReady ??= makeOriginal());
    // Use `cp -a`, because Node's copy would make root the owner, and PostgreSQL does not run as root.
    execFileSync('cp', ['-a', original(), dataDir]);
    return (node = await NodeProcess.on(dataDir, { ...release.variables, LOG_LEVEL: 'info' }));
  }

  const clusters = (name: string): readonly string[] =>
    readdirSync(join(directory.path, name, 'postgres')).filter((file) => /^(cluster|replaced|upgrading)/.test(file));

  itUnless(withoutOlder, 'is upgraded completely on startup', async () => {
    const upgraded = await copyOriginal('upgraded');
    const startedAt = performance.now();
    await upgraded.start(timeoutMs);
    upgradeMs = performance.now() - startedAt;
    expect(upgraded.output).toContain(`upgrading the database from PostgreSQL ${older?.version} to 18`);
    expect(await release.changedResponses(upgraded.url, release.exchangesAfterRestore)).toEqual({});
    await upgraded.stop();
    expect(clusters('upgraded')).toEqual(['cluster']);
  });

  // Interruptions do not depend on the release, so test them only once.
  if (name !== releaseNames.at(-1)) return;

  itUnless(withoutOlder, 'is upgraded completely by the next start after a kill at any point', async () => {
    for (let round = 0; round < rounds; round++) {
      const killed = await copyOriginal(`killed-${round}`);
      killed.launch();
      await wait((upgradeMs * (round + Math.random())) / rounds);
      await killed.kill();
      const leftovers = clusters(`killed-${round}`);
      console.info(`killed in round ${round}, which left ${leftovers.join(' ')}`);
      await killed.start(timeoutMs);
      expect(await release.changedResponses(killed.url, sampledExchanges)).toEqual({});
      await killed.stop();
      expect(clusters(`killed-${round}`)).toEqual(['cluster']);
    }
  });

  itUnless(withoutOlder, 'is upgraded by the next start after a kill between the two renames', async () => {
    const between = await copyOriginal('between');
    const postgres = join(directory.path, 'between', 'postgres');
    renameSync(join(postgres, 'cluster'), join(postgres, `replaced-${older?.version}`));
    mkdirSync(join(postgres, 'upgrading-1-1'));
    await between.start(timeoutMs);
    expect(await release.changedResponses(between.url, sampledExchanges)).toEqual({});
    await between.stop();
    expect(clusters('between')).toEqual(['cluster']);
  });

  itUnless(
    withoutOlder ?? withoutMounts(),
    'is unchanged if the disk is too small for the copy, and is upgraded once there is space',
    async () => {
      const disk = join(directory.path, 'disk');
      mkdirSync(disk);
      execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=1g,mode=0711', 'tmpfs', disk]);
      try {
        const full = await copyOriginal('node', disk);
        const usedKiB = Number(execFileSync('du', ['-sk', disk], { encoding: 'utf8' }).split('\t')[0]);
        execFileSync('mount', ['-o', `remount,size=${usedKiB + 20_000}k`, disk]);
        // If only its owner can enter the checkout, the server first has to copy its binaries.
        await expect(full.start(timeoutMs)).rejects.toThrow(
          /(could not be upgraded from PostgreSQL \d+ to 18, and is unchanged|no space is left on the device)[^]*free up space/i,
        );
        expect(readdirSync(join(disk, 'node', 'postgres')).filter((name) => /^binaries.*\./.test(name))).toEqual([]);
        expect(clusters('disk/node')).toEqual(['cluster']);
        execFileSync('mount', ['-o', 'remount,size=1g', disk]);
        await full.start(timeoutMs);
        expect(await release.changedResponses(full.url, sampledExchanges)).toEqual({});
        await full.stop();
      } finally {
        await node?.kill();
        execFileSync('umount', ['--lazy', disk]);
      }
    },
  );
});
