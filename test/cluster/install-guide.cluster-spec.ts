import { spawn } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../support/common/eventually';
import { describeUnless } from '../support/runner/skip-reasons';
import { processesOf, runAsRoot, withoutAccounts } from './install-guide/machine';
import { InstalledCluster } from './install-guide/installed-cluster';
import type { Server } from './install-guide/server';
import { OperatorSession } from './install-guide/operator-session';
import { LeakScanner } from './install-guide/leak-scanner';
import { aSecret, Rotation } from './rotation/rotation';

const timings: string[] = [];
async function timed<T>(label: string, work: () => Promise<T>): Promise<T> {
  const start = performance.now();
  const result = await work();
  timings.push(`${((performance.now() - start) / 1000).toFixed(1).padStart(6)} s  ${label}`);
  return result;
}

/** Checks the mode and owner of the server's secret files and directories. */
async function expectPrivateFiles({ files, account, processId }: Server): Promise<void> {
  const etc = `${files}/etc/config-guardian`;
  const shared = ['cluster-secret', 'admin-password', 'jwt-secrets', 'password-peppers', 'secrets-keys'];
  const credentialsDir = `${files}/run/credentials/config-guardian.service`;
  const expected = [
    ...shared.map((name) => `400 root ${etc}/${name}`),
    ...shared.map((name) => `400 ${account} ${credentialsDir}/${name}`),
    ...['api.key', 'peer.key'].map((name) => `400 ${account} ${etc}/${name}`),
    `700 ${account} ${files}/var/lib/config-guardian`,
    `500 ${account} ${credentialsDir}`,
    `750 root ${etc}`,
  ];
  const paths = expected.map((line) => line.split(' ')[2]).join(' ');
  expect((await runAsRoot(`stat -c '%a %U %n' ${paths}`)).trim().split('\n')).toEqual(expected);
  expect(await runAsRoot(`find ${files}/var/lib/config-guardian -type f -perm /0077`)).toBe('');
  // The node and its PostgreSQL both run as the service account.
  expect(await runAsRoot(`ps -o uid= -p ${processId} | tr -d ' '`)).toBe(await runAsRoot(`id -u ${account}`));
  expect(await runAsRoot(`ps -o comm= -u ${account}`)).toMatch(/postgres/);
}

