import express, { type RequestHandler } from 'express';
import { type AddressInfo, connect, type Server } from 'node:net';
import type { PinoLogger } from 'nestjs-pino';
import request from 'supertest';
import { accessLog } from './access-log.middleware';
import { contextMiddleware } from './context.middleware';
import { Rejected } from '../../problems/rejected';
import { sendProblem } from '../problem-details.filter';
import type { ContextRequest } from '../request-context';

type Line = readonly [level: string, line: Record<string, unknown>, message: string];

function createLoggedApp(handler: RequestHandler) {
  const lines: Line[] = [];
  let onWrite = (): void => undefined;
  const write = (level: string) => (line: object, message: string) => {
    lines.push([level, { ...line }, message]);
    onWrite();
  };
  const logger = { logger: { info: write('info'), error: write('error') } } as unknown as PinoLogger;
  const app = express().use(contextMiddleware(1000), accessLog(logger), handler);
  return { app, lines, nextLine: () => new Promise<void>((resolve) => (onWrite = resolve)) };
}

describe('accessLog', () => {
  it('logs one line per request, without the query string or API keys', async () => {
    const { app, lines } = createLoggedApp((req, response) => {
      (req as ContextRequest).context.actorId = 'ada';
      response.status(201).end('x');
    });
    const key = `cfg_${'k'.repeat(43)}`;
    await request(app).post(`/v1/read/${key}/a?secret=1`).set('X-Request-Id', 'r1').expect(201);
    expect(lines).toEqual([
      [
        'info',
        {
          reqId: 'r1',
          actorId: 'ada',
          req: { method: 'POST', path: '/v1/read/***/a' },
          res: { status: 201 },
          responseTime: expect.any(Number),
        },
        'request completed',
      ],
    ]);
  });

  it('logs the project ID from the path or the API key, but only if it is a valid ID', async () => {
    const project = '109d5019-f6d1-41e6-8aa3-86a851b49041';
    let keyProjectId: string | null = null;
    const lines: Line[] = [];
    const logger = { logger: { info: (line: object) => void lines.push(['info', { ...line }, '']) } };
    const app = express().use(contextMiddleware(1000), accessLog(logger as unknown as PinoLogger));
    app.get(['/v1/projects/:projectId', '/v1/read/:key'], (req, response) => {
      (req as unknown as ContextRequest).context.apiKeyProjectId = keyProjectId;
      response.end();
    });
    await request(app).get(`/v1/projects/${project.toUpperCase()}`);
    await request(app).get(`/v1/projects/cfg_${'k'.repeat(43)}`);
    keyProjectId = project;
    await request(app).get('/v1/read/app');
    expect(lines.map(([, line]) => line['projectId'])).toEqual([project, undefined, project]);
  });

  it('logs failures as errors and skips probes', async () => {
    const { app, lines } = createLoggedApp(
      (req, response) => void response.status(req.path === '/a' ? 503 : 200).end(),
    );
    await request(app).get('/a');
    await request(app).get('/health');
    expect(lines.map(([level, , message]) => [level, message])).toEqual([['error', 'request failed']]);
  });

  it('logs the problem code, and the detail only for server errors', async () => {
    const { app, lines } = createLoggedApp((req, response) =>
      sendProblem(
        req,
        response,
        new Rejected(req.path === '/a' ? 'overloaded' : 'validation-failed', { detail: 'Reason.' }),
      ),
    );
    await request(app).get('/a').expect(503);
    await request(app).get('/b').expect(400);
    expect(lines.map(([, line]) => line['res'])).toEqual([
      { status: 503, code: 'overloaded', detail: 'Reason.' },
      { status: 400, code: 'validation-failed' },
    ]);
  });

  it('logs an abort when the client disconnects mid-response', async () => {
    const { app, lines, nextLine } = createLoggedApp((_request, response) => void response.write('half'));
    const server: Server = app.listen(0, '127.0.0.1');
    await new Promise((resolve) => server.once('listening', resolve));
    const logged = nextLine();
    const client = connect((server.address() as AddressInfo).port, '127.0.0.1', () =>
      client.write('GET /slow HTTP/1.1\r\nHost: x\r\n\r\n'),
    );
    client.once('data', () => client.destroy());
    await logged;
    expect(lines.map(([level, , message]) => [level, message])).toEqual([['info', 'request aborted']]);
    await new Promise((resolve) => server.close(resolve));
  });
});
