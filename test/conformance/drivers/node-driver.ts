import { createInterface } from 'node:readline';
import { ConfigError, type ConnectOptions, type LiveConfigs } from '../../../libs/client/src';
import { connectWithRuntime } from '../../../libs/client/src/connect';
import { SimulatedClock } from '../../../libs/client/test/simulated-clock';
import type { Command, DriverResponse, ListenerCall, Options, Variables } from '../protocol';

const clock = new SimulatedClock();
let client: LiveConfigs | undefined;
let variables: Variables = {};
let warnings: string[] = [];
let calls: ListenerCall[] = [];

function requireClient(): LiveConfigs {
  if (!client) throw new Error('No client is connected.');
  return client;
}

async function connect(options: Options, env: Variables): Promise<void> {
  client = undefined;
  warnings = [];
  calls = [];
  for (const name of Object.keys(variables)) delete process.env[name];
  variables = env;
  Object.assign(process.env, env);
  const allOptions = { ...options, warn: (message: string) => void warnings.push(message) };
  client = await connectWithRuntime(allOptions as ConnectOptions, { clock, random: () => 0 });
}

/** The Node SDK has no bindings, so this does what a service that parses a config would do. */
function bind(key: string): void {
  const configs = requireClient();
  const parsePublished = (): void => {
    if (configs.keys().includes(key) && configs.publishedText(key) === '"invalid"') configs.reportInvalid(key);
  };
  configs.validate(key, (value) => value !== 'invalid');
  configs.on(parsePublished, { passive: true });
  parsePublished();
}

function listen(key: string, alsoRead: string | undefined): void {
  requireClient().on(key, ({ before = null, after = null }) => {
    calls.push({
      key,
      before: JSON.stringify(before),
      after: JSON.stringify(after),
      alsoRead: alsoRead && requireClient().text(alsoRead),
    });
    if (after === 'harmful') throw new Error('The listener cannot use this value.');
  });
}

function execute(request: Command): unknown {
  switch (request.command) {
    case 'connect':
      return connect(request.options, request.env);
    case 'close':
      return client?.close();
    case 'advance':
      return clock.advance(request.ms);
    case 'get':
    case 'bound':
      return requireClient().text(request.key);
    case 'flag':
      return requireClient().isEnabled(request.key, request.user);
    case 'status':
      return { unavailable: [], ...requireClient().status };
    case 'bind':
      return bind(request.key);
    case 'listen':
      return listen(request.key, request.alsoRead);
    case 'calls':
      return calls;
    case 'record':
      for (let n = 0; n < request.count; n++) requireClient().record(request.name, request.ok);
      return undefined;
    case 'warnings':
      return warnings;
  }
}

async function respondTo(line: string): Promise<DriverResponse> {
  const request = JSON.parse(line) as Command & { readonly id: number };
  try {
    return { id: request.id, result: await execute(request) };
  } catch (error) {
    return { id: request.id, error: error instanceof ConfigError ? error.code : 'failed', message: String(error) };
  }
}

createInterface({ input: process.stdin })
  .on('line', (line) => void respondTo(line).then((response) => process.stdout.write(`${JSON.stringify(response)}\n`)))
  .on('close', () => process.exit(0));
