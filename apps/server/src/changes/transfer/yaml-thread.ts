import { Injectable } from '@nestjs/common';
import type { OnModuleDestroy } from '@nestjs/common';
import { reject } from '../../common/problems/rejected';
import { workerEntry } from '../../common/threads/worker-entry';
import { toPoolRejection } from '../../common/threads/pool-rejection';
import { JobLimitError, WorkerPool } from '../../common/threads/worker-pool';
import type { RetainedAnchor, YamlEntry, YamlReply, YamlRequest } from './yaml-messages';

/** The CPU time limit per job, sized for a 2 MiB content. */
const timeoutMs = 20_000;
const poolOptions = { size: 1, wallLimitMs: 60_000, maxWaiting: 32, maxHeapMb: 512 };

/** Parses and serializes YAML in a worker thread, so that it does not block other requests. */
@Injectable()
export class YamlThread implements OnModuleDestroy {
  readonly #pool = new WorkerPool<YamlRequest, YamlReply>({
    entry: workerEntry(__dirname, 'yaml.worker'),
    ...poolOptions,
  });

  /** Serializes each entry as a separate mapping that ends with a line break. */
  async write(entries: readonly YamlEntry[], indent = ''): Promise<readonly string[]> {
    const reply = await this.#send({ kind: 'write', entries, indent });
    return reply.kind === 'written' ? reply.texts : failUnexpected(reply);
  }

  /** Returns the entries and anchors of each mapping, or its parse error. */
  async read(mappings: readonly string[], anchors: readonly RetainedAnchor[], maxAnchorChars: number) {
    const reply = await this.#send({ kind: 'read', mappings, anchors, maxAnchorChars });
    return reply.kind === 'read' ? reply.mappings : failUnexpected(reply);
  }

  /** The worker thread would otherwise keep the process alive. */
  async onModuleDestroy(): Promise<void> {
    await this.#pool.close();
  }

  async #send(request: YamlRequest): Promise<YamlReply> {
    try {
      return await this.#pool.run(request, [timeoutMs]);
    } catch (error) {
      if (error instanceof JobLimitError)
        return reject(
          'payload-too-large',
          `Processing this YAML takes too long: ${error.message}. Send it as JSON instead.`,
        );
      throw toPoolRejection(error);
    }
  }
}

function failUnexpected({ kind }: YamlReply): never {
  throw new Error(`unexpected ${kind}`);
}
