import type { PinoLogger } from 'nestjs-pino';
import { FailureLimits } from '../../../apps/server/src/access/limits/failure-limit';
import { ApiKeys } from '../../../apps/server/src/access/projects/api-keys';
import { ApiKeyLog } from '../../../apps/server/src/delivery/read/api-key-log';
import { ApiKeyUsage } from '../../../apps/server/src/delivery/read/api-key-usage';
import type { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';

export type LogLine = Readonly<Record<string, unknown>>;

/** A logger that collects its lines. */
export function aLogger(): { readonly logger: PinoLogger; readonly lines: LogLine[] } {
  const lines: LogLine[] = [];
  const at = (level: string) => (fields: object, msg: string) => lines.push({ level, ...fields, msg });
  return { logger: { info: at('info'), warn: at('warn') } as unknown as PinoLogger, lines };
}

/** The usage of a node that has just started. It starts a timer, so use fake timers. */
export const aKeyUsage = (consensus: ConsensusService, logger: PinoLogger): ApiKeyUsage =>
  new ApiKeyUsage(new ApiKeys(consensus, new FailureLimits()), new ApiKeyLog(logger));
