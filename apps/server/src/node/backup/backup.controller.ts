import { Controller, Get, HttpCode, Post, Query, Req, Res } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import type { Request, Response } from 'express';
import { LongRunning } from '../../common/http/response.interceptor';
import { ReadsStream, AcceptsStream } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { parseReadConsistency } from '../../common/http/read-query';
import { AllowApiTokens, Executes, Requires } from '../../storage/consensus/access.decorators';
import { mayTakeBackups } from '../../access/tokens/tokens.permissions';
import { systemAdmin } from '../../access/users/users.permissions';
import { BackupDownload } from './backup-download';
import { BackupRestore } from './backup-restore';
import { RestoredDto, RestoreQuery } from './backup.dto';

@ApiTags('Cluster')
@ApiBearerAuth()
@Controller('v1/cluster')
export class BackupController {
  constructor(
    private readonly downloader: BackupDownload,
    private readonly restorer: BackupRestore,
  ) {}

  @Get('backup')
  @LongRunning()
  @AllowApiTokens()
  @Requires(mayTakeBackups)
  @ApiOperation({
    operationId: 'takeBackup',
    summary: 'Take a backup',
    description:
      'Contains users, projects, schemas, configs with their full history, and the audit log, as of ' +
      'X-Config-Index. Cluster membership is not included. Any node can take a backup, one at a time. Requires a ' +
      "system administrator's session or backup token. With `consistency=local`, a node that cannot write to its " +
      'database returns what the database holds, which may lack the latest writes.',
  })
  @ReadsStream('application/gzip', {
    description: 'Gzipped JSON Lines. The last line holds a checksum and is missing if the download was interrupted.',
    headers: {
      'Content-Disposition': 'A suggested file name.',
      'X-State-Hash': 'The state hash of the backup. A restore returns the same hash.',
    },
  })
  backup(@Req() request: Request, @Res() response: Response, @Ctx() context: RequestContext) {
    return this.downloader.send(response, context, parseReadConsistency(request));
  }

  @Post('restore')
  @HttpCode(200)
  @LongRunning()
  @Executes({ requires: systemAdmin })
  @ApiOperation({
    operationId: 'restoreBackup',
    summary: 'Restore a backup',
    description:
      'Restores into a new, empty single-node cluster. The whole backup is verified before anything changes, and ' +
      'the node then briefly returns 503. Users and passwords are replaced by those in the backup. Requires a ' +
      'system administrator.',
  })
  @AcceptsStream('application/gzip', RestoredDto, {
    problems: ['cluster-not-empty', 'backup-invalid', 'backup-keys-missing', 'state-too-large'],
  })
  restore(@Query() query: RestoreQuery, @Req() request: Request, @Res({ passthrough: true }) response: Response) {
    return this.restorer.restore(request, response, query);
  }
}
