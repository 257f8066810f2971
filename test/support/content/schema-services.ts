import type { JsonValue } from '@config-guardian/values';
import { parseSettings } from '../../../apps/server/src/common/settings/settings';
import { ChangeValidator } from '../../../apps/server/src/content/configs/change-validator';
import type { ConfigHistory } from '../../../apps/server/src/content/configs/history/config-history';
import type { ConfigVersions } from '../../../apps/server/src/content/configs/history/config-versions';
import { ConfigsService } from '../../../apps/server/src/content/configs/configs.service';
import { SchemaChangesService } from '../../../apps/server/src/content/configs/schema-changes/schema-changes.service';
import { SchemaImpact } from '../../../apps/server/src/content/configs/schema-changes/schema-impact';
import type { History } from '../../../apps/server/src/storage/consensus/history';
import { SchemaChecks } from '../../../apps/server/src/content/schemas/schema-checks';
import { SchemaHolds } from '../../../apps/server/src/content/schemas/schema-holds';
import { SchemasService } from '../../../apps/server/src/content/schemas/schemas.service';
import { SchemaValidator } from '../../../apps/server/src/content/schemas/validation/schema-validator';
import { aConfigMachine, aContext, consensusOf } from './config-machine';
import { secretsOf } from './secret-services';
import type { MachineWithLog } from '../storage/state-machine';
import { WriteWarnings } from '../../../apps/server/src/content/write-gate/write-warnings';
import type { PinoLogger } from 'nestjs-pino';

/**
 * The validator that all services built here share. `closeValidator` stops its threads after a test file, and creates
 * a new one for the next file.
 */
export let validator = new SchemaValidator({ wallLimitMs: 120_000 });

export async function closeValidator(): Promise<void> {
  const closed = validator;
  validator = new SchemaValidator({ wallLimitMs: 120_000 });
  await closed.close();
}
const settings = parseSettings({ MAX_CONTENT_BYTES: '1KiB' });

/**
 * Builds the schema and config services on one state machine. `beforeApply` runs between validating a proposal and
 * applying it. The services under `direct` skip that hook.
 */
export function createServices(
  machine: MachineWithLog,
  beforeApply: (round: number) => Promise<unknown> | undefined = () => undefined,
) {
  let round = 0;
  const schemaLocks = new SchemaHolds(consensusOf(machine), machine.events);
  const build = (consensus: ReturnType<typeof consensusOf>) => {
    const checks = new SchemaChecks(consensus, validator, schemaLocks, settings);
    const history = {} as ConfigHistory;
    const secrets = secretsOf(consensus, machine.events);
    const impact = new SchemaImpact(consensus, checks, validator, secrets.values, {} as ConfigVersions);
    return {
      schemas: new SchemasService(consensus, {} as History, checks, settings),
      changes: new SchemaChangesService(consensus, checks, impact, schemaLocks, {} as History),
      configs: new ConfigsService(
        consensus,
        new ChangeValidator(consensus, checks, history, secrets.validation),
        history,
        new WriteWarnings({} as PinoLogger),
      ),
    };
  };
  const directConsensus = consensusOf(machine);
  const intercepted: ReturnType<typeof consensusOf> = Object.create(directConsensus, {
    execute: {
      value: async (...proposal: Parameters<typeof directConsensus.execute>) => {
        await beforeApply(++round);
        return directConsensus.execute(...proposal);
      },
    },
  }) as typeof directConsensus;
  return { ...build(intercepted), consensus: intercepted, direct: build(directConsensus), rounds: () => round };
}

export const integerSchemaUpTo = (limit: number): JsonValue => ({ type: 'integer', maximum: limit });
export const namedSchema = (name: string, content: JsonValue) => ({ name, content });
/** Resolves with the problem code if the promise rejects, and with `done` otherwise. */
export const codeOf = (promise: Promise<unknown>) =>
  promise.then(
    () => 'done',
    (error: { code?: string }) => error.code ?? error,
  );

export async function aMachineWithSchema(content: JsonValue = integerSchemaUpTo(10)) {
  const machine = aConfigMachine();
  const { id } = await createServices(machine).schemas.create(namedSchema('s', content), aContext());
  return { machine, schemaId: id };
}

export const updateSchemaContent = (machine: MachineWithLog, schemaId: string, content: JsonValue) =>
  createServices(machine).changes.update(schemaId, { content }, {}, aContext('root', { ifMatch: '*' }));
