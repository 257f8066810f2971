import { Inject, Injectable } from '@nestjs/common';
import { type FindManyOptions, type FindOptionsWhere, MoreThan, Raw } from 'typeorm';
import { projectsVisibleTo } from '../../changesets/visible-projects';
import { decodeCursor, type Page, type PageQuery, rejectCursor, toPage } from '../../../common/http/pagination/page';
import type { RequestContext } from '../../../common/http/request-context';
import { reject } from '../../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { actorName } from '../../../access/roles/actor-name.rules';
import { requireActor } from '../../../access/users/users.permissions';
import { addComment } from './commands/add-comment.command';
import { deleteComment } from './commands/delete-comment.command';
import { joinIds } from '../../../content/write-gate/change-request.rules';
import { precheckAccess } from '../input/precheck-access';
import { queryRequestProjects } from '../input/request-projects';
import { CommentEntity } from './comment.entity';
import { mayDeleteComment } from './comment.rules';
import type { CommentDto } from './comments.dto';

/**
 * The limit applies to each user, so that a runaway script cannot silence the reviewers. It is checked before proposing,
 * so simultaneous comments can exceed it.
 */
const maxCommentsPerUser = 100;

@Injectable()
export class CommentsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  async list(requestId: string, { limit, cursor }: PageQuery, context: RequestContext): Promise<Page<CommentDto>> {
    const after = cursor === undefined ? 0 : Number(decodeCursor(cursor, 1)[0]);
    if (!Number.isSafeInteger(after)) rejectCursor();
    const { rows } = await this.#find(requestId, { index: MoreThan(after) }, context, { take: limit + 1 });
    const limits = { limit, maxBytes: this.settings.maxResponseBytes };
    return toPage(
      rows,
      limits,
      (row) => this.#toDto(row, context),
      ({ index }) => [index],
    );
  }

  async add(requestId: string, text: string, context: RequestContext): Promise<CommentDto> {
    const actorId = requireActor(this.consensus.state, context).id;
    const { projectIds, rows } = await this.#find(requestId, { actorId }, context, { select: { index: true } });
    // A retry of a comment that was already added must still succeed.
    if (rows.length >= maxCommentsPerUser && !this.consensus.findRepeated(context))
      reject('too-many-comments', `You can add at most ${maxCommentsPerUser} comments to a change request.`);
    const payload = { requestId, projectIds, text };
    precheckAccess(this.consensus, addComment, payload, context);
    const { index, result } = await this.consensus.execute(addComment, payload, context);
    return this.#toDto({ index, requestId, projectIds: joinIds(projectIds), text, at: result.at, actorId }, context);
  }

  /** A comment's ID is its log index. Returns once the text is gone from this node's database. */
  async delete(
    requestId: string,
    commentId: string,
    { erase }: { readonly erase: boolean },
    context: RequestContext,
  ): Promise<void> {
    const commentIndex = /^\d+$/.test(commentId) ? Number(commentId) : NaN;
    if (!Number.isSafeInteger(commentIndex)) reject('comment-not-found');
    const { rows } = await this.#find(requestId, { index: commentIndex }, context);
    const { projectIds, actorId: authorId } = rows[0] ?? reject('comment-not-found');
    const payload = { requestId, projectIds: projectIds.split(','), commentIndex, authorId, erase };
    precheckAccess(this.consensus, deleteComment, payload, context);
    const { index } = await this.consensus.execute(deleteComment, payload, context);
    await this.consensus.waitForFlush(context.deadline, index);
  }

  /** Loads the projects of the change request, and the matching comments that the caller can see. */
  #find(
    requestId: string,
    where: FindOptionsWhere<CommentEntity>,
    context: RequestContext,
    options: Pick<FindManyOptions<CommentEntity>, 'take' | 'select'> = {},
  ) {
    const { state, appliedIndex } = this.consensus;
    const visible = projectsVisibleTo(state, context);
    const findProjects = queryRequestProjects(state, requestId, visible);
    // `projectIds` is comma-separated, and must overlap (SQL's `&&`) the visible projects. Null means all are visible.
    const visibility = visible && {
      projectIds: Raw((column) => `string_to_array(${column}, ',') && :visible`, { visible: [...visible] }),
    };
    return this.history.at(appliedIndex, context.deadline, async (transaction) => ({
      projectIds: await findProjects(transaction),
      rows: await transaction.find(CommentEntity, {
        ...options,
        where: { ...where, requestId, ...visibility },
        order: { index: 'ASC' },
      }),
    }));
  }

  #toDto({ index, text, at, actorId, ...row }: CommentEntity, context: RequestContext): CommentDto {
    const { state } = this.consensus;
    const projectIds = row.projectIds.split(',');
    return {
      id: index,
      text,
      createdAt: at,
      createdBy: actorId,
      createdByName: actorName(state, context, actorId, projectIds),
      canDelete: text !== null && mayDeleteComment(state, context, actorId, projectIds),
    };
  }
}
