import type { RedisConnection } from '../../storage/redis/redis-connection';
import { defineMirrorScripts } from './mirror-scripts';

const metaKey = 'cfg-mirror';
const projectsKey = 'cfg-projects';
const fencesKeyOf = (projectId: string): string => `cfg-fences:${projectId}`;

/** The state of one config at a log index. `value` is absent after a deletion. */
export interface MirrorChange {
  readonly projectId: string;
  readonly key: string;
  readonly index: number;
  /**
   * The log index that Redis stores with the key to reject stale writes: a change with a lower fence cannot overwrite
   * this change. Defaults to `index`.
   */
  readonly fence?: number;
  readonly value?: { readonly version: number; readonly content: string };
}

export interface MirrorPosition {
  readonly clusterId: string;
  /** A counter that each rebuild increments. Redis rejects writes that carry an earlier generation. */
  readonly generation: string;
  /** The mirror contains every change up to this index. */
  readonly index: number;
}

/** Another node has started a new generation, or Redis has lost its data. */
export class MirrorReplaced extends Error {}

/** The mirror in Redis: `cfg:<project>:<key>` is a hash of version, index and content. */
export class MirrorStore {
  constructor(private readonly redis: RedisConnection) {
    defineMirrorScripts(redis);
  }

  /**
   * Returns the mirror's position, creating the mirror if needed. With `startNewGeneration`, this cluster takes over
   * the mirror and locks out all earlier writers.
   */
  async claim(ownClusterId: string, startNewGeneration: boolean): Promise<MirrorPosition> {
    const reply = await this.redis.run((client) =>
      client.mirrorClaim(metaKey, projectsKey, ownClusterId, startNewGeneration ? '1' : '0'),
    );
    const [clusterId, generation, index] = reply;
    return { clusterId, generation, index: Number(index) };
  }

  /**
   * Returns the number of changes that were new. `force` overwrites regardless of fences, for a generation that has
   * just started.
   */
  async write(generation: string, changes: readonly MirrorChange[], force = false): Promise<number> {
    if (changes.length === 0) return 0;
    const replies = await this.redis.runAll((pipeline) => {
      for (const { projectId, key, index, fence = index, value } of changes)
        pipeline.mirrorChange(
          metaKey,
          fencesKeyOf(projectId),
          projectsKey,
          `cfg:${projectId}:${key}`,
          generation,
          projectId,
          key,
          fence,
          force ? '1' : '0',
          JSON.stringify({ key, index, ...(value ? { version: value.version } : { deleted: true }) }),
          ...(value ? [value.version, value.content, index] : []),
        );
    });
    if (replies.includes(-1)) throw new MirrorReplaced();
    return replies.filter((reply) => reply === 1).length;
  }

  /**
   * Marks the mirror as complete up to the index. `isSameRedis` is checked before each attempt, because Redis may have
   * lost accepted changes in a restart.
   */
  async advance(generation: string, index: number, isSameRedis: () => boolean): Promise<void> {
    const reply = await this.redis.run(async (client) =>
      isSameRedis() ? client.mirrorAdvance(metaKey, generation, index) : -1,
    );
    if (reply === -1) throw new MirrorReplaced();
  }

  projects(): Promise<readonly string[]> {
    return this.redis.run((client) => client.smembers(projectsKey));
  }

  /** Returns every key of the project that was ever mirrored, unless the fences were overwritten externally. */
  keysOf(projectId: string): Promise<readonly string[]> {
    return this.redis.run(async (client) => {
      const fences = fencesKeyOf(projectId);
      return (await client.type(fences)) === 'hash' ? client.hkeys(fences) : [];
    });
  }

  /** Removes a project from the mirror. Its fences are kept for as long as a late writer could restore an old value. */
  async removeProject(projectId: string): Promise<void> {
    await this.redis.runAll((pipeline) =>
      pipeline.srem(projectsKey, projectId).expire(fencesKeyOf(projectId), 7 * 86_400),
    );
  }
}
