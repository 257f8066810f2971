import { randomUUID } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { Program } from '../../support/processes/program';
import { Rollout } from '../clients/rollout';
import { createProject } from '../clients/workload';
import { ClusterOfProcesses } from '../processes/cluster-of-processes';
import { type App, apps } from './apps';
import { SupervisedService } from './supervised-service';

export interface Config {
  readonly version: number;
  readonly content: { readonly revision: string; readonly hosts?: readonly string[] };
}

export interface Change {
  readonly apps: readonly App[];
  /** Identifies the change in the services' responses and files. */
  readonly revision: string;
  readonly fields?: object;
}

export interface Plan {
  /** The length of each stage. */
  readonly seconds: number;
  readonly percents?: readonly number[];
  readonly checks?: readonly object[];
}

interface ListedInstance {
  readonly instance: string;
  readonly appliedIndex: number;
  readonly lost?: unknown;
}

const mainProject = 'drills';
const hosts = Array.from({ length: 12 }, (_, n) => `db-${n}`);
const initialFields = {
  node: { fault: 'none', hosts },
  python: { fault: 'none' },
  pod: { fault: 'none' },
  nginx: { maxBodySize: '1m' },
};

/** A cluster, a Prometheus, and the supervised instances of one project's apps. */
export class Deployment {
  readonly #services = new Set<SupervisedService>();
  readonly #otherProjects: Deployment[] = [];
  readonly #programs: Program[] = [];
  #projectId = '';
  #serviceCount = 0;

  private constructor(
    readonly cluster: ClusterOfProcesses,
    private readonly dist: string,
    private readonly prometheusPort: number,
    private readonly projectName = mainProject,
  ) {}

  static async create(dist: string, nodeCount: number): Promise<Deployment> {
    const prometheusPort = await freePort();
    const cluster = await ClusterOfProcesses.create({
      size: nodeCount,
      databases: 'own',
      variables: { PROMETHEUS_URL: `http://127.0.0.1:${prometheusPort}`, SECRETS_KEYS: `drills:${randomUUID()}` },
      entryOf: () => join(dist, 'apps', 'server', 'src', 'main.js'),
    });
    return new Deployment(cluster, dist, prometheusPort);
  }

  get projectId(): string {
    return this.#projectId;
  }

  async start(selected: readonly App[]): Promise<void> {
    await this.cluster.start();
    if (selected.length === 0) return;
    await this.#startProject(selected);
    await this.cluster.admin.do('PUT', `/v1/projects/${this.#projectId}/safeguards`, { sizeGuard: true });
  }

  /** Starts apps in a new project of this cluster. They end with this deployment at the latest. */
  async addProject(name: string, selected: readonly App[]): Promise<Deployment> {
    const project = new Deployment(this.cluster, this.dist, this.prometheusPort, name);
    this.#otherProjects.push(project);
    await project.#startProject(selected);
    return project;
  }

  async #startProject(selected: readonly App[]): Promise<void> {
    const { admin } = this.cluster;
    const { projectId, schemaId, apiKey } = await createProject(admin, this.projectName, []);
    this.#projectId = projectId;
    mkdirSync(this.directory, { recursive: true });
    writeFileSync(join(this.directory, 'api-key'), apiKey);
    const items = selected.map((key) => {
      const content = { revision: randomUUID(), ...initialFields[apps[key].runtime] };
      return { projectId, key, operation: 'create', schemaId, content };
    });
    await admin.do('POST', '/v1/changesets', { title: 'Create the configs', items });
    for (const app of selected) for (let n = 0; n < apps[app].size; n++) await this.addService(app);
    if (selected.includes('api')) this.#startPrometheus();
    for (const service of this.#services) await service.untilResponding();
    await this.untilSettled(selected, 180_000);
  }

