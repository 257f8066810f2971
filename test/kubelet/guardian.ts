import { randomBytes } from 'node:crypto';
import { chart } from '../helm/chart';
import { CommandLine, type CommandOutput } from '../support/cli/command-line';
import { eventually } from '../support/common/eventually';
import type { Namespace } from './namespace';
import { settings } from './settings';

export const release = 'config-guardian';

/** A running Config Guardian, and a `cg` that is logged in as its administrator. */
export class Guardian {
  readonly #commandLine = new CommandLine();

  /** `agentUrls` is the `--url` for agents in any namespace. */
  private constructor(readonly agentUrls: string) {}

  /** Installs the chart as its README does, and waits until all nodes are ready. */
  static async install(namespace: Namespace): Promise<Guardian> {
    const password = randomBytes(12).toString('hex');
    const stringData = {
      'cluster-secret': randomBytes(24).toString('hex'),
      'secrets-keys': `test:${randomBytes(32).toString('hex')}`,
      'admin-password': password,
      'postgres-password': randomBytes(24).toString('hex'),
    };
    await namespace.create({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'secrets' }, stringData });
    const [repository, tag] = settings.image.split(/:(?=[^:/]+$)/);
    await namespace.helm(
      'install',
      release,
      chart,
      '--set=secret.existingSecret=secrets,secretsKeys=true',
      `--set-string=image.repository=${repository},image.tag=${tag}`,
      ...(settings.valuesFile ? [`--values=${settings.valuesFile}`] : []),
      '--wait',
    );
    const services = [release, `${release}-peers`].map((name) => `http://${name}.${namespace.name}:8080`);
    const guardian = new Guardian(services.join());
    await guardian.#logIn(await forwardPort(namespace), password);
    return guardian;
  }

  static async connect(url: string, password: string): Promise<Guardian> {
    const guardian = new Guardian(url);
    await guardian.#logIn(url, password);
    return guardian;
  }

  /** Runs `cg`, and returns its exit code too. */
  attempt(...args: readonly string[]): Promise<CommandOutput> {
    return this.#commandLine.cg(...args);
  }

  async cg(...args: readonly string[]): Promise<string> {
    return requireSuccess(await this.attempt(...args));
  }

  /** Creates a project with one config, and returns its API key. */
  async createProject(name: string, key: string, content: object): Promise<string> {
    const apiKey = await this.cg('project', 'create', name);
    await this.cg('set', key, JSON.stringify(content), '--infer-schema', `--project=${name}`);
    return apiKey;
  }

  close(): void {
    this.#commandLine.remove();
  }

  async #logIn(url: string, password: string): Promise<void> {
    const args = ['login', url, '--email=admin@example.com', '--password-stdin'];
    requireSuccess(await this.#commandLine.with({}, password, ...args));
  }
}

function requireSuccess({ code, out, err }: CommandOutput): string {
  if (code !== 0) throw new Error(`cg exited with ${code}:\n${out}${err}`);
  return out.trim();
}

/** Returns a local URL of the first node, which a scale-down never removes. */
async function forwardPort(namespace: Namespace): Promise<string> {
  const readLines = namespace.follow('port-forward', `pod/${release}-0`, '--address=127.0.0.1', ':8080');
  const [address] = await eventually(() => /127\.0\.0\.1:\d+/.exec(readLines().join()) ?? undefined);
  return `http://${address}`;
}
