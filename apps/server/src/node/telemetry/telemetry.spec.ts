import { Controller, Get, HttpCode, Param } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import type { NestExpressApplication } from '@nestjs/platform-express';
import type { NextFunction, Request, Response } from 'express';
import request from 'supertest';
import { aMachineWithUsers, asRoot } from '../../../../../test/support/access/members';
import { sendProblem } from '../../common/http/problem-details.filter';
import { Rejected } from '../../common/problems/rejected';
import { Circuits } from '../../common/resilience/circuits';
import { Certificates } from '../../common/tls/certificates';
import { Watermark } from '@config-guardian/raft-node';
import { StateComparison } from '../cluster/state-comparison';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import type { ReadCounts } from '../../delivery/read/workers/read-counts';
import { ReadWorkers } from '../../delivery/read/workers/read-workers';
import { WebhookSender } from '../../webhooks/webhook-sender';
import { Watchers } from '../../delivery/read/watch/watchers';
import { Mirror } from '../../delivery/mirror/mirror';
import { createUser } from '../../access/users/commands/create-user.command';
import { CommandMetrics } from './command-metrics';
import { methodLabel, routeLabel, statusLabel } from './http-labels';
import { HttpMetrics } from './http-metrics';
import { Metrics } from './metrics';
import { MetricsController } from './metrics.controller';
import { StateMetrics } from './state-metrics';
import { WebhookMetrics } from './webhook-metrics';

const apiKey = `cfg_${'k'.repeat(43)}`;

@Controller('v1/read')
class SampleController {
  @Get(':apiKey/:key')
  read(@Param('key') key: string) {
    return { key };
  }

  @Get('teapot')
  @HttpCode(418)
  teapot() {
    return {};
  }
}

let reportCounts: (counts: ReadCounts) => void;
const workers = {
  onCounts: (listener: typeof reportCounts) => (reportCounts = listener),
  listeningCount: 2,
  servedCount: 7,
  restarts: 1,
};

async function createTestApp(): Promise<NestExpressApplication> {
  const status = { term: 3, role: 'leader', commitIndex: 12, pendingProposals: 4 };
  const flushed = { flushedIndex: 10, pendingEntries: 2, pendingBytes: 900, connected: true };
  const counts = { ok: 4, failed: 0, 'timed-out': 6, refused: 0 };
  const node = {
    onApplied: () => undefined,
    isStarted: true,
    applied: new Watermark(11),
    log: { status: () => status },
    persister: { status: () => flushed },
    clock: { now: 0 },
    machine: { state: { of: () => ({ all: () => [{ expiresAt: '1970-01-02T00:00:00.000Z' }] }) } },
  };

  const module = await Test.createTestingModule({
    providers: [
      Metrics,
      CommandMetrics,
      HttpMetrics,
      StateMetrics,
      WebhookMetrics,
      { provide: ConsensusNode, useValue: node },
      { provide: ConsensusService, useValue: { budget: { maxBytes: 4_096 } } },
      { provide: PeerNetwork, useValue: { stats: () => ({ refused: { secret: 2 } }) } },
      { provide: StateComparison, useValue: { divergedNodes: ['node-3'] } },
      { provide: Watchers, useValue: { counts: { stream: 5, poll: 2 }, slowClientCloses: 1 } },
      { provide: WebhookSender, useValue: { failingCount: 2, attempts: { accepted: 6, refused: 4, unanswered: 1 } } },
      { provide: ReadWorkers, useValue: workers },
      { provide: Certificates, useValue: { api: { expiresAt: 5_000, isRejected: false } } },
      { provide: Circuits, useValue: { all: [{ options: { to: 'redis', use: 'limits' }, status: 'open', counts }] } },
      { provide: Mirror, useValue: { status: { behindMs: 1_500, index: 9, pendingChanges: 3, writtenChanges: 8 } } },
    ],
    controllers: [MetricsController, SampleController],
  }).compile();
  const app = module.createNestApplication<NestExpressApplication>();
  app.use((incoming: Request, response: Response, next: NextFunction) =>
    incoming.headers['x-refuse'] ? sendProblem(incoming, response, new Rejected('payload-too-large')) : next(),
  );
  await app.listen(0, '127.0.0.1');
  return app;
}

