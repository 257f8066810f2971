import { Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { Server } from 'node:http';
import type { Counter } from 'prom-client';
import { type EndListener, OpenRequests } from '../../common/http/server/open-requests';
import { findSentProblem } from '../../common/http/sent-problem';
import { problemSentEvent } from '../../common/http/server/unreadable-requests';
import { durationBuckets, type ReadCounts } from '../../delivery/read/workers/read-counts';
import { ReadWorkers } from '../../delivery/read/workers/read-workers';
import { methodLabel, routeLabel, statusLabel } from './http-labels';
import { Metrics } from './metrics';
import type { QuickHistogram } from './quick-histogram';

/** Observes the HTTP server directly, to include requests that middleware rejects before routing. */
@Injectable()
export class HttpMetrics implements OnModuleInit, OnModuleDestroy {
  readonly #duration: QuickHistogram<'method' | 'route' | 'status'>;
  readonly #problems: Counter<'code'>;

  constructor(
    metrics: Metrics,
    private readonly adapter: HttpAdapterHost,
    workers: ReadWorkers,
  ) {
    this.#duration = metrics.quickHistogram(
      'http_request_duration_seconds',
      'Time from receiving the request headers to finishing the response, by route pattern.',
      durationBuckets,
      ['method', 'route', 'status'],
    );
    this.#problems = metrics.eventCounter(
      'http_problems_total',
      'Responses with a problem document, by problem code.',
      ['code'],
    );
    workers.onCounts((counts) => this.#addWorkerCounts(counts));
  }

  onModuleInit(): void {
    const server = this.#server;
    if (!server) return;
    OpenRequests.of(server).onEnded(this.#observe);
    server.on(problemSentEvent, this.#countProblem);
  }

  onModuleDestroy(): void {
    this.#server?.off(problemSentEvent, this.#countProblem);
  }

  /** Adds the requests served by read workers, using their average duration. */
  #addWorkerCounts(counts: ReadCounts): void {
    for (const { method, route, status, count, seconds } of counts)
      this.#duration.observe({ method: methodLabel({ method }), route, status }, seconds / count, count);
  }

  get #server(): Server | undefined {
    return this.adapter.httpAdapter?.getHttpServer() as Server | undefined;
  }

  readonly #countProblem = (code: string): void => this.#problems.inc({ code });

  readonly #observe: EndListener = (response, { startedAt, isComplete }) => {
    const { req: request } = response;
    const status = statusLabel({ statusCode: response.statusCode, writableFinished: isComplete });
    const labels = { method: methodLabel(request), route: routeLabel(request), status };
    this.#duration.observe(labels, (performance.now() - startedAt) / 1000);
    const code = findSentProblem(response)?.code;
    if (code) this.#countProblem(code);
  };
}
