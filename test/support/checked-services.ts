import { ChangeValidator } from '../../apps/server/src/configs/change-validator';
import { ConfigsService } from '../../apps/server/src/configs/configs.service';
import type { ConfigHistory } from '../../apps/server/src/configs/config-history';
import { SchemaChangesService } from '../../apps/server/src/configs/schema-changes.service';
import { SchemaImpact } from '../../apps/server/src/configs/schema-impact';
import { parseSettings } from '../../apps/server/src/common/settings/settings';
import type { JsonValue } from '@config-guardian/values';
import type { History } from '../../apps/server/src/consensus/history';
import { SchemaHolds } from '../../apps/server/src/schemas/schema-holds';
import { SchemaChecks } from '../../apps/server/src/schemas/schema-checks';
import { SchemasService } from '../../apps/server/src/schemas/schemas.service';
import { SchemaValidator } from '../../apps/server/src/schemas/validation/schema-validator';
import { aConfigMachine, aContext, consensusOf } from './config-machine';
import { secretsOf } from './machine-secrets';
import type { MachineWithLog } from './state-machine';

/**
 * Shared by all services here. `closeValidator` stops its threads after a test file, and the next file gets a new one.
 */
export let validator = new SchemaValidator();

export async function closeValidator(): Promise<void> {
  const closed = validator;
  validator = new SchemaValidator();
  await closed.close();
}
const environment = parseSettings({ MAX_CONTENT_BYTES: '1KiB' });

/** Builds the services on one state machine. `beforeApply` runs between validating a proposal and applying it. */
export function services(
  machine: MachineWithLog,
  beforeApply: (round: number) => Promise<unknown> | undefined = () => undefined,
) {
  let round = 0;
  const heldSchemas = new SchemaHolds(consensusOf(machine), machine.events);
  const build = (consensus: ReturnType<typeof consensusOf>) => {
    const checks = new SchemaChecks(consensus, validator, heldSchemas, environment);
    const history = {} as ConfigHistory;
    const secrets = secretsOf(consensus, machine.events);
    const impact = new SchemaImpact(consensus, checks, validator, secrets.values);
    return {
      schemas: new SchemasService(consensus, {} as History, checks, environment),
      changes: new SchemaChangesService(consensus, checks, impact, heldSchemas),
      configs: new ConfigsService(consensus, new ChangeValidator(consensus, checks, history, secrets.checked), history),
    };
  };
  const quiet = consensusOf(machine);
  const intercepted: ReturnType<typeof consensusOf> = Object.create(quiet, {
    execute: {
      value: async (...proposal: Parameters<typeof quiet.execute>) => {
        await beforeApply(++round);
        return quiet.execute(...proposal);
      },
    },
  }) as typeof quiet;
  return { ...build(intercepted), consensus: intercepted, quiet: build(quiet), rounds: () => round };
}

export const maximum = (limit: number): JsonValue => ({ type: 'integer', maximum: limit });
export const named = (name: string, content: JsonValue) => ({ name, content });
export const codeOf = (promise: Promise<unknown>) =>
  promise.then(
    () => 'done',
    (error: { code?: string }) => error.code ?? error,
  );

export async function aMachineWithSchema(content: JsonValue = maximum(10)) {
  const machine = aConfigMachine();
  const { id } = await services(machine).schemas.create(named('s', content), aContext());
  return { machine, schemaId: id };
}

export const put = (machine: MachineWithLog, schemaId: string, content: JsonValue) =>
  services(machine).changes.update(schemaId, { content }, {}, aContext('root', { ifMatch: '*' }));
