import { eventually } from '../common/eventually';
import { type HolderOptions, RolloutHolder } from '../safety/rollout-holder';
import type { TestProject, World } from '../node/world';
import { CommandLine, waitForExit } from './command-line';

export const hosts = Array.from({ length: 12 }, (_, index) => `host-${index}`);

/** A project whose config `web` is rolled out with `cg` to scripted instances. */
export class WebProject {
  readonly shell: CommandLine;
  readonly cleanups: (() => unknown)[] = [];

  private constructor(
    private readonly world: World,
    readonly project: TestProject,
  ) {
    this.shell = CommandLine.in(world, project);
  }

  static async create(world: World): Promise<WebProject> {
    const project = await world.aProject();
    await world.aConfig(project, await world.aSchema({}), 'web', { port: 1, hosts });
    return new WebProject(world, project);
  }

  async contentOf(projectId = this.project.id): Promise<{ readonly port: number; readonly hosts: readonly string[] }> {
    return (await this.world.asAdmin('get', `/v1/projects/${projectId}/configs/web`).expect(200)).body.content;
  }

  async put(setting: 'protection' | 'safeguards', body: object): Promise<void> {
    await this.world.asAdmin('put', `/v1/projects/${this.project.id}/${setting}`).send(body).expect(200);
  }

  async anInstance(options: HolderOptions, apiKey = this.project.apiKey): Promise<RolloutHolder> {
    const holder = await RolloutHolder.connect(this.world.url, apiKey, options);
    this.cleanups.push(() => holder.leave());
    return holder;
  }

  async anEnvironment(name: string): Promise<{ id: string; apiKey: string }> {
    const path = `/v1/projects/${this.project.id}/environments`;
    return (await this.world.asAdmin('post', path).send({ name }).expect(201)).body;
  }

  /** Starts `cg`. `printed` waits for a pattern on stderr, and resolves with its first group. */
  start(args: readonly string[], variables = {}) {
    const child = this.shell.start(args, variables);
    this.cleanups.push(() => child.kill());
    const exit = waitForExit(child);
    let err = '';
    child.stderr?.on('data', (text: string) => (err += text));
    const printed = (pattern: RegExp): Promise<string> =>
      eventually(`cg prints ${pattern}`, (seen) => {
        const match = pattern.exec(seen(err));
        if (!match && child.stderr?.readableEnded) throw new Error(`cg exited without printing ${pattern}:\n${err}`);
        return match ? (match[1] ?? '') : undefined;
      });
    return { child, exit, printed };
  }

  async close(): Promise<void> {
    this.shell.remove();
    for (const cleanup of this.cleanups) await cleanup();
  }
}
