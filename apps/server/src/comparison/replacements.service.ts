import { Inject, Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import type { Proposal } from '../changesets/proposed-changes';
import { ProposedChanges } from '../changesets/proposed-changes';
import type { ChangeInput } from '../changesets/change-input';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import type { InputError } from '../common/problems/rejected';
import { SETTINGS } from '../common/settings/settings';
import type { Settings } from '../common/settings/settings';
import { TimeSlicer } from '../common/time-slicer';
import { ConfigSearch } from '../configs/config-search';
import { ConsensusService } from '../consensus/consensus.service';
import { visibleProjects } from '../projects/visible-projects.rules';
import { replaceInJson } from './replace-in-json';
import type { ReplaceDto } from './replacements.dto';

/** The number of candidate configs fetched per search. */
const searchBatchSize = 100;

/** Computes the changes for a find-and-replace across configs. */
@Injectable()
export class ReplacementsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly proposals: ProposedChanges,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxContentBytes'>,
  ) {}

  propose(dto: ReplaceDto, context: RequestContext): Promise<Proposal> {
    if (dto.find === dto.replace)
      reject('validation-failed', { errors: [{ pointer: '/replace', message: 'must be different from find' }] });
    return this.proposals.propose(this.#generateChanges(dto, this.#resolveProjectIds(dto, context), context), context);
  }

  #resolveProjectIds({ projectIds }: ReplaceDto, context: RequestContext): readonly string[] {
    const visibleIds = new Set(Array.from(visibleProjects(this.consensus.state, context, undefined), ({ id }) => id));
    const errors = (projectIds ?? []).flatMap((id, position): readonly InputError[] =>
      visibleIds.has(id)
        ? []
        : [{ pointer: `/projectIds/${position}`, message: 'must be the ID of a project where you have a role' }],
    );
    if (errors.length > 0) reject('project-not-found', { errors });
    return [...new Set(projectIds ?? visibleIds)];
  }

  /**
   * Yields an update for each config that contains the text. The search also matches keys and field names and ignores
   * case, so some of its results produce no change.
   */
  async *#generateChanges(
    dto: ReplaceDto,
    projectIds: readonly string[],
    { deadline }: RequestContext,
  ): AsyncGenerator<ChangeInput, void> {
    const slicer = new TimeSlicer();
    for (const projectId of projectIds) {
      for (let after: string | undefined; ;) {
        const search = new ConfigSearch(() => this.consensus.state, { q: dto.find }, searchBatchSize, deadline);
        await search.scan({ projectId, prefix: '', after });
        for (const { key, version: expectedVersion, content } of search.results) {
          const newContent = await replaceInJson(content, dto, this.settings.maxContentBytes);
          if (newContent === null)
            reject('payload-too-large', `${key} would exceed MAX_CONTENT_BYTES after the replacement.`);
          if (newContent !== undefined)
            yield { projectId, key, operation: 'update', content: new JsonText(newContent), expectedVersion };
          await slicer.next();
        }
        if (!search.isFull) break;
        after = search.results.at(-1)?.key;
      }
    }
  }
}
