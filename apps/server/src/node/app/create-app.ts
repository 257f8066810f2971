import type { RequestListener, Server } from 'node:http';
import { NestFactory } from '@nestjs/core';
import type { NestExpressApplication } from '@nestjs/platform-express';
import { PinoLogger } from 'nestjs-pino';
import { join } from 'node:path';
import type { Express } from 'express';
import { AppModule, type AppOptions } from './app.module';
import { AccessTokenSecrets } from '../../access/auth/access-token-secrets';
import { AdminAuthentication } from '../../access/auth/admin-authentication';
import { maxBodyBytes as maxChangesetBytes } from '../../changes/changesets/changeset-size';
import { corsOptions } from '../../common/http/server/cors';
import { ExpressServerAdapter } from '../../common/http/server/express-server.adapter';
import '../../common/http/server/release-finished-requests';
import { accessLog } from '../../common/http/middleware/access-log.middleware';
import { compressionMiddleware } from '../../common/http/middleware/compression.middleware';
import { contextMiddleware } from '../../common/http/middleware/context.middleware';
import { jsonBodyMiddleware } from '../../common/http/middleware/json-body.middleware';
import { pacedRequests } from '../../common/http/middleware/paced-requests.middleware';
import { securityHeaders } from '../../common/http/middleware/security-headers.middleware';
import { tolerateAcceptErrors, slowReaderTimeoutMs } from '../../common/http/server/server-limits';
import {
  requireClientCertificate,
  requireHttps,
  requireReadiness,
} from '../../common/http/middleware/request-gates.middleware';
import { httpsOptions, closeOnTlsError, setCertificate } from '../../common/http/server/https-server';
import { slowReaderTimeout } from '../../common/http/middleware/slow-readers.middleware';
import { AddressLimit } from '../../access/limits/address-limit';
import { Readiness } from '../../common/readiness';
import type { Settings } from '../../common/settings/settings';
import { Certificates } from '../../common/tls/certificates';
import { QuietLogger } from '../../common/logger';
import { Circuits } from '../../common/resilience/circuits';
import { setTracer, tracing } from '../../common/tracing';
import { StrictValidationPipe } from '../../common/http/validation/strict-validation.pipe';
import { handleUnreadableRequests } from '../../common/http/server/unreadable-requests';
import { OpenRequests } from '../../common/http/server/open-requests';
import { serveConsoleFiles, consoleDir } from '../../access/console/console-files';
import { serveOpenApi } from './openapi';
import { FastReads } from '../../delivery/read/fast/fast-reads';
import { FastWatches } from '../../delivery/read/fast/fast-watches';
import { tracesTarget } from '../../common/settings/otlp-target';

/** Creates the application, ready to be initialized. Used by both `main` and the tests. */
export async function createApp(options: AppOptions): Promise<NestExpressApplication> {
  const app = await NestFactory.create<NestExpressApplication>(
    await AppModule.with(options),
    new ExpressServerAdapter(),
    {
      // Errors thrown before the logger exists are printed by the caller, as one line.
      logger: false,
      bodyParser: false,
      abortOnError: false,
      forceCloseConnections: false,
      ...(terminatesTls(options.settings) && { httpsOptions: tlsOptionsOf(options.settings) }),
    },
  );
  const logger = await app.resolve<unknown, PinoLogger>(PinoLogger);
  app.useLogger(new QuietLogger(logger, {}));
  for (const warning of options.settings.warnings) logger.warn(warning);
  configureApp(app, options, logger);
  const server = app.getHttpServer() as Server;
  // Express is the only request listener at this point.
  const [express] = server.listeners('request') as [RequestListener];
  await setUpTracing(options, app.get(Circuits, { strict: false }), logger);
  wrapExpressListener(app, server, express);
  handleUnreadableRequests(server, logger);
  tolerateAcceptErrors(server, logger);
  if (terminatesTls(options.settings)) {
    closeOnTlsError(server);
    app.get(Certificates, { strict: false }).api?.onChange((pair) => setCertificate(server, pair));
  }
  return app;
}

