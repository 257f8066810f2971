import { execFile, spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { existsSync, mkdtempSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { Reaper } from '../../support/processes/reaper';

/** A real etcd, API server and controller manager on loopback. There is no scheduler and no kubelet. */
export class ControlPlane {
  readonly directory = mkdtempSync(join(tmpdir(), 'kubernetes-'));
  readonly caFile = join(this.directory, 'apiserver.crt');
  readonly #token = randomUUID();
  readonly #reaper = new Reaper();
  /** Inherits only PATH, so that no tool can find the developer's own cluster. */
  readonly #env = { PATH: process.env['PATH'], HOME: this.directory, KUBECONFIG: join(this.directory, 'kubeconfig') };

  private constructor(readonly port: number) {
    this.#reaper.removeOnExit(this.directory);
  }

  static async start(featureGates = ''): Promise<ControlPlane> {
    const plane = new ControlPlane(await freePort());
    await plane.#start(featureGates);
    return plane;
  }

  async #start(featureGates: string): Promise<void> {
    const [clients, peers] = [`http://127.0.0.1:${await freePort()}`, `http://127.0.0.1:${await freePort()}`];
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const key = this.write('accounts.key', privateKey.export({ type: 'pkcs1', format: 'pem' }).toString());
    const cluster = { server: `https://127.0.0.1:${this.port}`, 'certificate-authority': this.caFile };
    const kubeconfig = {
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [{ name: 'test', cluster }],
      users: [{ name: 'test', user: { token: this.#token } }],
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
      'current-context': 'test',
    };
    this.write('kubeconfig', JSON.stringify(kubeconfig));
    this.#spawn('etcd', {
      'data-dir': join(this.directory, 'etcd'),
      'listen-client-urls': clients,
      'advertise-client-urls': clients,
      'listen-peer-urls': peers,
      'initial-advertise-peer-urls': peers,
      'initial-cluster': `default=${peers}`,
    });
    const log = this.#spawn('kube-apiserver', {
      'feature-gates': featureGates,
      'etcd-servers': clients,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'secure-port': this.port,
      'endpoint-reconciler-type': 'none',
      'cert-dir': this.directory,
      'token-auth-file': this.write('tokens.csv', `${this.#token},admin,admin,system:masters\n`),
      'authorization-mode': 'RBAC',
      'service-account-issuer': 'https://kubernetes.default.svc',
      'service-account-key-file': key,
      'service-account-signing-key-file': key,
      'service-cluster-ip-range': '10.96.0.0/16',
    });
    await eventually('the API server is ready', async (seen) => {
      seen(readFileSync(log, 'utf8').slice(-2000));
      return existsSync(this.caFile) && (await this.api('GET', '/readyz').catch(() => undefined)) === 'ok';
    });
    this.#spawn('kube-controller-manager', {
      kubeconfig: this.#env.KUBECONFIG,
      'feature-gates': featureGates,
      'secure-port': 0,
      'leader-elect': false,
      'root-ca-file': this.caFile,
      'flex-volume-plugin-dir': join(this.directory, 'plugins'),
    });
  }

  /** Returns the path of the program's log. */
  #spawn(program: string, flags: Readonly<Record<string, string | number | boolean>>): string {
    const path = join(this.directory, `${program}.log`);
    const log = openSync(path, 'a');
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    this.#reaper.watch(spawn(program, args, { env: this.#env, stdio: ['ignore', log, log] }));
    return path;
  }

  /** Writes a private file, and returns its path. */
  write(name: string, content: string): string {
    writeFileSync(join(this.directory, name), content, { mode: 0o600 });
    return join(this.directory, name);
  }

  /** Runs commands such as helm and kubectl against this control plane. Rejects if one fails. */
  async sh(script: string, signal?: AbortSignal): Promise<string> {
    const { stdout } = await promisify(execFile)('bash', ['--norc', '-euo', 'pipefail', '-c', script], {
      env: this.#env,
      signal,
    });
    return stdout;
  }

  /** Calls the API as an administrator, which is much cheaper than kubectl. Returns undefined for 404 and 409. */
  api<Result>(method: string, path: string, body?: object): Promise<Result | undefined> {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
    const headers = { authorization: `Bearer ${this.#token}`, 'content-type': type };
    const options = { host: '127.0.0.1', port: this.port, ca: readFileSync(this.caFile), method, path, headers };
    return new Promise((resolve, reject) => {
      request(options, (response) => {
        const { statusCode: status = 0 } = response;
        const parse = (content: string) => {
          if (status === 404 || status === 409) return undefined;
          if (status >= 300) throw new Error(`${method} ${path} returned ${status}: ${content}`);
          return (response.headers['content-type'] === 'application/json' ? JSON.parse(content) : content) as Result;
        };
        text(response).then(parse).then(resolve, reject);
      })
        .on('error', reject)
        .end(JSON.stringify(body));
    });
  }

  stop(): Promise<void> {
    return this.#reaper.close();
  }
}
