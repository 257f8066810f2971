import { Injectable } from '@nestjs/common';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { PinoLogger } from 'nestjs-pino';
import { accessLine } from '../../../common/http/middleware/access-log.middleware';
import { tracing } from '../../../common/tracing';
import { ApiKeyUsage } from '../api-key-usage';
import type { ServedRead, ReadRecorder } from './fast-reads';

/**
 * Logging a read would cost more than serving it, so only one in this many reads is logged. The log line includes this
 * sample rate under the same name.
 */
export const sampledOneOf = 1000;

/** Records the use of API keys by successful reads, and logs a sample of these reads. */
@Injectable()
export class SampledReads implements ReadRecorder {
  #count = 0;

  constructor(
    private readonly logger: PinoLogger,
    private readonly usage: ApiKeyUsage,
  ) {}

  onResponse({ method, url, headers }: IncomingMessage, response: ServerResponse, read: ServedRead): void {
    this.usage.record(read, read.address);
    if (this.#count++ % sampledOneOf !== 0) return;
    const { statusCode } = response;
    const trace = tracing()?.of(response);
    const line = accessLine({ ...read, method, url, statusCode, headers, trace });
    this.logger.logger.info({ ...line, sampledOneOf }, 'request completed');
  }
}
