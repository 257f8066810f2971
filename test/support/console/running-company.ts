import { readFileSync } from 'node:fs';
import type { LiveConfigs } from '../../../libs/client/src';
import { connectWithRuntime, systemRuntime } from '../../../libs/client/src/connect';
import { Outcomes } from '../../../libs/client/src/signals/outcomes';
import type { RemoteWorld, Session, TestProject, TestSchema } from '../node/remote-world';

interface Configs {
  readonly kafka: { readonly compression: string };
}

interface Client {
  readonly app: string;
  readonly config: LiveConfigs<Configs>;
  readonly jobs: Outcomes;
}

export interface Service {
  readonly name: string;
  readonly base: TestProject;
  readonly staging: TestProject;
  readonly production: TestProject;
}

const kafka = { brokers: 'kafka.internal:9092', compression: 'gzip' };
const features = { expressCheckout: false, maxConcurrentRequestsPerCustomer: 20 };
const instancesPerService = 2;
const jobIntervalMs = 200;

const readPairs = (file: string): readonly (readonly string[])[] =>
  readFileSync(`examples/company/${file}`, 'utf8')
    .split('\n')
    .filter((line) => /^\w/.test(line))
    .map((line) => line.split(' '));

/**
 * The 25 services and 5 teams of examples/company. Each production is protected, requires stages, links the config
 * `kafka` of the project `messaging`, and has two SDK clients that record jobs. Those of `fraud` fail with `zstd`.
 */
export class RunningCompany {
  readonly #teamIds = new Map<string, string>();
  readonly #people = new Map<string, Session>();
  readonly #services = new Map<string, Service>();
  readonly #clients: Client[] = [];
  readonly #timer = setInterval(() => this.#work(), jobIntervalMs);

  constructor(private readonly world: RemoteWorld) {}

  async setUp(): Promise<void> {
    const schema = await this.world.aSchema(true);
    for (const [team = '', email = ''] of readPairs('people.txt')) await this.#addPerson(team, email);
    const messaging = await this.#addService('platform', 'messaging');
    await this.#addConfig(messaging, schema, 'kafka', kafka);
    await this.#guard(messaging.production);
    for (const [team = '', name = ''] of readPairs('services.txt')) {
      const service = await this.#addService(team, name);
      await this.#addConfig(service, schema, 'features', features);
      await this.share('kafka', messaging.production, service.production);
      const link = { sourceProjectId: messaging.production.id };
      await this.world.asAdmin('put', `/v1/projects/${service.production.id}/links/kafka`).send(link).expect(200);
      await this.#guard(service.production);
      await this.#start(service);
    }
    for (const team of this.#teamIds.keys()) await this.#addService(team, `${team}-template`);
  }

  /** Takes the part of an email address before the @. */
  person(name: string): Session {
    return this.#people.get(name)!;
  }

  service(name: string): Service {
    return this.#services.get(name)!;
  }

  async share(key: string, owner: TestProject, consumer: TestProject): Promise<void> {
    await this.world.asAdmin('put', `/v1/projects/${owner.id}/shares/${key}/${consumer.id}`).expect(200);
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all(this.#clients.map(({ config }) => config.close()));
  }

  async #post<Created>(path: string, body: object): Promise<Created> {
    return (await this.world.asAdmin('post', path).send(body).expect(201)).body;
  }

  async #addPerson(team: string, email: string): Promise<void> {
    const teamId = this.#teamIds.get(team) ?? (await this.#post<{ id: string }>('/v1/teams', { name: team })).id;
    this.#teamIds.set(team, teamId);
    const person = await this.world.aUser({ email });
    this.#people.set(email.replace(/@.*/, ''), person);
    await this.world.asAdmin('put', `/v1/teams/${teamId}/members/${person.userId}`).expect(204);
  }

  async #addService(team: string, name: string): Promise<Service> {
    const base = await this.world.aProject(name);
    const addEnvironment = (environment: string) =>
      this.#post<TestProject>(`/v1/projects/${base.id}/environments`, { name: environment });
    const service = {
      name,
      base,
      staging: await addEnvironment('staging'),
      production: await addEnvironment('production'),
    };
    for (const { id } of [base, service.staging, service.production])
      await this.#post(`/v1/projects/${id}/team-roles`, { teamId: this.#teamIds.get(team), role: 'admin' });
    this.#services.set(name, service);
    return service;
  }

  async #addConfig(service: Service, schema: TestSchema, key: string, content: object): Promise<void> {
    await this.world.aConfig(service.base, schema, key, content);
    for (const { id } of [service.staging, service.production])
      await this.world.asAdmin('post', `/v1/projects/${id}/promotions`).send({}).expect(200);
  }

  async #guard({ id }: TestProject): Promise<void> {
    const stages = [10, 50, 100].map((percent) => ({ percent, seconds: 600 }));
    await this.world.asAdmin('put', `/v1/projects/${id}/protection`).send({ approvals: 1 }).expect(200);
    await this.world.asAdmin('put', `/v1/projects/${id}/safeguards`).send({ stages }).expect(200);
  }

  async #start({ name: app, production: { apiKey } }: Service): Promise<void> {
    for (let number = 0; number < instancesPerService; number++) {
      const options = { urls: [this.world.url], apiKey, app, instance: `${app}-${number}`, waitMs: 60_000, warn() {} };
      // All clients share this process with the node. Its stalls and responses say nothing about their services, and
      // would keep them from recovering on a busy machine, so they report only their jobs.
      const jobs = new Outcomes(options.warn);
      const config = await connectWithRuntime<Configs>(options, { ...systemRuntime, signalSource: jobs });
      this.#clients.push({ app, config, jobs });
    }
  }

  #work(): void {
    for (const { app, config, jobs } of this.#clients) {
      const usesZstd = config.get('kafka').compression === 'zstd';
      jobs.record('consume', !(app === 'fraud' && usesZstd));
    }
  }
}
