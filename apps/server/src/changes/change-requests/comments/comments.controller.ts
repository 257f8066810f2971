import { Body, Controller, Delete, Get, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { PageOf, Reads, Writes } from '../../../common/http/api-docs';
import { Ctx } from '../../../common/http/decorators';
import { PageQuery } from '../../../common/http/pagination/page';
import type { RequestContext } from '../../../common/http/request-context';
import { AllowApiTokens, Executes, Requires } from '../../../storage/consensus/access.decorators';
import { anyUser } from '../../../access/users/users.permissions';
import { addComment } from './commands/add-comment.command';
import { deleteComment } from './commands/delete-comment.command';
import { AddCommentDto, CommentDto, DeleteCommentQuery } from './comments.dto';
import { CommentsService } from './comments.service';

@ApiTags('Requests')
@ApiBearerAuth()
@Controller('v1/requests/:requestId/comments')
export class CommentsController {
  constructor(private readonly comments: CommentsService) {}

  @Get()
  @AllowApiTokens()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'listComments',
    summary: 'List the comments on a change request',
    description:
      'Returns the comments that were written while it affected a project that you can access, oldest first.',
  })
  @Reads(PageOf(CommentDto), { list: true, problems: ['request-not-found'] })
  list(@Param('requestId') requestId: string, @Query() query: PageQuery, @Ctx() context: RequestContext) {
    return this.comments.list(requestId, query, context);
  }

  @Post()
  @AllowApiTokens()
  @Executes(addComment)
  @ApiOperation({
    operationId: 'addComment',
    summary: 'Comment on a change request',
    description:
      'Available to every user who can see the change request, even after it is closed, but not to API tokens that ' +
      'are restricted to the `viewer` role. A comment does not affect approvals. Each user can add up to 100.',
  })
  @Writes(CommentDto, {
    takesIfMatch: false,
    problems: ['request-not-found', 'too-many-comments'],
  })
  add(@Param('requestId') requestId: string, @Body() { text }: AddCommentDto, @Ctx() context: RequestContext) {
    return this.comments.add(requestId, text, context);
  }

  @Delete(':commentId')
  @AllowApiTokens()
  @Executes(deleteComment)
  @ApiOperation({
    operationId: 'deleteComment',
    summary: 'Delete a comment',
    description:
      'Permanently removes the text from the database of every node. Available to its author and to admins of all ' +
      'affected projects.',
  })
  @Writes(null, {
    status: 204,
    takesIfMatch: false,
    problems: ['request-not-found', 'comment-not-found'],
  })
  delete(
    @Param('requestId') requestId: string,
    @Param('commentId') commentId: string,
    @Query() { erase }: DeleteCommentQuery,
    @Ctx() context: RequestContext,
  ): Promise<void> {
    return this.comments.delete(requestId, commentId, { erase: erase === 'true' }, context);
  }
}
