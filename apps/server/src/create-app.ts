import type { RequestListener, Server } from 'node:http';
import { NestFactory } from '@nestjs/core';
import type { NestExpressApplication } from '@nestjs/platform-express';
import { PinoLogger } from 'nestjs-pino';
import { AppModule } from './app.module';
import type { AppOptions } from './app.module';
import { AccessTokenSecrets } from './auth/access-token-secrets';
import { AdminAuthentication } from './auth/admin-authentication';
import { maxBodyBytes as maxChangesetBytes } from './changesets/changeset-size';
import { corsOptions } from './common/http/cross-origin';
import { accessLog } from './common/http/middleware/access-log.middleware';
import { compressedAnswers } from './common/http/middleware/compressed-answers.middleware';
import { contextMiddleware } from './common/http/middleware/context.middleware';
import { jsonBodyMiddleware } from './common/http/middleware/json-body.middleware';
import { pacedRequests } from './common/http/middleware/paced-requests.middleware';
import { securityHeaders } from './common/http/middleware/security-headers.middleware';
import { outliveLostConnections, unreadAnswerMs } from './common/http/server-limits';
import { requireClientCertificate, requireHttps, requireReadiness } from './common/http/middleware/refusals.middleware';
import { httpsOptions, hangUpWithoutTls, showCertificate } from './common/http/https-server';
import { slowReaders } from './common/http/middleware/slow-readers.middleware';
import { AddressLimit } from './limits/address-limit';
import { Readiness } from './common/readiness';
import type { Environment } from './common/settings/env';
import { Certificates } from './common/tls/certificates';
import { QuietLogger } from './common/logger';
import { Circuits } from './common/resilience/circuits';
import { traceWith, tracing } from './common/tracing';
import { StrictValidationPipe } from './common/http/strict-validation.pipe';
import { answerUnreadableRequests } from './common/http/unreadable-requests';
import { OpenRequests } from './common/http/open-requests';
import { pageFiles } from './console/page-files';
import { serveOpenApi } from './openapi';
import { FastReads } from './read/fast/fast-reads';
import { FastWatches } from './read/fast/fast-watches';
import { tracesTarget } from './common/settings/otlp-target';

/** Creates the application, ready to be initialized. Used by both `main` and the tests. */
export async function createApp(options: AppOptions): Promise<NestExpressApplication> {
  const app = await NestFactory.create<NestExpressApplication>(await AppModule.with(options), {
    // Errors thrown before the logger exists are printed by the caller, as one line.
    logger: false,
    bodyParser: false,
    abortOnError: false,
    forceCloseConnections: false,
    ...(terminatesTls(options.environment) && { httpsOptions: tlsOf(options.environment) }),
  });
  const logger = await app.resolve<unknown, PinoLogger>(PinoLogger);
  app.useLogger(new QuietLogger(logger, {}));
  for (const warning of options.environment.warnings) logger.warn(warning);
  configureApp(app, options, logger);
  const server = app.getHttpServer() as Server;
  // So far, Express is the only listener.
  const [express] = server.listeners('request') as [RequestListener];
  await startTraces(options, app.get(Circuits, { strict: false }), logger);
  const requests = OpenRequests.of(server).leaveToHandlers();
  const routes = requests.awaiting(tracing()?.routes(express) ?? express);
  const watches = requests.awaiting(app.get(FastWatches, { strict: false }).before(routes, unreadAnswerMs));
  const reads = app.get(FastReads, { strict: false }).before(watches, unreadAnswerMs, requests);
  const handler = app.get(AddressLimit, { strict: false }).before(reads, routes);
  server.off('request', express).on('request', tracing()?.requests(handler) ?? handler);
  answerUnreadableRequests(server, logger);
  outliveLostConnections(server, logger);
  if (terminatesTls(options.environment)) {
    hangUpWithoutTls(server);
    app.get(Certificates, { strict: false }).api?.onChange((pair) => showCertificate(server, pair));
  }
  return app;
}

/** Loads the tracing code only if an endpoint is configured. */
async function startTraces({ environment }: AppOptions, circuits: Circuits, logger: PinoLogger): Promise<void> {
  const target = tracesTarget(environment);
  if (!target) return;
  const { startTracing } = await import('./telemetry/tracing/start-tracing.js');
  traceWith(startTracing(target, environment, circuits, logger));
}

/** If there are read workers, they terminate TLS and call the node over plain HTTP on a Unix socket. */
const terminatesTls = ({ tlsCert, readWorkers }: Environment): boolean => tlsCert !== null && readWorkers === 0;

const tlsOf = ({ tlsCert, tlsKey, adminTlsCa }: Environment) =>
  httpsOptions({
    cert: tlsCert?.text ?? '',
    key: tlsKey?.text ?? '',
    ...(adminTlsCa && { ca: adminTlsCa.text }),
  });

function configureApp(app: NestExpressApplication, { environment }: AppOptions, logger: PinoLogger): void {
  app.disable('x-powered-by');
  app.set('etag', false);
  app.set(
    'trust proxy',
    typeof environment.trustProxy === 'object' ? [...environment.trustProxy] : environment.trustProxy,
  );
  app.use(securityHeaders());
  const { marks } = app.get(AccessTokenSecrets, { strict: false });
  app.use(contextMiddleware(environment.requestTimeoutMs, marks), accessLog(logger));
  if (environment.corsOrigins) app.enableCors(corsOptions(environment.corsOrigins));
  // After CORS, so that pages from allowed origins can read the error and Retry-After.
  app.use(app.get(AddressLimit, { strict: false }).refusals());
  if (environment.requireHttps) app.use(requireHttps());
  app.use(pageFiles());
  app.use(requireReadiness(app.get(Readiness)), pacedRequests());
  // After CORS, because browsers send no client certificate with a preflight.
  if (environment.adminTlsCa) app.use(requireClientCertificate());
  app.use(slowReaders(unreadAnswerMs), compressedAnswers());
  const authentication = app.get(AdminAuthentication, { strict: false });
  app.use(...jsonBodyMiddleware({ ...environment, maxChangesetBytes }, (request) => authentication.admit(request)));
  app.useGlobalPipes(new StrictValidationPipe());
  serveOpenApi(app);
}
