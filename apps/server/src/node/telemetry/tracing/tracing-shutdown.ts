import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import { setTracer, tracing } from '../../../common/tracing';

/** Flushes the remaining spans after everything that creates them has shut down. */
@Injectable()
export class TracingShutdown implements OnApplicationShutdown {
  async onApplicationShutdown(): Promise<void> {
    const tracer = tracing();
    setTracer(undefined);
    await tracer?.stop();
  }
}
