import { execFileSync, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { cpus, loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { describeReason, withoutMounts } from '../support/runner/skip-reasons';
import { OperatorCommand } from '../support/node/operator-command';
import { password } from './http-target';
import { RecoveryCluster, type RecoveryNode, secondsUntil } from './recovery-nodes';

/**
 * Measures the recovery time for each disaster in docs/operate/backup.md by causing it. Uses three nodes, each with its
 * own PostgreSQL, in the temporary directory. `npm run bench -- recovery [configs bytes]`
 */
const [configs = 10_000, bytes = 1_000] = process.argv.slice(2).map(Number);
const concurrency = 32;

const print = (line: string): void => void process.stdout.write(`${line}\n`);
function report(label: string, seconds: number, detail = ''): void {
  print(`| ${label.padEnd(98)} | ${seconds.toFixed(2).padStart(7)} s | ${detail}`);
}

class RecoveryBenchmark {
  readonly #directory = mkdtempSync(join(process.env.BENCH_DIR ?? tmpdir(), 'recovery-bench-'));
  readonly #backup = join(this.#directory, 'backup.gz');
  readonly #cluster = new RecoveryCluster(this.#directory);
  readonly #clusters: RecoveryCluster[] = [this.#cluster];
  #path = '';
  #version = 1;

  async run(): Promise<void> {
    print(
      `${configs} configs of ${bytes} bytes, Node ${process.version}, ${cpus().length} cores, load average ${loadavg()[0]!.toFixed(1)}`,
    );
    await this.#cluster.form('node-1', 'node-2', 'node-3');
    await this.#seed();
    await this.#backUp();
    await this.#badChange();
    await this.#nodesLost();
    await this.#databaseLost();
    await this.#logLost();
    await this.#majorityDown();
    await this.#quorumLost();
    // Run this scenario last, because its writes make the log long.
    await this.#diskFull();
    await this.#cluster.stop();
    await this.#allLost();
    await this.#restoreByApi();
    print(`load average at the end ${loadavg()[0]!.toFixed(1)}`);
  }

  async close(): Promise<void> {
    await Promise.all(this.#clusters.map((cluster) => cluster.stop()));
    rmSync(this.#directory, { recursive: true, force: true, maxRetries: 20, retryDelay: 250 });
  }

  async #seed(): Promise<void> {
    const { id: schemaId } = await this.#cluster.request<{ id: string }>('POST', '/v1/schemas', {
      name: 'any',
      content: {},
    });
    const { id } = await this.#cluster.request<{ id: string }>('POST', '/v1/projects', { name: 'shop' });
    this.#path = `/v1/projects/${id}/configs`;
    const startedAt = performance.now();
    let next = 0;
    const runWriter = async (): Promise<void> => {
      for (let n = next++; n < configs; n = next++) {
        const text = randomBytes(bytes)
          .toString('base64')
          .slice(0, bytes - 20);
        await this.#cluster.request('POST', this.#path, { key: `config-${n}`, schemaId, content: { n, text } });
      }
    };
    await Promise.all(Array.from({ length: concurrency }, runWriter));
    report(`(seeding through the API, concurrency ${concurrency})`, (performance.now() - startedAt) / 1000);
  }

  async #backUp(): Promise<void> {
    const startedAt = performance.now();
    const args = ['--url', this.#cluster.nodes[0]!.url, '--out', this.#backup];
    const { code, output } = await new OperatorCommand('backup-command', args, { ADMIN_PASSWORD: password }).ended;
    if (code !== 0) throw new Error(output);
    report(
      'backup by command, verified',
      (performance.now() - startedAt) / 1000,
      `${(statSync(this.#backup).size / 1e6).toFixed(1)} MB`,
    );
  }

  /** Retries a write on each node until one is acknowledged. */
  #secondsUntilWritten(cluster = this.#cluster): Promise<number> {
    return secondsUntil('a write is acknowledged', async () => {
      for (const { url } of cluster.nodes) {
        const written = await this.#write(cluster, url).then(
          () => true,
          () => false,
        );
        if (written) return true;
      }
      return false;
    });
  }

  async #write(cluster: RecoveryCluster, url: string): Promise<void> {
    const { version } = await cluster.request<{ version: number }>('GET', `${this.#path}/config-0`, undefined, url);
    await cluster.request('PUT', `${this.#path}/config-0`, { content: { version }, expectedVersion: version }, url);
    this.#version = version + 1;
  }

  async #badChange(): Promise<void> {
    await this.#secondsUntilWritten();
    const startedAt = performance.now();
    await this.#cluster.request('POST', `${this.#path}/config-0/rollback`, {
      targetVersion: 1,
      expectedVersion: this.#version,
    });
    report('bad change: roll back the config', (performance.now() - startedAt) / 1000);
  }

  async #nodesLost(): Promise<void> {
    const leader = await this.#cluster.leader();
    await leader.process.kill();
    this.#cluster.exclude(leader);
    report('leader lost: until a write is acknowledged again', await this.#secondsUntilWritten());
    report('  process killed, disk intact: until ready', await leader.secondsToStart());
    await leader.process.kill();
    leader.deleteData('.');
    await this.#secondsUntilWritten();
    const startedAt = performance.now();
    await this.#cluster.request('DELETE', `/v1/cluster/members/${leader.id}`);
    report('  machine lost: remove the node', (performance.now() - startedAt) / 1000);
    await this.#measureJoin(
      '  a new node joins, until it is a voter and has flushed everything',
      this.#cluster,
      'node-4',
    );
  }

  async #measureJoin(label: string, cluster: RecoveryCluster, id: string): Promise<RecoveryNode> {
    const startedAt = performance.now();
    const node = await cluster.join(id);
    await node.process.start();
    await cluster.secondsUntilCaughtUp(node);
    const method = node.process.output.includes('replaced by a snapshot') ? 'from a snapshot' : 'from the log';
    report(label, (performance.now() - startedAt) / 1000, method);
    return node;
  }

  async #follower(): Promise<RecoveryNode> {
    const leader = await this.#cluster.leader();
    return this.#cluster.nodes.find((node) => node !== leader)!;
  }

  async #databaseLost(): Promise<void> {
    const node = await this.#follower();
    await node.process.kill();
    node.deleteData('postgres');
    const seconds = await node.secondsToStart();
    report(
      'node database lost: rebuilt, until ready and fully flushed',
      seconds + (await this.#cluster.secondsUntilCaughtUp(node)),
    );
  }

  async #logLost(): Promise<void> {
    const node = await this.#follower();
    await node.process.kill();
    node.deleteData('log');
    const child = node.process.launch();
    const timer = setTimeout(() => child.kill('SIGKILL'), 60_000);
    const { code } = await node.process.ended();
    clearTimeout(timer);
    const line = node.process.errors.trim().split('\n').at(-1) ?? '';
    print(`  log of ${node.id} lost: exited with code ${code}: ${line}`);
    this.#cluster.exclude(node);
    await this.#cluster.request('DELETE', `/v1/cluster/members/${node.id}`);
    await this.#measureJoin('node log lost: a replacement joins, until it is a voter', this.#cluster, 'node-5');
  }

  /** Adds a fourth node on a separate disk, then fills that disk. */
  async #diskFull(): Promise<void> {
    const skipReason = withoutMounts();
    if (skipReason !== undefined) return print(`  skipped the full disk scenario: ${describeReason(skipReason)}`);
    const disk = join(this.#directory, 'small');
    mkdirSync(disk);
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=512m,mode=0755', 'none', disk]);
    const node = await this.#cluster.join('node-small', disk);
    try {
      await node.process.start();
      await this.#cluster.secondsUntilCaughtUp(node);
      const exited = node.process.ended().then(({ code }) => code);
      this.#cluster.exclude(node);
      const filler = join(disk, 'filler');
      spawnSync('sh', ['-c', `cat /dev/zero > ${filler}`], { stdio: 'ignore' });
      const code = await Promise.race([exited, this.#writeLargeConfigs()]);
      const [, reason = ''] = /the node must stop","err":"([^\\]*)/.exec(node.process.output) ?? [];
      print(`  disk of ${node.id} full: exited with code ${code}: ${reason}`);
      rmSync(filler);
      const seconds = await node.secondsToStart();
      this.#cluster.nodes.push(node);
      const catchUpSeconds = await this.#cluster.secondsUntilCaughtUp(node);
      report('disk full, then space freed: node restarted, until fully flushed', seconds + catchUpSeconds);
      this.#cluster.exclude(node);
      await this.#cluster.request('DELETE', `/v1/cluster/members/${node.id}`);
    } finally {
      await node.process.kill();
      execFileSync('umount', ['-l', disk]);
    }
  }

  /** Writes more than the full disk can hold. The other nodes keep acknowledging the writes. */
  async #writeLargeConfigs(): Promise<string> {
    const { url } = this.#cluster.nodes[0]!;
    for (let n = 0; n < 400; n += 1) {
      const { version } = await this.#cluster.request<{ version: number }>(
        'GET',
        `${this.#path}/config-1`,
        undefined,
        url,
      );
      const content = randomBytes(250_000).toString('hex');
      await this.#cluster.request('PUT', `${this.#path}/config-1`, { content, expectedVersion: version }, url);
    }
    return 'none (still running)';
  }

  async #majorityDown(): Promise<void> {
    const [survivor, ...others] = this.#cluster.nodes;
    await Promise.all(others.map(({ process }) => process.kill()));
    const startedAt = performance.now();
    await Promise.all(others.map((node) => node.process.start()));
    await this.#secondsUntilWritten();
    report(
      `majority down, disks intact (${survivor!.id} stays up): both restarted, until a write is acknowledged`,
      (performance.now() - startedAt) / 1000,
    );
  }

  async #quorumLost(): Promise<void> {
    const [survivor, ...lost] = this.#cluster.nodes as [RecoveryNode, ...RecoveryNode[]];
    await Promise.all(this.#cluster.nodes.map(({ process }) => process.kill()));
    for (const node of lost) node.deleteData('.');
    this.#cluster.exclude(...lost);
    const dryRun = await survivor.command('recover');
    const { seconds } = await survivor.command('recover', '--yes');
    report('quorum lost permanently: npm run recover, dry run and then --yes', dryRun.seconds + seconds);
    report('  node started, until ready', await survivor.secondsToStart());
    report('  until a write is acknowledged', await this.#secondsUntilWritten());
    await this.#measureJoin('  a second node joins', this.#cluster, 'node-6');
    await this.#measureJoin('  a third node joins', this.#cluster, 'node-7');
  }

  async #createSingleNode(id: string): Promise<readonly [RecoveryCluster, RecoveryNode]> {
    const cluster = new RecoveryCluster(this.#directory);
    this.#clusters.push(cluster);
    const node = await cluster.join(id);
    return [cluster, node];
  }

  async #allLost(): Promise<void> {
    const [cluster, node] = await this.#createSingleNode('restored-1');
    const { seconds } = await node.command('restore', this.#backup);
    report('all nodes lost: restore by command into an empty node', seconds);
    report('  node started, until ready', await node.secondsToStart());
    await cluster.logIn();
    report('  until a write is acknowledged', await this.#secondsUntilWritten(cluster));
    await this.#measureJoin('  a second node joins', cluster, 'restored-2');
    await this.#measureJoin('  a third node joins', cluster, 'restored-3');
    await cluster.stop();
  }

  async #restoreByApi(): Promise<void> {
    const [cluster, node] = await this.#createSingleNode('restored-by-api');
    await node.process.start();
    await cluster.logIn();
    const file = readFileSync(this.#backup);
    const startedAt = performance.now();
    await cluster.restoreByApi(file, node);
    await secondsUntil('the node is ready', () => node.process.isReady());
    report(
      'all nodes lost: restore by API into a running empty node, until ready',
      (performance.now() - startedAt) / 1000,
    );
  }
}

async function main(): Promise<void> {
  const recovery = new RecoveryBenchmark();
  try {
    await recovery.run();
  } finally {
    await recovery.close();
  }
}

void main();
