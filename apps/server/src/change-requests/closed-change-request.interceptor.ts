import type { CallHandler, ExecutionContext, NestInterceptor } from '@nestjs/common';
import { Injectable } from '@nestjs/common';
import type { Observable } from 'rxjs';
import { catchError } from 'rxjs';
import type { ContextRequest } from '../common/http/request-context';
import { reject, Rejected } from '../common/problems/rejected';
import { ChangeRequestReader } from './change-request-reader';

/**
 * Closed change requests are not in the in-memory state. This turns `request-not-found` into `request-closed` for
 * writes to one.
 */
@Injectable()
export class ClosedChangeRequestInterceptor implements NestInterceptor {
  constructor(private readonly reader: ChangeRequestReader) {}

  intercept(execution: ExecutionContext, next: CallHandler): Observable<unknown> {
    const request = execution.switchToHttp().getRequest<ContextRequest>();
    if (request.method === 'GET') return next.handle();
    return next.handle().pipe(catchError((error: unknown) => this.#explain(error, request)));
  }

  async #explain(error: unknown, { params, context }: ContextRequest): Promise<never> {
    const { requestId } = params;
    if (!(error instanceof Rejected) || error.code !== 'request-not-found' || typeof requestId !== 'string')
      throw error;
    // Rejects as not found if the caller cannot see any of its projects.
    const { state } = await this.reader.get(requestId, context);
    return reject('request-closed', `The change request is already closed (${state}).`);
  }
}
