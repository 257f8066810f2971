import { Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import type { ChangeRequestEntity } from '../approvals/change-request.entity';
import { requireRequest } from '../approvals/change-request.rules';
import { ChangesetWriter } from '../changesets/changeset-writer';
import { Deadline } from '../common/deadline';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { ConsensusService } from '../consensus/consensus.service';
import { openRequest } from './commands/open-request.command';
import { RequestContents, wantedOf } from './request-contents';
import type { RequestAnswer } from './request-reader';
import { RequestReader } from './request-reader';

const dueTimeoutMs = 30_000;

/** Applies a change request as a changeset. `apply` checks that it is ready to be published. */
@Injectable()
export class RequestPublisher {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly contents: RequestContents,
    private readonly writer: ChangesetWriter,
    private readonly reader: RequestReader,
  ) {}

  async publish(id: string, hash: string, context: RequestContext): Promise<RequestAnswer> {
    this.consensus.requireUnderstood(openRequest);
    if (!this.consensus.findRepeated(context)) {
      const request = requireRequest(this.consensus.state, context, id);
      if (request.hash !== hash) reject('request-changed');
      await this.#write(request, false, context);
    }
    return this.reader.get(id, context);
  }

  /** Publishes a scheduled change on behalf of its author, with the author's current roles. */
  async publishDue(request: ChangeRequestEntity): Promise<void> {
    const commandId = randomUUID();
    await this.#write(request, true, {
      ...{ requestId: `request-${request.id}`, trace: null, deadline: Deadline.after(dueTimeoutMs) },
      ...{ idempotencyKey: null, ifMatch: null, ifNoneMatch: null, address: '', apiKeyProjectId: null },
      ...{ commandId, fingerprint: commandId, actorId: request.createdBy },
    });
  }

  async #write(request: ChangeRequestEntity, isDue: boolean, context: RequestContext): Promise<void> {
    const { id, title } = request;
    const { note, items } = await this.contents.read(request, context.deadline);
    const wanted = { title, note, reverts: null, items: items.map(wantedOf), request: { id, isDue } };
    await this.writer.write(wanted, context);
  }
}
