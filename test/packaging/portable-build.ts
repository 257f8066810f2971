import { execFileSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Container, type ContainerSpec, withoutContainers } from '../support/cli/container';
import { withoutTools } from '../support/runner/skip-reasons';

export const withoutPortableBuild =
  withoutTools('npm', 'strip', 'patchelf', 'dpkg-query', 'musl-gcc', 'busybox') ?? withoutContainers();

/** The portable /cg, in a temporary directory that also holds the images and volumes of a test's containers. */
export class PortableBuild {
  readonly directory = mkdtempSync(join(tmpdir(), 'portable-cg-'));
  readonly archive = `cg-portable-linux-${process.arch}.tar.gz`;
  readonly cg = join(this.directory, 'cg');
  readonly #containers: Container[] = [];

  constructor() {
    chmodSync(this.directory, 0o755);
    const args = ['run', '--silent', 'build:standalone', '--', process.arch, '--out', this.directory];
    execFileSync('npm', args, { stdio: 'pipe' });
    execFileSync('tar', ['-xzf', this.archive], { cwd: this.directory });
  }

  /** Returns an empty directory that every user can write to, as Kubernetes makes an `emptyDir`. */
  aVolume(): string {
    const volume = mkdtempSync(join(this.directory, 'volume-'));
    chmodSync(volume, 0o777);
    return volume;
  }

  /** Returns a root with nothing but a static /service, like an image `FROM scratch`. */
  anEmptyImage(): string {
    const image = this.aVolume();
    compileService(image, '-static');
    return image;
  }

  /** Returns a root with musl, a /service that is linked to it, and BusyBox as /bin/sh, like Alpine. */
  aMuslImage(): string {
    const image = this.aBusyBoxImage();
    compileService(image);
    const loader = execFileSync('patchelf', ['--print-interpreter', join(image, 'service')], { encoding: 'utf8' });
    cpSync(realpathSync(loader.trim()), join(image, loader.trim()));
    return image;
  }

  aBusyBoxImage(): string {
    const image = this.aVolume();
    mkdirSync(join(image, 'bin'));
    for (const name of ['sh', 'cp']) cpSync('/bin/busybox', join(image, 'bin', name));
    return image;
  }

  run(spec: ContainerSpec): Container {
    const container = Container.run(spec);
    this.#containers.push(container);
    return container;
  }

  async killContainers(): Promise<void> {
    await Promise.all(this.#containers.splice(0).map((container) => container.stop('SIGKILL')));
  }

  remove(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}

/** Returns the connection listener of a proxy in front of a node. */
export const forwardTo =
  (nodeUrl: string) =>
  (client: Socket): void => {
    const node = connect(Number(new URL(nodeUrl).port), '127.0.0.1');
    client.pipe(node).pipe(client);
    client.on('error', () => undefined).on('close', () => node.destroy());
    node.on('error', () => client.destroy());
  };

function compileService(image: string, ...flags: readonly string[]): void {
  execFileSync('musl-gcc', [...flags, '-o', join(image, 'service'), join(__dirname, 'portable-service.c')]);
}
