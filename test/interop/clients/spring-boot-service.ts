import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../support/common/free-port';
import { Program, tryGet } from '../../support/processes/program';
import { fastJvmStart, installJava } from '../tools/install';

export const springVersions = [
  { boot: '3.5.16', cloud: '2025.0.0' },
  { boot: '4.2.1', cloud: '2026.0.1' },
] as const;
export type SpringVersion = (typeof springVersions)[number];

/** Returns the class path of the programs in `spring-boot/`. */
export const installSpringBoot = ({ boot, cloud }: SpringVersion): Promise<string> =>
  installJava('spring-boot', join(__dirname, 'spring-boot'), `-Dboot=${boot}`, `-Dcloud=${cloud}`);

type Properties = Readonly<Record<string, string | number | boolean>>;

export interface ServiceOptions {
  readonly version: SpringVersion;
  /** The service's working directory is created in this one. */
  readonly parent: string;
  /** The service's own `application.properties`. Both config clients are disabled unless these enable one. */
  readonly properties: Properties;
  /** The service's own `application-docker.properties`. */
  readonly dockerProperties?: Properties;
  readonly port?: number;
}

/** The service in `spring-boot/`. It is named `orders`, and has the profiles `docker` and `eu`. */
export class SpringBootService {
  private constructor(
    readonly url: string,
    readonly program: Program,
  ) {}

  static async launch(options: ServiceOptions): Promise<SpringBootService> {
    const classPath = await installSpringBoot(options.version);
    const port = options.port ?? (await freePort());
    const cwd = mkdtempSync(join(options.parent, 'orders-'));
    const write = (name: string, properties: Properties): void => {
      const lines = Object.entries(properties).map(([key, value]) => `${key}=${value}\n`);
      writeFileSync(join(cwd, name), lines.join(''));
    };
    write('application-docker.properties', options.dockerProperties ?? {});
    write('application.properties', {
      'server.address': '127.0.0.1',
      'server.port': port,
      'spring.application.name': 'orders',
      'spring.profiles.active': 'docker,eu',
      'spring.cloud.config.enabled': false,
      'spring.cloud.consul.enabled': false,
      'spring.cloud.consul.config.enabled': false,
      'management.endpoints.web.exposure.include': 'health,refresh',
      'management.endpoint.health.show-details': 'always',
      ...options.properties,
    });
    const program = new Program('java', [...fastJvmStart, '-cp', classPath, 'interop.Orders'], { cwd });
    return new SpringBootService(`http://127.0.0.1:${port}`, program);
  }

  static async start(options: ServiceOptions): Promise<SpringBootService> {
    const service = await SpringBootService.launch(options);
    await service.program.untilPrinted('Started Orders');
    return service;
  }

  /** The values in the service's `@RefreshScope` bean. */
  async shop(): Promise<Readonly<Record<string, unknown>>> {
    return JSON.parse(await this.program.until('it responds', () => tryGet(`${this.url}/shop`))) as never;
  }

  async untilShopHas(field: string, value: unknown): Promise<void> {
    await this.program.until(`${field} is ${String(value)}`, async () => (await this.shop())[field] === value);
  }

  /** The components of Spring's health check. */
  async health(): Promise<unknown> {
    return ((await (await fetch(`${this.url}/actuator/health`)).json()) as { components: unknown }).components;
  }

  async refresh(): Promise<unknown> {
    return (await fetch(`${this.url}/actuator/refresh`, { method: 'POST' })).json();
  }
}
