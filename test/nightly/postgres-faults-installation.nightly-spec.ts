import { execFileSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { itUnless, machineLimit, withoutMounts, withoutRoot } from '../support/runner/skip-reasons';
import { isRoot, queryOnce, temporaryDirectory } from '../support/postgres/postgres-directory';
import { HostProcess } from '../support/postgres/postgres-host-process';
import { startEmbeddedPostgres } from '../../apps/server/src/storage/database/embedded-postgres/embedded-postgres';
import { installedBinaries } from '../../apps/server/src/storage/database/embedded-postgres/postgres-binaries';

const directory = temporaryDirectory();
/** The default temporary directory is in memory, which is often mounted noexec. */
const executable = temporaryDirectory(tmpdir());
const log = (): void => undefined;
let count = 0;
const freshDataDirectory = (parent = directory): string => join(parent.path, `node-${(count += 1)}`);

afterAll(() => {
  directory.remove();
  executable.remove();
});

describe('when the install script has not created the library symlinks', () => {
  it('creates the symlinks', async () => {
    const binariesDirectory = binariesWithoutLinks(join(executable.path, 'unlinked'));
    const database = await startEmbeddedPostgres({ dataDirectory: freshDataDirectory(), binariesDirectory, log });
    await database.stop();
    expect(links(binariesDirectory)).not.toEqual([]);
  });

  itUnless(
    isRoot ? withoutMounts() : undefined,
    'runs a copy of the binaries if the symlinks cannot be created',
    async () => {
      const binariesDirectory = binariesWithoutLinks(join(executable.path, 'read-only'));
      const release = makeReadOnly(binariesDirectory);
      const dataDirectory = freshDataDirectory(executable);
      const copyOfEarlierBuild = join(dataDirectory, 'binaries-18.4');
      mkdirSync(copyOfEarlierBuild, { recursive: true });
      try {
        const database = await startEmbeddedPostgres({ dataDirectory, binariesDirectory, log });
        await database.stop();
        expect(links(binariesDirectory)).toEqual([]);
        expect(readdirSync(dataDirectory).filter((name) => name.startsWith('binaries'))).toHaveLength(1);
        expect(existsSync(copyOfEarlierBuild)).toBe(false);
      } finally {
        release();
      }
    },
  );

  function links(binariesDirectory: string): string[] {
    const entries = readdirSync(join(binariesDirectory, 'lib'), { withFileTypes: true });
    return entries.filter((entry) => entry.isSymbolicLink()).map(({ name }) => name);
  }

  function makeReadOnly(path: string): () => void {
    if (!isRoot) {
      execFileSync('chmod', ['-R', 'a-w', path]);
      return () => execFileSync('chmod', ['-R', 'u+w', path]);
    }
    execFileSync('mount', ['--bind', path, path]);
    execFileSync('mount', ['-o', 'remount,bind,ro', path]);
    return () => execFileSync('umount', [path]);
  }
});

describe('when running as root with the binaries in a private home directory', () => {
  const privateHome = (): string => {
    const home = mkdtempSync(join(executable.path, 'home-')); // Created with mode 0700.
    return binariesWithoutLinks(join(home, 'native'));
  };

  const skipReason = withoutRoot ?? (canUnshare() ? undefined : machineLimit('user namespaces are not allowed here'));
  itUnless(skipReason, 'runs as a non-root user, with binaries and data that only root can access', async () => {
    const home = privateHome();
    const messages: string[] = [];
    const dataDirectory = join(home, '..', 'data');
    const database = await startEmbeddedPostgres({
      dataDirectory,
      binariesDirectory: home,
      log: (_level, message) => messages.push(message),
    });
    expect(await queryOnce(database.connectionUrl, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
    await database.stop();
    expect(messages.join()).toMatch(/as nobody in a user namespace/);
  });

  itUnless(withoutRoot, 'runs a copy as nobody if user namespaces are unavailable', async () => {
    const node = new HostProcess([freshDataDirectory(executable), privateHome()], {
      PATH: pathWithoutUnshare(),
    });
    const { url, postgres } = await node.until('started');
    expect(await queryOnce(url, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
    expect(statSync(`/proc/${postgres}`).uid).toBe(Number(execFileSync('id', ['-u', 'nobody'], { encoding: 'utf8' })));
    node.kill('SIGTERM');
    await node.until('stopped');
  });

  function canUnshare(): boolean {
    try {
      execFileSync('unshare', ['-U', '--map-user=65534', 'true'], { stdio: 'ignore' });
      return true;
    } catch {
      return false;
    }
  }

  function pathWithoutUnshare(): string {
    const bin = join(directory.path, 'bin');
    mkdirSync(bin, { mode: 0o755 });
    for (const tool of ['sh', 'id', 'sleep']) {
      symlinkSync(execFileSync('sh', ['-c', `command -v ${tool}`], { encoding: 'utf8' }).trim(), join(bin, tool));
    }
    return bin;
  }
});

describe('locale and encoding', () => {
  it("are UTF8 and C regardless of the caller's environment", async () => {
    const callerEnvironment = {
      LANG: 'tr_TR.ISO-8859-9',
      LC_ALL: 'POSIX',
      LC_COLLATE: 'de_DE.UTF-8',
      PGCLIENTENCODING: 'LATIN1',
      TZ: 'Asia/Tokyo',
    };
    const node = new HostProcess([freshDataDirectory()], callerEnvironment);
    const { url } = await node.until('started');
    const [database] = await queryOnce(
      url,
      `SELECT pg_encoding_to_char(encoding) AS encoding, datcollate, datctype, current_setting('timezone') AS timezone,
              current_setting('lc_messages') AS messages FROM pg_database WHERE datname = current_database()`,
    );
    expect(database).toEqual({ encoding: 'UTF8', datcollate: 'C', datctype: 'C', timezone: 'UTC', messages: 'C' });
    const [sorted] = await queryOnce(
      url,
      "SELECT string_agg(t, ' ' ORDER BY t) AS t FROM unnest(ARRAY['ä','b','B','a','ı']) t",
    );
    expect(sorted).toEqual({ t: 'B a b ä ı' });
    node.kill('SIGTERM');
    await node.until('stopped');
  });
});

/** Copies the package as npm unpacks it without running install scripts. */
function binariesWithoutLinks(target: string): string {
  cpSync(installedBinaries(), target, {
    recursive: true,
    verbatimSymlinks: true,
    filter: (source) => !source.endsWith('.a'),
  });
  for (const { target: alias } of JSON.parse(readFileSync(join(target, 'pg-symlinks.json'), 'utf8')) as {
    target: string;
  }[]) {
    rmSync(join(target, '..', alias.replace(/^native/, basename(target))), { force: true });
  }
  return target;
}
