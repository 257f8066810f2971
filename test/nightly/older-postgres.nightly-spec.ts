import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { startEmbeddedPostgres } from '../../apps/server/src/storage/database/embedded-postgres/embedded-postgres';
import { itUnless, withoutMounts } from '../support/runner/skip-reasons';
import { NodeProcess } from '../support/node/node-process';
import { olderPostgres, withoutOlderPostgres } from '../support/postgres/older-postgres';
import { temporaryDirectory } from '../support/postgres/postgres-directory';
import { Release } from '../released/release';
import { releaseNames } from '../released/release-names';

/** Starting two servers and copying the data is slow on a busy machine. */
const timeoutMs = 240_000;
/** `UPGRADE_ROUNDS` adds that many upgrades that are killed at a random moment. */
const rounds = Number(process.env['UPGRADE_ROUNDS'] ?? 0);

/** Upgrading from an earlier version simulates a future upgrade from the current one. */
const older = olderPostgres();

jest.setTimeout(3 * timeoutMs * Math.max(1, rounds));

describe('a data directory whose database was created by an older PostgreSQL', () => {
  const release = new Release(releaseNames.at(-1) ?? '');
  /** The copy itself compares all rows. This sample shows that the node serves them. */
  const sampledExchanges = release.exchangesAfterRestore.filter((_answer, index) => index % 10 === 0);
  const directory = temporaryDirectory();
  const original = (): string => join(directory.path, 'original');
  let originalReady: Promise<void> | undefined;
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

  itUnless(withoutOlderPostgres ?? withoutMounts(), 'is unchanged if the disk is too small for the copy', async () => {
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
      // The next test upgrades this directory, which shows that the failure lost nothing.
      rmSync(original(), { recursive: true });
      execFileSync('cp', ['-a', join(disk, 'node'), original()]);
    } finally {
      await node?.kill();
      execFileSync('umount', ['--lazy', disk]);
    }
  });

  async function expectUpgraded(upgraded: NodeProcess, name: string): Promise<void> {
    expect(await release.changedResponses(upgraded.url, sampledExchanges)).toEqual({});
    await upgraded.stop();
    expect(clusters(name)).toEqual(['cluster']);
  }

  itUnless(
    withoutOlderPostgres,
    'is upgraded completely on startup, even if an earlier upgrade was killed',
    async () => {
      const upgraded = await copyOriginal('upgraded');
      // A kill between the two renames leaves these directories.
      const postgres = join(directory.path, 'upgraded', 'postgres');
      renameSync(join(postgres, 'cluster'), join(postgres, `replaced-${older?.version}`));
      mkdirSync(join(postgres, 'upgrading-1-1'));
      const startedAt = performance.now();
      await upgraded.start(timeoutMs);
      const upgradeMs = performance.now() - startedAt;
      expect(upgraded.output).toContain(`upgrading the database from PostgreSQL ${older?.version} to 18`);
      await expectUpgraded(upgraded, 'upgraded');

      for (let round = 0; round < rounds; round++) {
        const name = `killed-${round}`;
        const killed = await copyOriginal(name);
        killed.launch();
        await wait((upgradeMs * (round + Math.random())) / rounds);
        await killed.kill();
        console.info(`killed in round ${round}, which left ${clusters(name).join(' ')}`);
        await killed.start(timeoutMs);
        await expectUpgraded(killed, name);
      }
    },
  );
});
