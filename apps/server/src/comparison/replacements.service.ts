import { Inject, Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import type { Proposal } from '../changesets/proposed-changes';
import { ProposedChanges } from '../changesets/proposed-changes';
import type { WantedChange } from '../changesets/wanted-change';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import type { InputError } from '../common/problems/rejected';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { Slices } from '../common/slices';
import { ConfigSearch } from '../configs/config-search';
import { ConsensusService } from '../consensus/consensus.service';
import { visibleProjects } from '../projects/visible-projects.rules';
import { replacedText } from './replaced-text';
import type { ReplaceDto } from './replacements.dto';

/** Candidate configs fetched per search. */
const foundAtOnce = 100;

/** Computes the changes for a find-and-replace across configs. */
@Injectable()
export class ReplacementsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly proposals: ProposedChanges,
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'maxContentBytes'>,
  ) {}

  propose(dto: ReplaceDto, context: RequestContext): Promise<Proposal> {
    if (dto.find === dto.replace)
      reject('validation-failed', { errors: [{ pointer: '/replace', message: 'must be different from find' }] });
    return this.proposals.of(this.#changes(dto, this.#projectsOf(dto, context), context), context);
  }

  #projectsOf({ projectIds }: ReplaceDto, context: RequestContext): readonly string[] {
    const visible = new Set(Array.from(visibleProjects(this.consensus.state, context, undefined), ({ id }) => id));
    const errors = (projectIds ?? []).flatMap((id, place): readonly InputError[] =>
      visible.has(id)
        ? []
        : [{ pointer: `/projectIds/${place}`, message: 'must be the ID of a project where you have a role' }],
    );
    if (errors.length > 0) reject('project-not-found', { errors });
    return [...new Set(projectIds ?? visible)];
  }

  /** The search also matches keys, field names and different letter case, so some candidates produce no change. */
  async *#changes(
    dto: ReplaceDto,
    projectIds: readonly string[],
    { deadline }: RequestContext,
  ): AsyncGenerator<WantedChange, void> {
    const slices = new Slices();
    for (const projectId of projectIds) {
      for (let after: string | undefined; ;) {
        const search = new ConfigSearch(() => this.consensus.state, { q: dto.find }, foundAtOnce, deadline);
        await search.lookIn({ projectId, prefix: '', after });
        for (const { key, version: expectedVersion, content } of search.found) {
          const replaced = await replacedText(content, dto, this.environment.maxContentBytes);
          if (replaced === null)
            reject('payload-too-large', `${key} would exceed MAX_CONTENT_BYTES after the replacement.`);
          if (replaced !== undefined)
            yield { projectId, key, operation: 'update', content: new JsonText(replaced), expectedVersion };
          await slices.next();
        }
        if (!search.isFull) break;
        after = search.found.at(-1)?.key;
      }
    }
  }
}
