import { Logger } from '@nestjs/common';
import type { NestExpressApplication } from '@nestjs/platform-express';
import type { Server } from 'node:http';
import { setTimeout as wait } from 'node:timers/promises';
import type { OpenRequests } from '../../common/http/server/open-requests';
import { flushLog } from '../../common/log-destination';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { tryTransferLeadership } from '../../storage/consensus/log/leadership-transfer';
import { NodeDatabase } from '../../storage/database/node-database';
import { ApiKeyUsageRecorder } from '../../delivery/read/api-key-usage-recorder';
import { ReadWorkers } from '../../delivery/read/workers/read-workers';
import { StoppedNodes } from '../../safety/instances/stopped-nodes';
import { Watchers } from '../../delivery/read/watch/watchers';

/** A leadership transfer takes a few round trips. If it takes longer, no other node is able to take over. */
const transferTimeoutMs = 1_500;
/**
 * The grace period for in-flight requests. The persister and the database have their own timeouts; the total stays
 * under ten seconds.
 */
const drainTimeoutMs = 3_000;
const finalResponsesTimeoutMs = 200;
const shutdownTimeoutMs = 9_000;
/**
 * In a container, the kernel kills the embedded PostgreSQL when the node exits. It therefore gets all the time that the
 * earlier steps leave, except for a second in which telemetry and logs are flushed.
 */
const databaseDeadlineMs = shutdownTimeoutMs - 1_000;

/**
 * Shuts down gracefully: transfers leadership, stops accepting connections, finishes in-flight requests, then closes
 * the log and the database. Exits within 10 s even if something hangs: with 0 if every component closed or safely
 * deferred to recovery, otherwise with 1.
 */
export async function stopNode(
  app: NestExpressApplication,
  requests: OpenRequests,
  signal: NodeJS.Signals,
): Promise<never> {
  const logger = new Logger('Shutdown');
  const startedAt = performance.now();
  const forceExitTimer = setTimeout(() => {
    logger.error(
      `shutdown did not finish within ${shutdownTimeoutMs} ms; exiting, the next start will recover from the log`,
    );
    process.exit(1);
  }, shutdownTimeoutMs);
  forceExitTimer.unref();
  logger.log(`received ${signal}; shutting down with ${requests.size} requests in flight`);
  try {
    app.get(NodeDatabase, { strict: false }).setStopDeadline(startedAt + databaseDeadlineMs);
    await stepDown(app.get(ConsensusNode, { strict: false }), logger);
    // Watchers would otherwise keep the server open for a long time.
    app.get(Watchers, { strict: false }).stop();
    await stopWorkers(app.get(ReadWorkers, { strict: false }), requests, logger);
    await drainRequests(app.getHttpServer(), requests, logger);
    await Promise.all([
      app.get(ApiKeyUsageRecorder, { strict: false }).flush(),
      app.get(StoppedNodes, { strict: false }).announceStop(),
    ]);
    await app.close();
  } catch (error) {
    logger.error(`shutdown failed: ${String(error)}`);
    await flushLog();
    process.exit(1);
  }
  logger.log(`shutdown completed in ${Math.round(performance.now() - startedAt)} ms`);
  await flushLog();
  process.exit(0);
}

/** Transfers leadership while this node is still serving, so that clients that move to another node find a leader. */
async function stepDown(node: ConsensusNode, logger: Logger): Promise<void> {
  if (!node.isStarted) return;
  const { role, voters } = node.log.status();
  if (role !== 'leader' || voters.length < 2) return;
  if (await tryTransferLeadership(node.log, { to: null, timeoutMs: transferTimeoutMs }, logger))
    logger.log(`transferred leadership to ${node.log.status().leaderId}`);
}

/**
 * Stops the read workers. This must happen before the server closes, because requests that the workers forwarded to
 * this node get their responses over the server's connections.
 */
async function stopWorkers(workers: ReadWorkers, requests: OpenRequests, logger: Logger): Promise<void> {
  if (workers.listeningCount === 0) return workers.kill();
  const workersStopped = workers.stop();
  await Promise.race([workersStopped, wait(drainTimeoutMs, undefined, { ref: false })]);
  if (workers.listeningCount > 0) {
    logger.warn(`${requests.size} requests did not finish within ${drainTimeoutMs} ms; failing them`);
    requests.failRemaining();
    await Promise.race([workersStopped, wait(2 * finalResponsesTimeoutMs, undefined, { ref: false })]);
  }
  workers.kill();
}

async function drainRequests(server: Server, requests: OpenRequests, logger: Logger): Promise<void> {
  const closed = new Promise<void>((resolve) => server.close(() => resolve()));
  requests.disableKeepAlive();
  server.closeIdleConnections();
  await Promise.race([requests.waitUntilEmpty(), wait(drainTimeoutMs, undefined, { ref: false })]);
  if (requests.size > 0) {
    logger.warn(`${requests.size} requests did not finish within ${drainTimeoutMs} ms; failing them`);
    requests.failRemaining();
  }
  // Wait for the last responses, then close the remaining connections.
  await Promise.race([closed, wait(finalResponsesTimeoutMs, undefined, { ref: false })]);
  server.closeAllConnections();
}
