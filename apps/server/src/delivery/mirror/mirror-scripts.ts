import type { ClientContext, Result } from 'ioredis';
import type { RedisConnection } from '../../storage/redis/redis-connection';

declare module 'ioredis' {
  interface RedisCommander<Context extends ClientContext> {
    mirrorClaim(
      meta: string,
      projects: string,
      clusterId: string,
      isNew: '0' | '1',
    ): Result<[string, string, string], Context>;
    mirrorChange(...keysAndArguments: readonly (string | number)[]): Result<number, Context>;
    mirrorAdvance(meta: string, generation: string, index: number): Result<number, Context>;
  }
}

/** Deletes a key whose type was changed externally, because every command on it would fail. */
const deleteIfWrongType = `
local function deleteIfWrongType(key, expectedType)
  local actualType = redis.call('type', key).ok
  if actualType ~= 'none' and actualType ~= expectedType then redis.call('del', key) end
end`;

/**
 * Returns the mirror's cluster ID, its generation, and the index up to which it is complete. Starting a new generation
 * locks out all earlier writers.
 */
const claimScript = `${deleteIfWrongType}
if ARGV[2] == '1' then
  deleteIfWrongType(KEYS[1], 'hash')
  deleteIfWrongType(KEYS[2], 'set')
  local generation = redis.call('hget', KEYS[1], 'generation')
  if generation and not string.match(generation, '^%d+$') then redis.call('hdel', KEYS[1], 'generation') end
  redis.call('hset', KEYS[1], 'cluster', ARGV[1], 'index', '0')
  redis.call('hincrby', KEYS[1], 'generation', 1)
else
  redis.call('hsetnx', KEYS[1], 'cluster', ARGV[1])
  redis.call('hsetnx', KEYS[1], 'generation', '1')
  redis.call('hsetnx', KEYS[1], 'index', '0')
end
return redis.call('hmget', KEYS[1], 'cluster', 'generation', 'index')`;

/**
 * Writes or deletes one config.
 * KEYS: mirror metadata, the project's fences, the set of projects, the config.
 * ARGV: generation, project, key, fence, force, notification, version, content, index. A deletion omits the last three.
 * Returns 1 if it wrote, 0 if the mirror already has this or a newer change, and -1 if the generation differs. A key's
 * fence outlives the key, so a late write cannot restore an older value.
 */
const changeScript = `${deleteIfWrongType}
if redis.call('hget', KEYS[1], 'generation') ~= ARGV[1] then return -1 end
if ARGV[5] == '1' then
  deleteIfWrongType(KEYS[2], 'hash')
  deleteIfWrongType(KEYS[4], 'hash')
end
local index = tonumber(ARGV[4])
local fence = tonumber(redis.call('hget', KEYS[2], ARGV[3]) or '-1')
local keyExists = redis.call('exists', KEYS[4]) == 1
local isPut = #ARGV == 9
if ARGV[5] ~= '1' and (index < fence or (index == fence and keyExists == isPut)) then return 0 end
if isPut then
  redis.call('hset', KEYS[4], 'version', ARGV[7], 'index', ARGV[9], 'content', ARGV[8])
else
  redis.call('del', KEYS[4])
end
redis.call('hset', KEYS[2], ARGV[3], ARGV[4])
redis.call('sadd', KEYS[3], ARGV[2])
if index ~= fence or keyExists ~= isPut then redis.call('publish', 'cfg:changes:' .. ARGV[2], ARGV[6]) end
return 1`;

/** Raises the index up to which the mirror is complete. Returns -1 if the generation differs. */
const advanceScript = `
if redis.call('hget', KEYS[1], 'generation') ~= ARGV[1] then return -1 end
if tonumber(ARGV[2]) > tonumber(redis.call('hget', KEYS[1], 'index') or '0') then
  redis.call('hset', KEYS[1], 'index', ARGV[2])
end
return 1`;

export function defineMirrorScripts({ client }: RedisConnection): void {
  client.defineCommand('mirrorClaim', { numberOfKeys: 2, lua: claimScript });
  client.defineCommand('mirrorChange', { numberOfKeys: 4, lua: changeScript });
  client.defineCommand('mirrorAdvance', { numberOfKeys: 1, lua: advanceScript });
}
