import { canonicalText, type JsonValue } from '@config-guardian/values';
import type { Deadline } from '../../../common/deadline';
import { reject } from '../../../common/problems/rejected';
import { workerEntry } from '../../../common/threads/worker-entry';
import { JobLimitError, WorkerPool } from '../../../common/threads/worker-pool';
import { FastPath } from './fast-path';
import { hasUnknownStrings } from './unknown-strings';
import type {
  InspectRequest,
  ValidateManyRequest,
  ValidateRequest,
  ValidationReply,
  ValidationRequest,
} from './validation-messages';
import type { SchemaBundle, SchemaInspection, SchemaSource, StoredSchemas, ValidationResult } from './validation.types';

export interface ValidatorOptions {
  /** The number of worker threads for potentially slow schemas and contents. */
  readonly workers: number;
  /**
   * The CPU time limits for compiling a schema and for validating one content. Time spent waiting for the CPU does not
   * count.
   */
  readonly compileLimitMs: number;
  readonly checkLimitMs: number;
  /** The wall-clock limit, regardless of machine load. */
  readonly wallLimitMs: number;
  readonly maxErrors: number;
  /** The maximum number of jobs that may wait for a worker. */
  readonly maxWaiting: number;
  readonly maxHeapMb: number;
}

export interface InspectOptions {
  readonly deadline?: Deadline | undefined;
  /** A stored schema is exempt from the limit on keywords, because it may predate that limit. */
  readonly isStored?: boolean;
}

const defaults: ValidatorOptions = {
  workers: 2,
  compileLimitMs: 5000,
  checkLimitMs: 1000,
  wallLimitMs: 8000,
  maxErrors: 100,
  maxWaiting: 1000,
  maxHeapMb: 256,
};
/** How long a worker spends on a batch before other jobs get a turn. */
const batchMs = 50;
/** The longest supported chain of references between stored schemas. An inspection takes one round per link. */
const maxRounds = 50;

/**
 * Validates schemas and contents of all five drafts. Schemas are untrusted, so anything potentially slow runs in a
 * worker thread that is terminated if it exceeds its time limit. Small contents of cheap schemas are validated directly
 * on the main thread.
 */
export class SchemaValidator {
  private readonly options: ValidatorOptions;
  private readonly pool: WorkerPool<ValidationRequest, ValidationReply>;
  private readonly fastPath = new FastPath();

  constructor(options: Partial<ValidatorOptions> = {}) {
    this.options = { ...defaults, ...options };
    const { workers: size, wallLimitMs, maxWaiting, maxHeapMb } = this.options;
    const entry = workerEntry(__dirname, 'validation.worker');
    this.pool = new WorkerPool({ entry, size, wallLimitMs, maxWaiting, maxHeapMb });
  }

  /**
   * Inspects a schema and its references. Rejects with `schema-invalid`, and pointers into the schema, if it violates
   * its meta-schema, references an unknown schema, or cannot be compiled within the limits. Rejects with `overloaded`
   * if the machine is too busy to tell.
   */
  async inspect(schema: JsonValue, stored: StoredSchemas, options: InspectOptions = {}): Promise<SchemaInspection> {
    const { deadline, isStored = false } = options;
    const text = canonicalText(schema);
    const sources = new Map<string, SchemaSource>();
    // The worker cannot access stored schemas, so it reports which schemas it lacks and receives them in the next
    // round.
    for (let round = 0; round < maxRounds; round++) {
      const request = { kind: 'inspect', text, sources: [...sources.values()], isStored } as const;
      const reply = await this.inspectOnce(request, deadline);
      if (reply.kind === 'inspected') {
        const { draft, schemaUri, references, closure, warnings } = reply;
        return { draft, schemaUri, references, closure, warnings };
      }
      if (reply.kind === 'schema-refused') reject('schema-invalid', reply.detail);
      if (reply.kind !== 'schemas-missing') throw new Error(`unexpected ${reply.kind}`);
      const newSources = reply.uris.flatMap((uri) => stored.get(uri) ?? []).filter(({ uri }) => !sources.has(uri));
      if (newSources.length === 0) reject('schema-invalid', reply.detail);
      for (const source of newSources) sources.set(source.uri, source);
    }
    reject('schema-invalid', `The schema references a chain of more than ${maxRounds} stored schemas.`);
  }

