import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../support/common/free-port';
import { Program, tryGet } from '../../support/processes/program';
import { SupervisedProgram } from '../../support/processes/supervised-program';
import { fastJvmStart } from '../tools/install';

export interface ShopOptions {
  readonly name: string;
  readonly parent: string;
  readonly classPath: string;
  readonly nodeUrl: string;
  readonly apiKey: string;
  readonly unreadyFor?: string;
  readonly isImportInVariable?: boolean;
}

interface ReadinessChange {
  readonly isReady: boolean;
  readonly atMs: number;
}

const restartDelayMs = 1_000;

/** One instance of `SlowShop.java` under a supervisor. */
export class SupervisedShop {
  /** One for each process that has ended. */
  readonly exitCodes: (number | null)[] = [];
  readonly program: SupervisedProgram;
  readonly #exits: ReadinessChange[] = [];

  private constructor(
    readonly name: string,
    readonly port: number,
    launch: () => Program,
  ) {
    this.program = new SupervisedProgram(launch, { restartDelayMs, onExit: (code) => this.#recordExit(code) });
    this.program.start();
  }

  static async launch(options: ShopOptions): Promise<SupervisedShop> {
    const { name, parent, classPath, nodeUrl, apiKey, isImportInVariable = false } = options;
    const port = await freePort();
    const cwd = mkdtempSync(join(parent, `${name}-`));
    const properties = [
      'spring.application.name=greeting',
      isImportInVariable ? '' : 'spring.config.import=guardian:',
      'spring.main.banner-mode=off',
      'logging.level.root=warn',
      'logging.level.invalid.configguardian=info',
      'management.endpoint.health.probes.enabled=true',
      'server.address=127.0.0.1',
      `server.port=${port}`,
      'cg.max-unavailable=25%',
      `cg.unready-for=${options.unreadyFor ?? '5s'}`,
      'cg.wait=60s',
    ];
    writeFileSync(join(cwd, 'application.properties'), properties.join('\n'));
    const env = {
      ...(isImportInVariable && { SPRING_CONFIG_IMPORT: 'guardian:' }),
      CG_URL: nodeUrl,
      CG_API_KEY: apiKey,
      CG_INSTANCE: name,
    };
    const args = [...fastJvmStart, '-Xmx128m', `-Djava.io.tmpdir=${cwd}`, '-cp', classPath, 'interop.SlowShop'];
    return new SupervisedShop(name, port, () => new Program('java', args, { cwd, env }));
  }

  get readinessChanges(): readonly ReadinessChange[] {
    const printed = Array.from(this.program.output.matchAll(/^readiness (\w+) (\d+)\n/gm), ([, state, time]) => ({
      isReady: state === 'ACCEPTING_TRAFFIC',
      atMs: Number(time),
    }));
    return [...printed, ...this.#exits].toSorted((first, second) => first.atMs - second.atMs);
  }

  isReadyAt(timeMs: number): boolean {
    return this.readinessChanges.findLast(({ atMs }) => atMs <= timeMs)?.isReady ?? false;
  }

  async untilServing(text: string): Promise<void> {
    const isServing = async (): Promise<boolean> =>
      this.isReadyAt(Date.now()) && (await tryGet(`http://127.0.0.1:${this.port}`)) === text;
    await this.program.until(`${this.name} serves ${text}`, isServing, 10 * 60_000);
  }

  #recordExit(code: number | null): void {
    this.exitCodes.push(code);
    this.#exits.push({ isReady: false, atMs: Date.now() });
  }
}

/** Returns the lowest number of instances that were ready at the same time. */
export function fewestReadySince(shops: readonly SupervisedShop[], sinceMs: number): number {
  const times = shops.flatMap(({ readinessChanges }) => readinessChanges.map(({ atMs }) => atMs));
  const countAt = (timeMs: number): number => shops.filter((shop) => shop.isReadyAt(timeMs)).length;
  return Math.min(...[sinceMs, ...times.filter((timeMs) => timeMs > sinceMs)].map(countAt));
}