/**
 * Replaces Express as the server's request listener. Each handler wraps the previous one, so a request passes through
 * the address limit, the fast read path and the fast watch path before it reaches Express. Set up tracing first.
 */
function wrapExpressListener(app: NestExpressApplication, server: Server, express: RequestListener): void {
  const requests = OpenRequests.of(server).letHandlersReportEnd();
  const readiness = app.get(Readiness);
  readiness.onChange(() => requests.setDraining(readiness.isDraining));
  const routes = requests.track(tracing()?.routes(express) ?? express);
  const watches = requests.track(app.get(FastWatches, { strict: false }).wrap(routes));
  const reads = app.get(FastReads, { strict: false }).wrap(watches, slowReaderTimeoutMs, requests);
  const handler = app.get(AddressLimit, { strict: false }).before(reads, routes);
  server.off('request', express).on('request', tracing()?.requests(handler) ?? handler);
}

/** Loads the tracing code only if an endpoint is configured. */
async function setUpTracing({ settings }: AppOptions, circuits: Circuits, logger: PinoLogger): Promise<void> {
  const target = tracesTarget(settings);
  if (!target) return;
  const { startTracing } = await import('../telemetry/tracing/start-tracing.js');
  setTracer(startTracing(target, settings, circuits, logger));
}

/** If there are read workers, they terminate TLS and call the node over plain HTTP on a Unix socket. */
const terminatesTls = ({ tlsCert, readWorkers }: Settings): boolean => tlsCert !== null && readWorkers === 0;

const tlsOptionsOf = ({ tlsCert, tlsKey, adminTlsCa }: Settings) =>
  httpsOptions({
    cert: tlsCert?.text ?? '',
    key: tlsKey?.text ?? '',
    ...(adminTlsCa && { ca: adminTlsCa.text }),
  });

function configureApp(app: NestExpressApplication, { settings }: AppOptions, logger: PinoLogger): void {
  app.disable('x-powered-by');
  app.set('etag', false);
  app.set('trust proxy', typeof settings.trustProxy === 'object' ? [...settings.trustProxy] : settings.trustProxy);
  app.use(securityHeaders());
  const { fingerprinter } = app.get(AccessTokenSecrets, { strict: false });
  app.use(contextMiddleware(settings.requestTimeoutMs, fingerprinter), accessLog(logger));
  if (settings.corsOrigins) app.enableCors(corsOptions(settings.corsOrigins));
  // After CORS, so that pages from allowed origins can read the error and Retry-After.
  app.use(app.get(AddressLimit, { strict: false }).rejectionMiddleware());
  if (settings.requireHttps) app.use(requireHttps());
  app.use(serveConsoleFiles());
  app.use(requireReadiness(app.get(Readiness)), pacedRequests());
  // After CORS, because browsers send no client certificate with a preflight.
  if (settings.adminTlsCa) app.use(requireClientCertificate());
  app.use(slowReaderTimeout(slowReaderTimeoutMs), compressionMiddleware());
  const authentication = app.get(AdminAuthentication, { strict: false });
  app.use(...jsonBodyMiddleware({ ...settings, maxChangesetBytes }, (request) => authentication.admit(request)));
  app.useGlobalPipes(new StrictValidationPipe());
  serveDownloads(app);
  serveOpenApi(app);
}

/** Serves the client packages and their index, which `scripts/pack-clients.mjs` builds. They need no login. */
function serveDownloads(app: NestExpressApplication): void {
  const http = app.getHttpAdapter().getInstance() as Express;
  // The redirect and the index's links are relative, so that they work under a proxy's subpath.
  http.get('/downloads', ({ path }, response, next) => (path.endsWith('/') ? next() : response.redirect('downloads/')));
  app.useStaticAssets(join(consoleDir, '..', 'downloads'), {
    prefix: '/downloads',
    // An upgrade changes a file's content, but not its URL, and perhaps neither its size nor its time.
    etag: false,
    lastModified: false,
    setHeaders: (response) => response.setHeader('Cache-Control', 'no-store'),
  });
}
