import { execFileSync } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { chmodSync, chownSync, copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { createServer, type Server } from 'node:tls';
import { aCertificateAuthority } from '../../libs/raft-node/test/test-certificates';
import { arbitraryUid, type Container } from '../support/cli/container';
import { eventually } from '../support/common/eventually';
import { WatchFixture } from '../support/delivery/watch-fixture';
import { aWorld, type World } from '../support/node/world';
import { describeUnless, itUnless, withoutRoot } from '../support/runner/skip-reasons';
import { forwardTo, PortableBuild, withoutPortableBuild } from './portable-build';

const hostName = 'config.test';
const authority = aCertificateAuthority('portable');

/** Returns 127.0.0.1 for a DNS query of type A, and no record for any other. */
function answerQuery(query: Buffer): Buffer {
  const question = query.subarray(12, query.indexOf(0, 12) + 5);
  const isTypeA = question.readUInt16BE(question.length - 4) === 1;
  const header = Buffer.from([...query.subarray(0, 2), 0x81, 0x80, 0, 1, 0, Number(isTypeA), 0, 0, 0, 0]);
  const record = Buffer.from(isTypeA ? [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 60, 0, 4, 127, 0, 0, 1] : []);
  return Buffer.concat([header, question, record]);
}

function writeEtc(image: string, files: Readonly<Record<string, string>>): string {
  mkdirSync(join(image, 'etc'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(image, 'etc', name), text);
  return image;
}
const withHostsFile = (image: string): string =>
  writeEtc(image, { hosts: `127.0.0.1 ${hostName}\n`, 'nsswitch.conf': 'hosts: files\n' });

describeUnless(withoutPortableBuild, 'the portable /cg, as PID 1 and an arbitrary user, in a read-only root', () => {
  let build: PortableBuild;
  let world: World;
  let proxy: Server;
  let fixture: WatchFixture;
  let volume: string;

  beforeAll(async () => {
    build = new PortableBuild();
    world = await aWorld();
    proxy = createServer(authority.issue(hostName), forwardTo(world.url));
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
  }, 600_000);
  beforeEach(async () => {
    fixture = await WatchFixture.forWorld(world);
    await fixture.create('app', { VALUE: 1 });
    volume = build.aVolume();
    writeFileSync(join(volume, 'key'), fixture.project.apiKey);
    writeFileSync(join(volume, 'ca.pem'), authority.ca);
  });
  afterEach(() => build.killContainers());
  afterAll(async () => {
    proxy?.close();
    await world?.close();
    build?.remove();
  });

  const run = (image: string, command: readonly string[], variables: Record<string, string> = {}): Container =>
    build.run({
      image,
      command,
      mounts: [
        { source: build.cg, target: '/cg', readOnly: true },
        { source: volume, target: '/data' },
      ],
      env: {
        CG_URL: `https://${hostName}:${(proxy.address() as AddressInfo).port}`,
        CG_CA: '/data/ca.pem',
        CG_AGENT_API_KEY_FILE: '/data/key',
        CG_AGENT_APP: 'shop',
        CG_AGENT_SPREAD: '0s',
        ...variables,
      },
    });
  const restartsService = [
    '/cg/cg',
    'agent',
    '--cache-dir',
    '/data/cache',
    '--keys=app',
    '--restart',
    '--',
    '/service',
  ];

  it('matches its checksum, and includes the licences of its shell and libraries', () => {
    execFileSync('sha256sum', ['--check', `${build.archive}.sha256`], { cwd: build.directory });
    const licences = readFileSync(join(build.cg, 'LICENSES.txt'), 'utf8');
    for (const name of ['cg', 'Node', 'dash', 'libatomic1', 'libc6', 'libstdc++6'])
      expect(licences.split('\n')).toContain(name);
    expect(licences).toMatch(/apt-get source glibc=\d[^]*GNU LESSER GENERAL PUBLIC LICENSE/);
  });

  describe.each([
    ['a static program in an empty root', () => withHostsFile(build.anEmptyImage())],
    ['a musl program in a root without glibc', () => withHostsFile(build.aMuslImage())],
  ])('with %s', (_, anImage) => {
    it('reads over TLS from a host name, reaps orphans, restarts the service, and stops cleanly', async () => {
      const container = run(anImage(), restartsService);
      await container.waitForOutput('service has 1');
      await container.waitForOutput(`user ${arbitraryUid}, LD_LIBRARY_PATH unset\nthe orphan exits`);
      await eventually('the orphan is reaped', (seen) => {
        const commands = seen(container.processes().map(({ command }) => command));
        return commands.filter((command) => command === '' || command.startsWith('/service')).length === 1;
      });
      await fixture.update('app', { VALUE: 2 });
      await container.waitForOutput('service has 2');
      expect(await container.stop()).toBe(0);
      expect(container.err).not.toMatch(/PID 1|Cannot/);
    });

    it('runs --validate and --reload in a shell', async () => {
      const validate = ['--validate', '. /data/app.sh; [ "$VALUE" != 13 ]'];
      const reload = ['--reload', '. /data/app.sh; echo "reloaded with $VALUE"'];
      const container = run(anImage(), ['/cg/cg', 'agent', '--write', 'app=/data/app.sh:sh', ...validate, ...reload]);
      await container.waitForOutput('reloaded with 1');
      await fixture.update('app', { VALUE: 13 });
      await container.waitForOutput('failed with exit code 1');
      await fixture.update('app', { VALUE: 2 });
      await container.waitForOutput('reloaded with 2');
      expect([await container.stop(), container.err.includes('reloaded with 13')]).toEqual([0, false]);
    });

    it('leaves a watchdog that kills the service when the agent is killed', async () => {
      // The container outlives the agent, because its end would kill the service too.
      const container = run(anImage(), ['/cg/sh', '-c', '"$@"; read -r line', 'sh', ...restartsService]);
      await container.waitForOutput('Started /service');
      const find = (prefix: string) => container.processes().find(({ command }) => command.startsWith(prefix));
      await eventually('the service runs', () => find('/service'));
      process.kill(find('/cg/cg')!.pid, 'SIGKILL');
      await eventually('the service is killed', () => !find('/service'));
      expect(find('/cg/sh')).toBeDefined();
    });
  });

  it('keeps the service running if the variables are too large for a process, even without /bin/sh', async () => {
    const largeKeys = Array.from({ length: 8 }, (_, n) => `large-${n}`);
    const command = restartsService.toSpliced(2, 0, `--optional-keys=${largeKeys.join()}`);
    const container = run(withHostsFile(build.anEmptyImage()), command);
    await container.waitForOutput('service has 1');
    // Linux allows a quarter of the stack size, and at most 6 MiB.
    const fieldsOf = (config: number) => Array.from({ length: 7 }, (_, n) => [`T_${config}_${n}`, 'x'.repeat(120_000)]);
    for (const [n, key] of largeKeys.entries()) await fixture.create(key, Object.fromEntries(fieldsOf(n)));
    await container.waitForOutput('keeps running with its current values. The environment variables are too large');
    expect(await container.stop()).toBe(0);
  });

  it('loads the request counter into a Node service, although only /dev/shm is writable', async () => {
    const image = withHostsFile(build.anEmptyImage());
    // The agent trusts no root directory that other users can change. In the container, root is such a user.
    chmodSync(image, 0o755);
    if (!withoutRoot) chownSync(image, arbitraryUid, 0);
    copyFileSync(process.execPath, join(image, 'node'));
    const loader = readdirSync(join(build.cg, 'lib')).find((name) => name.startsWith('ld-'));
    const node = [`/cg/lib/${loader}`, '--library-path', '/cg/lib', '/node'];
    const server = 'require("node:http").createServer().listen(0, "127.0.0.1")';
    const container = run(image, ['/cg/cg', 'agent', '--count-requests', '--', ...node, '-e', server]);
    await container.waitForOutput('Counting the requests of the service.');
  });

  it("ignores the libraries on the image's LD_LIBRARY_PATH, and passes the variable on", async () => {
    for (const name of ['libc.so.6', 'libgcc_s.so.1', 'libstdc++.so.6']) writeFileSync(join(volume, name), 'other');
    const container = run(withHostsFile(build.anEmptyImage()), restartsService, { LD_LIBRARY_PATH: '/data' });
    await container.waitForOutput('LD_LIBRARY_PATH /data');
  });

  itUnless(withoutRoot, 'resolves a short name with DNS, given only the resolv.conf of a pod', async () => {
    // A resolv.conf cannot name a port, so the server has its own loopback address.
    const address = `127.53.${(process.pid >> 8) & 0xff}.${(process.pid % 250) + 1}`;
    const server = createSocket('udp4');
    const queries: string[] = [];
    server.on('message', (query, client) => {
      queries.push(query.toString('latin1'));
      server.send(answerQuery(query), client.port, client.address);
    });
    await once(server.bind(53, address), 'listening');
    try {
      const resolver = `nameserver ${address}\nsearch cluster.test\noptions ndots:5\n`;
      await run(writeEtc(build.anEmptyImage(), { 'resolv.conf': resolver }), restartsService).waitForOutput('has 1');
      expect(queries).toContainEqual(expect.stringContaining('\x06config\x04test\x07cluster\x04test'));
    } finally {
      server.close();
    }
  });
});
