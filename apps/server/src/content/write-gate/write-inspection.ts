import { capWarnings, createWarning, type Warning } from '@config-guardian/values';
import { beforeDeadline } from '../../common/deadline';
import { reject } from '../../common/problems/rejected';
import type { ChangeWarningSource, CheckedWrite, WarningScope, WarningSource } from './warning-source';
import type { ConfigName } from '../../common/config-name';

const batchLimits = { writes: 200, characters: 4 * 1024 ** 2 } as const;

/** Whether to check the writes with these new contents now, instead of holding more of them in memory. */
export function isFullBatch(contents: readonly (string | null | undefined)[]): boolean {
  const characters = contents.reduce((sum, content) => sum + (content?.length ?? 0), 0);
  return contents.length >= batchLimits.writes || characters >= batchLimits.characters;
}

/** Collects the warnings of one change. It takes the writes one by one, because an import may not fit in memory. */
export class WriteInspection {
  #warnings: readonly Warning[] = [];
  readonly #configs: ConfigName[] = [];
  readonly #deferredWrites = new Map<ChangeWarningSource, CheckedWrite[]>();
  /** A source that failed is not run again, or an unavailable database would delay every item of an import. */
  readonly #failedSources = new Set<WarningSource>();

  constructor(
    private readonly sources: readonly WarningSource[],
    private readonly createScope: () => WarningScope,
    private readonly onFailure: (error: unknown) => void,
  ) {}

  async add(write: CheckedWrite): Promise<void> {
    this.#configs.push({ projectId: write.projectId, key: write.key });
    const scope = this.createScope();
    for (const source of this.sources) {
      if (!source.appliesTo(write, scope)) continue;
      if ('findInConfig' in source)
        await this.#run(source, write, scope, async () => source.findInConfig(write, scope));
      else await this.#defer(source, write);
    }
  }

  async finish(): Promise<readonly Warning[]> {
    for (const source of this.#deferredWrites.keys()) await this.#runDeferred(source);
    return this.#warnings;
  }

  async #defer(source: ChangeWarningSource, write: CheckedWrite): Promise<void> {
    const writes = this.#deferredWrites.get(source) ?? [];
    writes.push(write);
    this.#deferredWrites.set(source, writes);
    if (source.allowsBatches && isFullBatch(writes.map(({ after }) => after))) await this.#runDeferred(source);
  }

  async #runDeferred(source: ChangeWarningSource): Promise<void> {
    const writes = this.#deferredWrites.get(source)?.splice(0) ?? [];
    const [first] = writes;
    if (!first) return;
    const scope = this.createScope();
    await this.#run(source, first, scope, () => source.findInChange(writes, scope, this.#configs));
  }

  /** A check that fails or takes too long becomes `not-checked`, so that writes go on while the database is unavailable. */
  async #run(
    source: WarningSource,
    write: CheckedWrite,
    { context }: WarningScope,
    find: () => Promise<readonly Warning[]>,
  ): Promise<void> {
    if (this.#failedSources.has(source)) return this.#collect(describeFailure(source, write));
    try {
      this.#collect(await beforeDeadline(context.deadline, find(), () => reject('timeout')));
    } catch (error) {
      this.onFailure(error);
      this.#failedSources.add(source);
      this.#collect(describeFailure(source, write));
    }
  }

  #collect(found: readonly Warning[]): void {
    if (found.length > 0) this.#warnings = capWarnings([...this.#warnings, ...found]);
  }
}

function describeFailure(source: WarningSource, write: CheckedWrite): readonly Warning[] {
  if (source.describeFailure) return [source.describeFailure(write)];
  const { riskSubject } = source;
  if (riskSubject === undefined) return [];
  const message = `Could not check ${write.key} for ${riskSubject}. The node may be busy, or its database unavailable.`;
  return [createWarning('not-checked', write, message)];
}
