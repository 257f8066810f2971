import { Inject, Injectable } from '@nestjs/common';
import { listKnownProjects } from '../../access/projects/deleted-project.rules';
import { projects } from '../../access/projects/projects.table';
import { decodeCursor, encodeCursor, type Page, toPage } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ProjectDirectory } from '../../storage/audit/project-directory';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import { AccessReview } from './access-review';
import type { AccessReviewQuery, ProjectAccessDto } from './access-review.dto';
import { findKeyCreators, validApiKeysOf } from './api-key-creators';
import { linkedProjectsOf } from './linked-access.rules';

/** A page ends after this many entries, because serializing it blocks the event loop. */
const maxEntriesPerPage = 4_000;

@Injectable()
export class AccessReviewService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes' | 'oidcAdminGroup'>,
  ) {}

  async list(query: AccessReviewQuery, { deadline }: RequestContext): Promise<Page<ProjectAccessDto>> {
    const { state, appliedIndex, now } = this.consensus;
    const { limit, cursor } = query;
    const [after = ''] = cursor === undefined ? [] : decodeCursor(cursor, 1);
    const directory = new ProjectDirectory(listKnownProjects(state).filter(({ isDeleted }) => !isDeleted));
    const remainingIds = directory.select(query).filter((id) => id > after);
    const pageIds = remainingIds.toSorted().slice(0, limit);
    const linkedIds = pageIds.flatMap((id) => linkedProjectsOf(state, id).map(({ projectId }) => projectId));
    const keys = [...new Set([...pageIds, ...linkedIds])].flatMap((id) => validApiKeysOf(state, id));
    const creators = await this.history.at(appliedIndex, deadline, (transaction) => findKeyCreators(transaction, keys));

    const review = new AccessReview(state, creators, now, this.settings.oidcAdminGroup);
    const reviewed: ProjectAccessDto[] = [];
    let entryCount = 0;
    let lastId = after;
    for (const projectId of pageIds) {
      if (entryCount >= maxEntriesPerPage) break;
      lastId = projectId;
      if (!state.of(projects).get(projectId)) continue;
      const project = await review.of(projectId);
      reviewed.push(project);
      entryCount += project.access.length;
    }
    const limits = { limit, maxBytes: this.settings.maxResponseBytes };
    const page = toPage(
      reviewed,
      limits,
      (project) => project,
      ({ projectId }) => [projectId],
    );
    const hasMore = remainingIds.some((id) => id > lastId);
    return page.nextCursor === null && hasMore ? { ...page, nextCursor: encodeCursor([lastId]) } : page;
  }
}
