import { Injectable } from '@nestjs/common';
import type { OnModuleDestroy } from '@nestjs/common';
import { reject } from '../common/problems/rejected';
import { workerEntry } from '../common/threads/worker-entry';
import { refusalOfPool } from '../common/threads/pool-refusal';
import { JobCutOff, WorkerPool } from '../common/threads/worker-pool';
import type { KeptAnchor, YamlMember, YamlReply, YamlRequest } from './yaml-messages';

/** The limit per request; a content of 2 MiB takes the longest. */
const limitMs = 20_000;
const threads = { size: 1, wallLimitMs: 60_000, maxWaiting: 32, maxHeapMb: 512 };

/** Reads and writes YAML on another thread, so that it does not delay other requests. */
@Injectable()
export class YamlThread implements OnModuleDestroy {
  readonly #pool = new WorkerPool<YamlRequest, YamlReply>({ entry: workerEntry(__dirname, 'yaml.worker'), ...threads });

  /** Writes each member as a mapping of its own, ending with a line break. */
  async write(members: readonly YamlMember[], margin = ''): Promise<readonly string[]> {
    const reply = await this.#ask({ kind: 'write', members, margin });
    return reply.kind === 'written' ? reply.texts : failUnexpected(reply);
  }

  /** Reads the members of each mapping with its anchors, or why it is invalid. */
  async read(mappings: readonly string[], anchors: readonly KeptAnchor[], mostKept: number) {
    const reply = await this.#ask({ kind: 'read', mappings, anchors, mostKept });
    return reply.kind === 'read' ? reply.mappings : failUnexpected(reply);
  }

  /** Without this, the thread would keep the process alive. */
  async onModuleDestroy(): Promise<void> {
    await this.#pool.close();
  }

  async #ask(request: YamlRequest): Promise<YamlReply> {
    try {
      return await this.#pool.run(request, [limitMs]);
    } catch (error) {
      if (error instanceof JobCutOff)
        return reject('payload-too-large', `This YAML takes too long: ${error.message}. Send it as JSON.`);
      throw refusalOfPool(error);
    }
  }
}

function failUnexpected({ kind }: YamlReply): never {
  throw new Error(`unexpected ${kind}`);
}
