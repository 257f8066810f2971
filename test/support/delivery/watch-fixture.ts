import { acceptingRisks } from '../http/accepted-risks';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { Watchers } from '../../../apps/server/src/delivery/read/watch/watchers';
import { EventStream, type StreamOptions } from './event-stream';
import type { TestProject, TestSchema, World } from '../node/world';

type WriteResult = Readonly<{ version: number; modIndex: number }>;

/** A project for watch tests: changes its configs and opens streams on it. */
export class WatchFixture {
  readonly #streams: EventStream[] = [];

  private constructor(
    readonly world: World,
    readonly project: TestProject,
    readonly schema: TestSchema,
  ) {}

  static async forWorld(world: World): Promise<WatchFixture> {
    return new WatchFixture(world, await world.aProject(), await world.aSchema(true));
  }

  get watchers(): Watchers {
    return this.world.app.get(Watchers, { strict: false });
  }

  get appliedIndex(): number {
    return this.world.app.get(ConsensusService, { strict: false }).appliedIndex;
  }

  async watch(query = '', options?: StreamOptions): Promise<EventStream> {
    const stream = await EventStream.open(`${this.world.url}/v1/watch/${this.project.apiKey}${query}`, options);
    this.#streams.push(stream);
    return stream;
  }

  create(key: string, content: unknown = 1): Promise<WriteResult> {
    return this.world.aConfig(this.project, this.schema, key, content);
  }

  async update(key: string, content: unknown): Promise<WriteResult> {
    const request = this.world
      .asAdmin('put', this.path(`configs/${key}`))
      .query(acceptingRisks)
      .set('If-Match', '*')
      .send({ content });
    return (await request.expect(200)).body as WriteResult;
  }

  async remove(key: string): Promise<void> {
    await this.world.asAdmin('delete', this.path(`configs/${key}?accept=deletes-followed-config`)).expect(204);
  }

  /** Regenerates the API key and resolves with the new one. */
  async regenerateKey(body: object = {}): Promise<string> {
    const request = this.world.asAdmin('post', this.path('api-key/regenerate?accept=key-in-use')).send(body);
    return (await request.expect(200)).body.apiKey as string;
  }

  path(rest: string): string {
    return `/v1/projects/${this.project.id}/${rest}`;
  }

  close(): void {
    for (const stream of this.#streams.splice(0)) stream.close();
  }
}
