import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { listContextFiles, dockerignoreLines } from './context';
import { root, type Stage, type Step } from './dockerfile';

/** Instructions that change no files. */
const metadataInstructions: ReadonlySet<string> = new Set([
  'ARG',
  'CMD',
  'ENV',
  'EXPOSE',
  'HEALTHCHECK',
  'LABEL',
  'STOPSIGNAL',
  'USER',
  'VOLUME',
]);

/** Runs each stage's steps in a directory that stands in for its root file system. */
export class ImageBuild {
  readonly commands: string[] = [];
  readonly #contextFolder: string;
  /** The last working directory of each finished stage. */
  readonly #workdirs = new Map<string, string>();

  /** `skippedStages` skips stages whose tools are missing here, along with any copies from them. */
  constructor(
    private readonly folder: string,
    private readonly skippedStages: readonly string[] = [],
  ) {
    this.#contextFolder = join(folder, 'context');
    for (const path of listContextFiles()) {
      mkdirSync(dirname(join(this.#contextFolder, path)), { recursive: true });
      if (existsSync(join(root, path))) cpSync(join(root, path), join(this.#contextFolder, path));
    }
    if (dockerignoreLines[0] !== '*') throw new Error('.dockerignore must be an allowlist that starts with *');
  }

  rootOf(stage: string): string {
    return join(this.folder, 'stages', stage);
  }

  runStage(stage: Stage): void {
    if (this.skippedStages.includes(stage.name)) return;
    mkdirSync(this.rootOf(stage.name), { recursive: true });
    let workdir = this.#inherit(stage);
    for (const step of stage.steps) {
      if (step.keyword === 'WORKDIR') {
        workdir = step.words[0] ?? workdir;
        mkdirSync(this.rootOf(stage.name) + workdir, { recursive: true });
      } else if (step.keyword === 'COPY') this.#copy(stage, step, workdir);
      else if (step.keyword === 'RUN') this.#run(stage, step, workdir);
      else if (!metadataInstructions.has(step.keyword))
        throw new Error(`Unsupported Dockerfile instruction ${step.keyword}`);
    }
    this.#workdirs.set(stage.name, workdir);
  }

  /** Gives a stage that starts from an earlier one its files, as hard links. Returns the working directory. */
  #inherit({ name, image }: Stage): string {
    const workdir = this.#workdirs.get(image);
    if (workdir !== undefined) execFileSync('cp', ['-al', `${this.rootOf(image)}/.`, this.rootOf(name)]);
    return workdir ?? '/';
  }

  #copy(stage: Stage, { words, flags }: Step, workdir: string): void {
    if (this.skippedStages.includes(flags['from'] ?? '')) return;
    const from = flags['from'] === undefined ? this.#contextFolder : this.rootOf(flags['from']);
    const target = words.at(-1) ?? '';
    const to = this.rootOf(stage.name) + (target.startsWith('/') ? target : join('/', workdir, target));
    for (const source of words.slice(0, -1)) {
      const path = join(from, source);
      const intoFolder = statSync(path).isFile() && target.endsWith('/');
      cpSync(path, intoFolder ? join(to, basename(path)) : to, { recursive: true, verbatimSymlinks: true });
    }
  }

  #run(stage: Stage, { text }: Step, workdir: string): void {
    // This would change the machine instead of the stage. `.ci/install nightly` installs the same packages.
    if (text.startsWith('apt-get ')) return;
    this.commands.push(text);
    const { PATH, HOME, NODE_EXTRA_CA_CERTS, npm_config_cache: cache } = process.env;
    execFileSync('sh', ['-c', this.#localize(stage, text)], {
      cwd: this.rootOf(stage.name) + workdir,
      env: { PATH, HOME, NODE_EXTRA_CA_CERTS, npm_config_cache: cache, npm_config_prefer_offline: 'true' },
      stdio: 'pipe',
    });
  }

  /**
   * Moves the image's absolute paths into the stage's directory. Uses the current user unless we are root and can
   * chown.
   */
  #localize(stage: Stage, text: string): string {
    const localized = text.replaceAll(/(?<=^|[\s=])\/(?=app\b|data\b|opt\b)/g, `${this.rootOf(stage.name)}/`);
    const currentIds = [process.getuid?.() ?? 0, process.getgid?.() ?? 0];
    return currentIds[0] === 0
      ? localized
      : localized.replaceAll('-o 1000 -g 0', `-o ${currentIds[0]} -g ${currentIds[1]}`);
  }
}
