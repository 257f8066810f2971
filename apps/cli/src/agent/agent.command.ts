import type { Command } from 'commander';
import { Option } from 'commander';
import { aCommand } from '../command-line/a-command';
import { stop } from '../command-line/stopped';
import type { AgentOption } from './settings/agent-options';
import { agentOptions, fileOption } from './settings/agent-options';
import type { Flags } from './settings/given-options';

const describeStrange = (word: string): string =>
  `What is "${word}"? A command to start stands behind --, as in: cg agent --safe-env --restart -- ${word} ...`;

const examples = `
Examples, with CG_URL, CG_AGENT_API_KEY_FILE and CG_AGENT_APP set:
  cg agent --safe-env --restart -- npm start
  cg agent --safe-env --write checkout=/etc/shop/checkout.json --signal HUP:shop
  cg agent --safe-env --once --write-dir /configs`;

export function agentCommand(): Command {
  const command = aCommand('agent', 'keep files and a service current, whatever it is written in')
    .usage('[options] [-- COMMAND [ARGUMENT...]]')
    .argument('[words...]', 'behind --, the service to start once there are values')
    .addHelpText('after', '\nEach option can also be a variable, such as CG_AGENT_WRITE, or a line of --config.')
    .addHelpText('after', examples)
    .action(async (words: readonly string[], flags: Flags) => {
      const given = process.argv.slice(2);
      const behind = given.includes('--') ? given.slice(given.indexOf('--') + 1) : [];
      const [strange] = words.slice(0, words.length - behind.length);
      if (strange !== undefined) stop('failed', describeStrange(strange));
      const { checkedAddress, parseSettings } = await import('./settings/parse-settings.later.js');
      if (flags['check'] === true) {
        const { checkAgent } = await import('./port/check-agent.later.js');
        process.stdout.write(`${await checkAgent(await checkedAddress(flags, process.env))}\n`);
        return;
      }
      const settings = await parseSettings(flags, process.env, behind.length > 0 ? behind : undefined);
      const runAgent = settings.once
        ? (await import('./write-once.later.js')).writeOnce
        : (await import('./agent.later.js')).runAgent;
      // Connections that are still being made keep nobody waiting.
      process.exit(await runAgent(settings));
    });
  // Options of a command to start, such as those of `sh -c`, would be taken for options of the agent.
  command.configureOutput({
    outputError: (text, write) => {
      const [word] = command.args;
      write(word === undefined || word.startsWith('-') ? text : `${describeStrange(word)}\n`);
    },
  });
  for (const { flag, help, variable, isList } of [fileOption, ...Object.values<AgentOption>(agentOptions)]) {
    const option = new Option(flag, `${help} (${variable})`);
    if (isList) option.argParser((text: string, before: readonly string[] = []) => [...before, text]);
    command.addOption(option);
  }
  return command.option('--check', 'ask the agent that listens at --listen whether it has values, and end');
}
