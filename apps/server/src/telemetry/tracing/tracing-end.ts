import { Injectable } from '@nestjs/common';
import type { OnApplicationShutdown } from '@nestjs/common';
import { traceWith, tracing } from '../../common/tracing';

/** Flushes the remaining spans after everything that creates them has shut down. */
@Injectable()
export class TracingEnd implements OnApplicationShutdown {
  async onApplicationShutdown(): Promise<void> {
    const tracer = tracing();
    traceWith(undefined);
    await tracer?.stop();
  }
}