describe('/metrics', () => {
  let app: NestExpressApplication;

  beforeEach(async () => (app = await createTestApp()));
  afterEach(() => app.close());

  const server = () => request(app.getHttpServer());
  const metrics = async (): Promise<string> => (await server().get('/metrics').expect(200)).text;
  const requestCount = (text: string, method: string, route: string, status: number): number => {
    const labels = `method="${method}",route="${route}",status="${status}"`;
    const line = text
      .split('\n')
      .find((candidate) => candidate.startsWith(`config_guardian_http_request_duration_seconds_count{${labels}}`));
    return Number(line?.split(' ').at(-1) ?? 0);
  };

  it('returns process, log and persister metrics in the Prometheus text format', async () => {
    const { text, headers } = await server().get('/metrics').expect(200);
    expect(headers['content-type']).toMatch(/^text\/plain; version=0\.0\.4/);
    expect(text).toMatch(/^process_cpu_seconds_total /m);
    for (const [name, value] of [
      ['raft_term', 3],
      ['raft_is_leader', 1],
      ['raft_role{role="leader"}', 1],
      ['raft_role{role="candidate"}', 0],
      ['raft_commit_index', 12],
      ['raft_applied_index', 11],
      ['raft_flushed_index', 10],
      ['raft_pending_proposals', 4],
      ['persister_pending_entries', 2],
      ['persister_pending_bytes', 900],
      ['persister_connected', 1],
      ['state_budget_bytes', 4_096],
      ['state_members_apart', 1],
      ['certificate_expiry_seconds{use="api"}', 5],
      ['certificate_refused{use="api"}', 0],
      ['circuit_state{to="redis",use="limits"}', 2],
      ['outside_calls_total{to="redis",use="limits",outcome="timed-out"}', 6],
      ['mirror_lag_seconds', 1.5],
      ['mirror_changes_total', 8],
      ['watchers{kind="poll"}', 2],
      ['webhooks_failing', 2],
      ['program_tokens{state="expiring"}', 1],
      ['webhook_attempts_total{outcome="refused"}', 4],
      ['read_workers', 2],
      ['read_worker_answers_total', 7],
      ['read_worker_restarts_total', 1],
      ['peer_refused_connections_total{reason="secret"}', 2],
    ])
      expect(text).toContain(`\nconfig_guardian_${name} ${value}\n`);
  });

  it('includes requests served by read workers', async () => {
    const labels = { method: 'GET', route: '/v1/read/:apiKey/:key', status: '200' };
    reportCounts([
      { ...labels, count: 40, seconds: 0.02 },
      { ...labels, count: 2, seconds: 1.6 },
    ]);
    const text = await metrics();
    const bucketCount = (bound: string): number =>
      Number(
        text
          .split('\n')
          .find((line) => line.includes(`_bucket{le="${bound}",method="GET"`))
          ?.split(' ')
          .at(-1),
      );
    expect(bucketCount('1') - bucketCount('0.5')).toBe(2);
    await server().get(`/v1/read/${apiKey}/app`).expect(200);
    expect(requestCount(await metrics(), 'GET', '/v1/read/:apiKey/:key', 200)).toBe(43);
  });

  it('labels requests by route pattern, never by path or API key', async () => {
    for (let time = 0; time < 3; time++) await server().get(`/v1/read/${apiKey}/app-${time}`).expect(200);
    await server().get('/v1/read/teapot').expect(418);
    await server().get(`/nowhere/${apiKey}`).expect(404);
    const text = await metrics();
    expect(requestCount(text, 'GET', '/v1/read/:apiKey/:key', 200)).toBe(3);
    expect(requestCount(text, 'GET', '/v1/read/teapot', 418)).toBe(1);
    expect(requestCount(text, 'GET', 'none', 404)).toBe(1);
    expect(text).not.toContain(apiKey);
    expect(text).not.toContain('app-1');
  });

  it('counts requests that middleware rejected before routing', async () => {
    await server().post('/v1/read').set('x-refuse', '1').expect(413);
    const text = await metrics();
    expect(requestCount(text, 'POST', 'none', 413)).toBe(1);
    expect(text).toContain('\nconfig_guardian_http_problems_total{code="payload-too-large"} 1\n');
  });

  it('keeps the metrics of two applications in one process separate', async () => {
    const other = await createTestApp();
    await server().get('/v1/read/teapot');
    const { text } = await request(other.getHttpServer()).get('/metrics').expect(200);
    await other.close();
    expect(requestCount(text, 'GET', '/v1/read/teapot', 418)).toBe(0);
  });

  it('counts commands by type and outcome, and a duplicate only once', async () => {
    const machine = aMachineWithUsers();
    const commands = app.get(CommandMetrics);
    const user = { userId: 'new', email: 'new@example.com', name: null, passwordHash: '-', isAdmin: false };
    commands.count(machine.append(createUser, user, { ...asRoot, id: 'once' }));
    commands.count(machine.append(createUser, user, { ...asRoot, id: 'once' }));
    commands.count(machine.append(createUser, { ...user, userId: 'second' }, asRoot));
    commands.count(machine.machine.apply({ index: machine.index + 1, term: 1, at: Date.UTC(2027, 0, 1), data: null }));
    const lines = (await metrics()).split('\n').filter((line) => line.startsWith('config_guardian_commands_total{'));
    expect(lines).toEqual([
      'config_guardian_commands_total{type="user.create",outcome="applied"} 1',
      'config_guardian_commands_total{type="user.create",outcome="email-taken"} 1',
    ]);
  });
});

describe('request labels', () => {
  it('have bounded cardinality, whatever a client sends', () => {
    expect(methodLabel({ method: 'PATCH' })).toBe('PATCH');
    expect(methodLabel({ method: 'PROPFIND' })).toBe('other');
    expect(routeLabel({ url: '/secret' })).toBe('none');
    expect(routeLabel({ route: { path: /regular/ } })).toBe('none');
    expect(statusLabel({ statusCode: 200, writableFinished: true })).toBe('200');
    expect(statusLabel({ statusCode: 200, writableFinished: false })).toBe('499');
  });
});
