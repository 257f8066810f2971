import type { Administrator } from './administrator';
import type { TestedProject } from './config-client';

/** Repeatedly creates and deletes a config. Both operations increment its version. */
export class ChurningConfig {
  /** The latest acknowledged version. Every second version is a deletion. */
  version = 0;
  readonly failures: string[] = [];
  #isStopped = false;
  #running: Promise<void> = Promise.resolve();

  constructor(
    private readonly admin: Administrator,
    private readonly project: TestedProject,
    readonly key: string,
  ) {}

  start(): void {
    this.#running = this.#run().catch((error: unknown) => void this.failures.push(String(error)));
  }

  /** Resolves after the next acknowledged create, so the config exists afterwards. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running;
  }

  async #run(): Promise<void> {
    const configs = `/v1/projects/${this.project.projectId}/configs`;
    for (;;) {
      const body = { key: this.key, schemaId: this.project.schemaId, content: {} };
      this.version = Number((await this.admin.do('POST', configs, body))['version']);
      if (this.#isStopped) return;
      await this.admin.do('DELETE', `${configs}/${this.key}?accept=deletes-followed-config`);
      this.version += 1;
    }
  }
}
