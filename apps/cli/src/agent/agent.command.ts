import { type Command, Option } from 'commander';
import { defineCommand } from '../terminal/define-command';
import { abortCommand } from '../terminal/command-error';
import { exitLike } from '../processes/run-to-exit';
import { runAgent } from './agent';
import { checkAgent } from './http/check-agent';
import { runJob } from './run-job';
import { type AgentOption, agentOptions, fileOption } from './settings/agent-options';
import type { Flags } from './settings/merge-options';
import { parseSettings, resolveCheckAddress } from './settings/parse-settings';
import { writeOnce } from './write-once';

const describeUnexpectedArgument = (word: string): string =>
  `Unexpected argument "${word}". Put the command to run after --, for example: cg agent [options] -- ${word} ...`;

export function agentCommand(): Command {
  const command = defineCommand('agent', 'Run a sidecar that keeps config files and a service up to date', [
    '# Run a service with its configs as environment variables, and restart a quarter of its instances at a time',
    'cg agent --cache-dir cache --keys shop --restart -- npm start',
    '# Use the file that cg init wrote, which also counts the requests of a Node or Python service',
    'cg agent --config shop.production.yaml --health http://127.0.0.1:8000/health -- gunicorn shop.wsgi',
    '# Run a job once with the same variables',
    'cg agent --config shop.production.yaml --once -- python manage.py send_invoices',
    '# Keep a file up to date, and signal a process after each change',
    'cg agent --cache-dir cache --write checkout=/etc/shop/checkout.json --signal HUP:shop',
    '# Halt rollouts that make the requests of a service fail or slow down',
    'cg agent --cache-dir cache --keys shop --restart --health http://127.0.0.1:3000/health --metrics http://127.0.0.1:3000/metrics -- ./shop',
    '# Write all configs once, as in an init container',
    'cg agent --once --write-dir /configs --cache-dir /cache',
    '# Serve configs and feature flags over HTTP',
    'cg agent --cache-dir cache --listen 127.0.0.1:8016',
    '# Serve configs to Consul KV clients, and pass everything else to Consul',
    'cg agent --cache-dir cache --consul 127.0.0.1:8500 --consul-upstream http://127.0.0.1:8501',
  ])
    .usage('[options] [-- COMMAND [ARGUMENT...]]')
    .argument('[words...]', 'Command to start once the configs are loaded (after --)')
    .addHelpText(
      'after',
      '\nEvery option can also be set with an environment variable, such as CG_AGENT_WRITE, or in the --config ' +
        'file.\nThe examples assume that CG_URL, CG_AGENT_API_KEY_FILE and CG_AGENT_APP are set.',
    )
    .action(async (words: readonly string[], flags: Flags, self: Command) => {
      if (self.optsWithGlobals()['project'] !== undefined)
        abortCommand(
          'failed',
          "The API key selects the project of cg agent. Remove --project, and use that project's key or --config file.",
        );
      const argv = process.argv.slice(2);
      const serviceCommand = argv.includes('--') ? argv.slice(argv.indexOf('--') + 1) : [];
      const [unexpected] = words.slice(0, words.length - serviceCommand.length);
      if (unexpected !== undefined) abortCommand('failed', describeUnexpectedArgument(unexpected));
      if (flags['check'] === true) {
        process.stdout.write(`${await checkAgent(resolveCheckAddress(flags, process.env))}\n`);
        return;
      }
      const settings = parseSettings(flags, process.env, serviceCommand.length > 0 ? serviceCommand : undefined);
      if (settings.once && settings.service) exitLike(await runJob(settings));
      else process.exitCode = await (settings.once ? writeOnce(settings) : runAgent(settings));
      // Exit explicitly, so that pending connection attempts do not keep the process alive.
      process.exit();
    });
  // Without `--`, the service's options (such as `sh -c`) are reported as unknown agent options. Explain the real
  // problem.
  command.configureOutput({
    outputError: (text, write) => {
      const [word] = command.args;
      write(word === undefined || word.startsWith('-') ? text : `${describeUnexpectedArgument(word)}\n`);
    },
  });
  for (const { flag, help, variable, isList } of [fileOption, ...Object.values<AgentOption>(agentOptions)]) {
    const option = new Option(flag, `${help} (${variable})`);
    if (isList) option.argParser((text: string, previous: readonly string[] = []) => [...previous, text]);
    command.addOption(option);
  }
  return command.option('--check', 'Check the health of the agent at --listen and exit');
}
