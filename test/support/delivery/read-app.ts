import { Test } from '@nestjs/testing';
import type { NestExpressApplication } from '@nestjs/platform-express';
import { PinoLogger } from 'nestjs-pino';
import { SETTINGS } from '../../../apps/server/src/common/settings/settings';
import { contextMiddleware } from '../../../apps/server/src/common/http/middleware/context.middleware';
import { ProblemDetailsFilter } from '../../../apps/server/src/common/http/problem-details.filter';
import { StrictValidationPipe } from '../../../apps/server/src/common/http/validation/strict-validation.pipe';
import { Readiness } from '../../../apps/server/src/common/readiness';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { DomainEvents } from '../../../apps/server/src/storage/consensus/domain-events';
import { FailureLimits } from '../../../apps/server/src/access/limits/failure-limit';
import { RequestLimits } from '../../../apps/server/src/access/limits/request-limits';
import { ApiKeyAuthentication, ApiKeyStrategy } from '../../../apps/server/src/access/projects/api-key-authentication';
import { ApiKeys } from '../../../apps/server/src/access/projects/api-keys';
import { ResponseCache } from '../../../apps/server/src/delivery/read/response-cache';
import { ProjectRevisions } from '../../../apps/server/src/delivery/read/project-revisions';
import { ApiKeyLog } from '../../../apps/server/src/delivery/read/api-key-log';
import { ApiKeyUsage } from '../../../apps/server/src/delivery/read/api-key-usage';
import { ReadAdmission } from '../../../apps/server/src/delivery/read/read-admission';
import { ReadLimit } from '../../../apps/server/src/delivery/read/read-limit';
import { ReadEndpoint } from '../../../apps/server/src/delivery/read/read-endpoint';
import { ReadController } from '../../../apps/server/src/delivery/read/read.controller';
import { ReadService } from '../../../apps/server/src/delivery/read/read.service';
import { ServedConfigs } from '../../../apps/server/src/delivery/read/served-configs';
import { LongPolls } from '../../../apps/server/src/delivery/read/watch/long-polls';
import { Watchers } from '../../../apps/server/src/delivery/read/watch/watchers';
import { SecretValues } from '../../../apps/server/src/content/secret-values/secret-values';
import { aConsensus } from '../storage/consensus';
import { secretsOf } from '../content/secret-services';
import type { MachineWithLog } from '../storage/state-machine';

export interface ReadApp {
  readonly app: NestExpressApplication;
  readonly consensus: ConsensusService;
  readonly events: DomainEvents;
}

/** Starts an application that serves only the read API from this state machine. */
export async function aReadApp(machine: MachineWithLog): Promise<ReadApp> {
  const { consensus, events } = aConsensus(machine);
  const module = await Test.createTestingModule({
    controllers: [ReadController],
    providers: [
      { provide: ConsensusService, useValue: consensus },
      { provide: DomainEvents, useValue: events },
      { provide: RequestLimits, useValue: new RequestLimits() },
      { provide: FailureLimits, useValue: new FailureLimits() },
      { provide: SETTINGS, useValue: { rateLimitRead: null } },
      { provide: Readiness, useValue: { reason: null } },
      { provide: PinoLogger, useValue: { info: () => undefined, error: () => undefined } },
      { provide: SecretValues, useValue: secretsOf(consensus, events).values },
      ApiKeyLog,
      ApiKeyUsage,
      ReadAdmission,
      ReadLimit,
      ReadEndpoint,
      ReadService,
      ServedConfigs,
      ResponseCache,
      ProjectRevisions,
      ApiKeyAuthentication,
      ApiKeyStrategy,
      ApiKeys,
      Watchers,
      LongPolls,
    ],
  }).compile();
  const app = module.createNestApplication<NestExpressApplication>({ bodyParser: false });
  app.set('etag', false);
  app.use(contextMiddleware(5_000));
  app.useGlobalPipes(new StrictValidationPipe());
  app.useGlobalFilters(new ProblemDetailsFilter({ error: () => undefined } as unknown as PinoLogger));
  await app.listen(0, '127.0.0.1');
  return { app, consensus, events };
}