  async close({ keepLogs }: { readonly keepLogs: boolean }): Promise<void> {
    const projects = [this, ...this.#otherProjects];
    await Promise.all(projects.map((project) => project.stopServices()));
    await Promise.all(projects.flatMap((project) => project.#programs).map((program) => program.stop()));
    await this.cluster.close({ keepLogs });
  }

  async stopServices(): Promise<void> {
    await Promise.all([...this.#services].map((service) => service.stop()));
  }

  servicesOf(selected: readonly App[]): readonly SupervisedService[] {
    return [...this.#services].filter(({ options }) => selected.includes(options.app));
  }

  /** Stops the instance, and starts one with a new name and an empty disk, as a Kubernetes Deployment does. */
  async replace(service: SupervisedService): Promise<void> {
    await service.stop();
    this.#services.delete(service);
    await (await this.addService(service.options.app, service.options.port)).untilResponding();
  }

  async config(app: App): Promise<Config> {
    return (await this.cluster.admin.do('GET', `/v1/projects/${this.#projectId}/configs/${app}`)) as unknown as Config;
  }

  /** Returns the items of a changeset or change request. */
  itemsOf({ apps: keys, revision, fields }: Change): Promise<readonly object[]> {
    return Promise.all(
      keys.map(async (key) => {
        const { version: expectedVersion, content: current } = await this.config(key);
        const content = { ...current, ...fields, revision };
        return { projectId: this.#projectId, key, operation: 'update', expectedVersion, content };
      }),
    );
  }

  async publish(app: App, fields: object): Promise<void> {
    const items = await this.itemsOf({ apps: [app], revision: randomUUID(), fields });
    await this.cluster.admin.do('POST', '/v1/changesets', { title: 'Prepare a drill', items });
    await this.untilSettled([app]);
  }

  async startRollout(change: Change, { seconds, percents = [10, 50, 100], checks = [] }: Plan): Promise<Rollout> {
    const stages = percents.map((percent) => ({ percent, seconds }));
    const items = await this.itemsOf(change);
    const rollout = await Rollout.open(this.cluster.admin, { title: 'Drill', items, stages, checks });
    // Prometheus needs a few scrapes before a check can be good.
    await rollout.startDespite('must be good before', 60_000);
    return rollout;
  }

  /** Waits until every instance serves the published value, has cached it, and is connected. */
  async untilSettled(selected: readonly App[], timeoutMs = 60_000): Promise<void> {
    if (selected.length === 0) return;
    const isSettled = async (seen: (names: readonly string[]) => readonly string[]): Promise<boolean> => {
      const { items } = await this.cluster.admin.do('GET', `/v1/projects/${this.#projectId}/instances`);
      // A rollout leaves out an agent that has yet to report its first good probe.
      const listed = (items as readonly ListedInstance[]).filter(({ appliedIndex }) => appliedIndex > 0);
      const unsettled: string[] = [];
      for (const app of selected) {
        const { revision } = (await this.config(app)).content;
        for (const service of this.servicesOf([app])) {
          const isConnected = listed.some(({ instance, lost }) => instance === service.name && !lost);
          if (!isConnected || !service.hasOnDisk('cache', revision) || (await service.probe()) !== `200 ${revision}`)
            unsettled.push(service.name);
        }
      }
      return seen(unsettled).length === 0;
    };
    await eventually('all instances are connected and use the published values', isSettled, timeoutMs);
  }

  async addService(app: App, port?: number): Promise<SupervisedService> {
    const service = await SupervisedService.start({
      app,
      name: `${app}-${++this.#serviceCount}`,
      zone: this.servicesOf([app]).length < 2 ? 'b' : 'a',
      port: port ?? (await freePort()),
      directory: this.directory,
      dist: this.dist,
      nodeUrls: this.cluster.nodes.map(({ url }) => url),
      apiKeyFile: join(this.directory, 'api-key'),
      sparesNodes: this.projectName !== mainProject,
    });
    this.#services.add(service);
    return service;
  }

  /** The program ends with the deployment at the latest. */
  startProgram(command: string, flags: readonly string[]): Program {
    const env = { PATH: `${process.env['PATH']}:/usr/sbin` };
    const program = new Program(command, flags, { cwd: this.directory, env, sharesSession: true });
    this.#programs.push(program);
    return program;
  }

  get directory(): string {
    return join(this.cluster.directory, 'logs', this.projectName);
  }

  #startPrometheus(): void {
    const targets = this.servicesOf(['api']).map(({ name, options }) => ({
      targets: [`127.0.0.1:${options.port}`],
      labels: { pod: name },
    }));
    const file = join(this.directory, 'prometheus.yml');
    const job = { job_name: 'api', scrape_interval: '2s', static_configs: targets };
    writeFileSync(file, JSON.stringify({ scrape_configs: [job] }));
    const flags = [
      `--config.file=${file}`,
      `--storage.tsdb.path=${join(this.directory, 'prometheus')}`,
      `--web.listen-address=127.0.0.1:${this.prometheusPort}`,
    ];
    this.startProgram('prometheus', flags);
  }
}