  /**
   * Validates content against a schema. Rejects with:
   *
   * - `validation-cut-off` if it takes too long or the content is nested too deeply
   * - `overloaded` if the queue is full or the machine is too busy
   * - `schema-invalid` if the bundle does not compile, because it was never inspected or its references have changed
   */
  async validate(
    bundle: SchemaBundle,
    content: JsonValue,
    maxErrors = this.options.maxErrors,
  ): Promise<ValidationResult> {
    const key = keyOf(bundle);
    const fastResult = this.fastPath.validate(key, bundle, content, maxErrors);
    // The fast path takes unknown strings literally, so it cannot reject them.
    if (fastResult && (fastResult.valid || !hasUnknownStrings(canonicalText(content)))) return fastResult;
    const request = { kind: 'validate', key, bundle: undefined, content: canonicalText(content), maxErrors } as const;
    const reply = await this.send(request, bundle);
    return reply.kind === 'verdict' ? reply.verdict : rejectReply(reply);
  }

  /**
   * Validates the contents (canonical JSON) in order until the time budget is used up, and always at least the first
   * content. The caller passes the remaining contents in another call. The batch takes one worker round trip and is
   * not parsed on the main thread. Rejects in the same cases as `validate`.
   */
  async validateMany(
    bundle: SchemaBundle,
    contents: readonly string[],
    maxErrors = this.options.maxErrors,
  ): Promise<readonly ValidationResult[]> {
    const key = keyOf(bundle);
    const request = { kind: 'validate-many', key, bundle: undefined, contents, maxErrors, budgetMs: batchMs } as const;
    const reply = await this.send(request, bundle);
    return reply.kind === 'verdicts' ? reply.verdicts : rejectReply(reply);
  }

  /** Starts one worker. With a fraction of a core, that takes longer than a request may wait. */
  warmUp(): void {
    this.pool.warmUp();
  }

  /** Terminates the workers and rejects queued jobs with `not-ready`. */
  async close(): Promise<void> {
    await this.pool.close();
  }

  private async inspectOnce(request: InspectRequest, deadline: Deadline | undefined): Promise<ValidationReply> {
    try {
      const reply = await this.pool.run(request, [this.options.compileLimitMs], { deadline });
      if (reply.kind !== 'stack-exhausted') return reply;
    } catch (error) {
      if (!(error instanceof JobLimitError)) throw error;
      return { kind: 'schema-refused', detail: { detail: `Schema compilation was aborted: ${error.reason}.` } };
    }
    return {
      kind: 'schema-refused',
      detail: { detail: 'The schema or its references are nested too deeply to compile.' },
    };
  }

  /** Sends the schema only if the worker has not compiled it yet. */
  private async send(request: ValidateRequest | ValidateManyRequest, bundle: SchemaBundle): Promise<ValidationReply> {
    const reply = await this.sendOnce(request.key === null ? { ...request, bundle } : request);
    return reply.kind === 'bundle-needed' ? this.sendOnce({ ...request, bundle }) : reply;
  }

  private async sendOnce(request: ValidateRequest | ValidateManyRequest): Promise<ValidationReply> {
    const { compileLimitMs, checkLimitMs } = this.options;
    // The last content of a batch may start just before the budget ends, and still gets the full time limit.
    const limitMs = request.kind === 'validate' ? checkLimitMs : request.budgetMs + checkLimitMs;
    try {
      return await this.pool.run(request, request.bundle ? [compileLimitMs, limitMs] : [limitMs], {
        group: request.key,
      });
    } catch (error) {
      if (error instanceof JobLimitError) reject('validation-cut-off', `Validation was aborted: ${error.reason}.`);
      throw error;
    }
  }
}

function rejectReply(reply: ValidationReply): never {
  if (reply.kind === 'schema-refused') reject('schema-invalid', reply.detail);
  if (reply.kind === 'stack-exhausted')
    reject('validation-cut-off', 'The content is nested too deeply for this schema.');
  if (reply.kind === 'schemas-missing') reject('schema-invalid', reply.detail);
  throw new Error(`unexpected ${reply.kind}`);
}

function keyOf({ root, references }: SchemaBundle): string | null {
  if (root.key === null) return null;
  return references.length === 0 ? root.key : [root.key, ...references.map(({ key }) => key).sort()].join(' ');
}