describeUnless(withoutAccounts(), 'an operator who follows the manual', () => {
  let cluster: InstalledCluster;
  let session: OperatorSession;

  beforeAll(async () => {
    cluster = new InstalledCluster();
    session = new OperatorSession(cluster);
    await cluster.machine.removeAccounts();
  });
  afterAll(() => cluster.close());

  /** Checks that no secret is visible to other users. */
  async function expectNoLeaks(): Promise<void> {
    for (const server of cluster.nodes) await expectPrivateFiles(server);
    const folders = [...cluster.nodes.map(({ files }) => files), cluster.machine.home];
    const processes = await Promise.all(cluster.nodes.map(({ account }) => processesOf(account)));
    expect(await cluster.leakScanner.findLeaks(folders, processes.flat())).toEqual([]);
  }

  async function loseSecondNode(): Promise<void> {
    const [, second] = cluster.nodes;
    await second!.lose();
    cluster.nodes = cluster.nodes.filter((node) => node !== second);
    await session.port(1, 9002);
    await untilStatus(1, /^node-2 +voter +unreachable[^]*reachable: 2\.[^]*exit code 1/m);
    expect(await session.metric(2, 'config_guardian')).toEqual([]);
    const lag = /^config_guardian_raft_peer_lag_entries\{.*member="node-2".*\} [1-9]/;
    await eventually('the leader reports the lag of node-2', async () => {
      const lines = [...(await session.metric(1, lagMetric)), ...(await session.metric(3, lagMetric))];
      return lines.some((line) => lag.test(line));
    });
    expect(await session.port(3)).toBe(9002);
  }

  async function untilStatus(n: number, pattern: RegExp): Promise<void> {
    await eventually(`the status matches ${pattern}`, async (seen) => pattern.test(seen(await session.status(n))));
  }

  async function replaceSecondNode(): Promise<void> {
    expect(await session.changeCluster('remove', '--yes')).not.toMatch(/^node-2/m);
    await session.run('issue 4');
    // This node knows only the lost one and asks for no vote, so the operator must add and promote it.
    const fourth = await cluster.server(4, "MEMBERS='CLUSTER_JOIN=10.0.0.2:7400\nCLUSTER_ROLE=learner'\n");
    cluster.nodes = [...cluster.nodes, fourth];
    await fourth.launch();
    await eventually('node-4 waits to be added', async () => fourth.log.includes('not added to the cluster yet'));
    expect(await session.changeCluster('add')).toMatch(/^node-4 +learner/m);
    await fourth.untilReady();
    expect(await session.changeCluster('promote')).toMatch(/^node-4 +voter/m);
    await untilStatus(1, /2 of 3 voters; reachable: 3\.\n.* is ready\.\n$/);
    await session.logIn(4);
    expect(await session.port(4)).toBe(9002);
    await cluster.caughtUp(cluster.nodes);
  }

  async function rotateCertificates(): Promise<void> {
    const rotation = new Rotation(cluster, cluster, []);
    const [api, peer] = [cluster.authority('api'), cluster.authority('peer')];
    await rotation.renewApiCertificates(api);
    await rotation.renewPeerCertificates(peer);
    await session.newAuthorities();
    await rotation.changeApiAuthority(api, cluster.authority('api'));
    await rotation.changePeerAuthority(peer, cluster.authority('peer'));
    const issuer = new X509Certificate(cluster.secret('api-ca.crt'));
    expect(issuer.fingerprint256).not.toBe(new X509Certificate(api.ca).fingerprint256);
  }

  /** Rotates the shared secrets and the admin password, with the operator logged in to server n. */
  async function rotateShared(n: number): Promise<void> {
    const names = ['cluster-secret', 'jwt-secrets', 'password-peppers', 'secrets-keys'];
    const oldSecrets = names.map((name) => cluster.secret(name));
    await session.rotateSharedSecrets('add_new cluster-secret');
    await session.rotateSharedSecrets('do use_new');
    const [newKeyName] = cluster.secret('secrets-keys').split(':');
    await eventually(
      'only the new key is in use',
      async (seen) => seen(await session.keysInUse(n)).join() === newKeyName,
    );
    await session.rotateSharedSecrets('do drop_old');
    await session.changePassword(n);
    await session.rotateSharedSecrets('drop_old password-peppers');
    // The new password has ended all sessions of the administrator.
    await session.logIn(n);
    await cluster.admin.logIn();
    for (const [position, name] of names.entries()) {
      expect(cluster.secret(name)).not.toContain(oldSecrets[position]);
      expect(await session.run(`cat before/${name}.*`)).toContain(oldSecrets[position]);
    }
  }

  async function rotateEverything(n: number): Promise<void> {
    await timed('certificates renewed, both CAs changed', rotateCertificates);
    await timed('shared secrets and admin password rotated', () => rotateShared(n));
    const oldKey = cluster.secret('api-key');
    await session.changeApiKey(n);
    expect(cluster.secret('api-key')).not.toBe(oldKey);
    for (const server of cluster.nodes) await expectSecretServed(server);
  }

  async function expectSecretServed({ number }: Server): Promise<void> {
    expect(await session.read(number, 'database')).toBe('{"password":"red-and-dry"}');
  }

  /** Replaces the database of a node whose log does not start at the beginning. */
  async function rebuildDatabase(server: Server, port: number): Promise<void> {
    await session.logIn(server.number);
    const history = await session.history(server.number);
    const logLength = server.log.length;
    await session.replaceDatabase(server);
    await server.untilReady();
    expect(server.log.slice(logLength)).toContain('waiting for a snapshot from another node');
    expect(await session.history(server.number)).toEqual(history);
    expect(await session.verifyAuditLog(server.number)).toContain('is intact');
    await expectSecretServed(server);
    expect(await session.port(server.number, port)).toBe(port);
    await cluster.caughtUp(cluster.nodes);
    await server.run('rm -r /var/lib/config-guardian/postgres.damaged');
  }

  /** Restores the backup to a new server while the old cluster keeps running, and then stops the old cluster. */
  async function restoreToNewCluster(hash: string): Promise<Server> {
    const history = await session.history(1);
    expect(await session.port(1, 9004)).toBe(9004);
    await session.run('issue 5');
    const fifth = await cluster.server(5, 'MEMBERS=\n');
    await fifth.start();
    expect(await session.restore(fifth)).toBe(hash);
    await session.logIn(5);
    expect(await session.history(5)).toEqual(history);
    expect(await session.verifyAuditLog(5)).toContain('is intact');
    await expectSecretServed(fifth);
    expect(await session.port(5)).toBe(9003);
    expect(await session.port(1)).toBe(9004);
    await Promise.all(cluster.nodes.map((server) => server.stop()));
    cluster.nodes = [fifth];
    await cluster.admin.logIn();
    return fifth;
  }

  async function addServer(n: number, member: Server): Promise<Server> {
    await session.run(`issue ${n}`);
    const server = await cluster.joiningServer(n, member.number);
    await server.start();
    cluster.nodes = [...cluster.nodes, server];
    await session.logIn(n);
    await expectSecretServed(server);
    await untilStatus(n, new RegExp(`^${server.id} +voter +healthy`, 'm'));
    return server;
  }

  /** A recovered node's log starts at the recovery, and no other node can send it a snapshot. */
  async function restoreAfterLostDatabase(server: Server): Promise<void> {
    const hash = await session.backUp(server.number);
    await session.replaceDatabase(server);
    await eventually(`${server.id} exits and says what to do`, (seen) =>
      /restore a backup into an empty DATA_DIR[^]*--- ended: 1\n$/.test(seen(server.log.slice(-2_000))),
    );
    await session.moveDataAway(server);
    expect(await session.restore(server)).toBe(hash);
    await expectSecretServed(server);
  }

  async function recoverWithout(lost: readonly Server[], survivor: Server): Promise<void> {
    for (const server of lost) await server.lose();
    cluster.nodes = [survivor];
    await untilStatus(survivor.number, /cannot reach a leader[^]*No leader is known[^]*exit code 1/);
    const [dryRunOutput, done] = await session.recover(survivor);
    expect(dryRunOutput).toContain('Nothing was changed. To proceed, run:');
    expect(done).toContain(`Done. ${survivor.id} is the only voter of the new cluster`);
    await survivor.start();
    expect(await session.port(survivor.number, 9006)).toBe(9006);
  }

  it('detects a secret in a command line, an environment and a world-readable file', async () => {
    const folder = join(cluster.machine.directory, 'shown');
    const scanner = new LeakScanner(cluster.machine.directory);
    const secret = aSecret();
    scanner.register(secret);
    const child = spawn(process.execPath, ['-e', 'setTimeout(() => 0, 300_000)', secret], { env: { SECRET: secret } });
    await runAsRoot(`mkdir -m 0755 ${folder}; cat > ${folder}/open; (umask 077; cp ${folder}/open ${folder}/closed)`, {
      input: secret,
    });
    await wait(500);
    const leaks = await scanner.findLeaks([folder], [child.pid!]);
    scanner.close();
    child.kill();
    expect(leaks).toEqual([
      expect.stringContaining(`process ${child.pid}: `),
      `${folder}/open`,
      `/proc/${child.pid}/environ`,
    ]);
  });

  it('installs three nodes, replaces one, rebuilds databases, rotates every secret, restores and recovers', async () => {
    const start = performance.now();
    await timed('secrets and certificates', async () => {
      await session.makeSecrets();
      cluster.registerSecrets();
    });
    await timed('three servers installed', async () => {
      cluster.nodes = [await cluster.server(1), await cluster.server(2), await cluster.server(3)];
    });
    await timed('cluster started', async () => {
      await Promise.all(cluster.nodes.map((server) => server.start()));
      for (const n of [1, 3]) await session.logIn(n);
      await cluster.admin.logIn();
    });
    await timed('project, schema, config, read', async () => {
      await session.createConfig();
      expect(await session.read(1, 'checkout')).toBe('{"port":8080}');
      expect(await session.status(3)).toMatch(/leader +healthy/);
    });
    await expectNoLeaks();
    await timed('node-2 lost with its disk', loseSecondNode);
    await timed('node-2 replaced by node-4', replaceSecondNode);
    await timed('database of the joined node rebuilt', () => rebuildDatabase(cluster.nodes.at(-1)!, 9003));
    const hash = await timed('backup', () => session.backUp(1));
    const fifth = await timed('backup restored into a new cluster', () => restoreToNewCluster(hash));
    const sixth = await timed('server added', () => addServer(6, fifth));
    await rotateEverything(5);
    const seventh = await timed('server added after the rotation', () => addServer(7, fifth));
    await expectNoLeaks();
    await timed('database of the restored node rebuilt', () => rebuildDatabase(fifth, 9005));
    await timed('lost quorum recovered', () => recoverWithout([sixth, seventh], fifth));
    await timed('database of a single node lost, backup restored', () => restoreAfterLostDatabase(fifth));
    await expectNoLeaks();
    expect(cluster.leakScanner.scanCount).toBeGreaterThan(50);
    const totalSeconds = ((performance.now() - start) / 1000).toFixed(1);
    console.log(`Timings on seven servers:\n${timings.join('\n')}\n${totalSeconds.padStart(6)} s  total`);
  });
});

const lagMetric = 'config_guardian_raft_peer_lag_entries';
