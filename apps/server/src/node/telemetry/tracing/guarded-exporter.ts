import type { ReadableSpan, SpanExporter } from '@opentelemetry/sdk-trace';
import type { Circuit } from '../../../common/resilience/circuit';

type ExportCallback = Parameters<SpanExporter['export']>[1];

export interface ExportLog {
  warn(message: string): void;
  info(message: string): void;
}

/**
 * Exports spans through a circuit breaker. Logs once when the receiver becomes unavailable and once when it recovers;
 * spans in between are dropped.
 */
export class GuardedExporter implements SpanExporter {
  #isFailing = false;

  constructor(
    private readonly exporter: SpanExporter,
    private readonly circuit: Circuit,
    private readonly logger: ExportLog,
  ) {}

  export(spans: ReadableSpan[], done: ExportCallback): void {
    this.circuit
      .run(() => this.#send(spans))
      .then(
        () => this.#finish(undefined, done),
        (error: Error) => this.#finish(error, done),
      );
  }

  #send(spans: ReadableSpan[]): Promise<void> {
    return new Promise((resolve, reject) => {
      this.exporter.export(spans, ({ code, error }) => {
        // 0 and 1 are the SDK's `ExportResultCode.SUCCESS` and `ExportResultCode.FAILED`.
        if (code === 0) resolve();
        else reject(error ?? new Error('refused'));
      });
    });
  }

  #finish(error: Error | undefined, done: ExportCallback): void {
    const isFailing = error !== undefined;
    if (isFailing && !this.#isFailing)
      this.logger.warn(`failed to export traces; dropping them until the receiver recovers: ${error.message}`);
    if (!isFailing && this.#isFailing) this.logger.info('trace export has recovered');
    this.#isFailing = isFailing;
    done(isFailing ? { code: 1, error } : { code: 0 });
  }

  forceFlush(): Promise<void> {
    return this.exporter.forceFlush?.() ?? Promise.resolve();
  }

  shutdown(): Promise<void> {
    return this.exporter.shutdown();
  }
}
