import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../../support/common/free-port';
import { Program } from '../../support/processes/program';
import { type SpringVersion, springVersions } from '../clients/spring-boot-service';
import { fastJvmStart } from '../tools/install';
import { buildStarter, installService, type Library } from './class-paths';

export type Properties = Readonly<Record<string, string | number | boolean>>;

/** The local files have values too, to show how they rank among the configs. */
const localFiles: Readonly<Record<string, string>> = {
  'application.properties': `spring.config.import=\${import:guardian:}
spring.application.name=greeting
spring.cloud.config.import-check.enabled=false
spring.main.banner-mode=off
server.address=127.0.0.1
server.shutdown=immediate
logging.level.root=warn
logging.level.invalid.configguardian=info
logging.exception-conversion-word=%ex{1}
shop.values.a=local
shop.values.e=local
`,
  'application-prod.properties': 'shop.values.b=local-prod\nshop.values.f=local-prod\n',
};

export interface Variant {
  readonly name: string;
  readonly version: SpringVersion;
  readonly kind: 'Mvc' | 'WebFlux' | 'Worker';
  readonly libraries: readonly Library[];
  readonly webType: 'servlet' | 'reactive' | 'none';
}

const kinds = [
  { kind: 'Mvc', library: 'mvc', webType: 'servlet' },
  { kind: 'WebFlux', library: 'webflux', webType: 'reactive' },
  { kind: 'Worker', library: 'mvc', webType: 'none' },
] as const;

export const variants: readonly Variant[] = springVersions.flatMap((version) =>
  kinds.flatMap(({ kind, library, webType }) =>
    [true, false].map((hasActuator) => ({
      name: `Spring Boot ${version.boot}, ${kind}, ${hasActuator ? 'with' : 'without'} Actuator`,
      version,
      kind,
      webType,
      libraries: hasActuator ? [library, 'actuator' as const] : [library],
    })),
  ),
);

/** One JVM that runs many applications with the starter, because a JVM for each would take many minutes. */
export class Launcher {
  static readonly #started = new Map<string, Promise<Launcher>>();

  private constructor(
    readonly url: string,
    readonly program: Program,
  ) {}

  /** Callers with the same libraries share a JVM, until `stopAll`. */
  static for(version: SpringVersion, libraries: readonly Library[]): Promise<Launcher> {
    const key = [version.boot, ...libraries].join();
    const launcher = Launcher.#started.get(key) ?? Launcher.#start(version, libraries);
    Launcher.#started.set(key, launcher);
    return launcher;
  }

  static async stopAll(): Promise<void> {
    Launcher.#started.clear();
    await Program.stopAll();
  }

  static async #start(version: SpringVersion, libraries: readonly Library[]): Promise<Launcher> {
    const classPath = `${await buildStarter()}:${await installService(version, libraries)}`;
    const port = await freePort();
    const cwd = mkdtempSync(join(tmpdir(), 'spring-starter-'));
    for (const [name, text] of Object.entries(localFiles)) writeFileSync(join(cwd, name), text);
    const flags = [...fastJvmStart, '-Xmx512m', `-Djava.io.tmpdir=${cwd}`, '-cp', classPath];
    const program = new Program('java', [...flags, 'interop.Launcher', String(port)], { cwd });
    void program.exited.then(() => rmSync(cwd, { recursive: true, force: true }));
    await program.untilPrinted('Started Launcher');
    return new Launcher(`http://127.0.0.1:${port}`, program);
  }

  /** Starts a class of `service/`. */
  async run(source: string, properties: Properties): Promise<Application> {
    const args = Object.entries(properties).map(([name, value]) => `--${name}=${value}`);
    return new Application(this, await this.send('start', source, ...args));
  }

  async send(command: string, ...args: readonly string[]): Promise<string> {
    const response = await fetch(`${this.url}/${command}`, { method: 'POST', body: args.join('\n') });
    const text = await response.text();
    if (!response.ok) throw new Error(`${command} failed: ${text}\n${this.program.output.slice(-4_000)}`);
    return text;
  }
}

export class Application {
  constructor(
    private readonly launcher: Launcher,
    private readonly id: string,
  ) {}

  /** The values that the application uses now. */
  async state(): Promise<Readonly<Record<string, string>>> {
    const lines = (await this.launcher.send('state', this.id)).split('\n');
    return Object.fromEntries(lines.map((line) => line.split(/=(.*)/s, 2) as [string, string]));
  }

  async untilHas(name: string, value: string): Promise<void> {
    await this.launcher.program.until(`${name} is ${value}`, async () => (await this.state())[name] === value, 60_000);
  }

  async close(): Promise<void> {
    await this.launcher.send('close', this.id);
  }
}
