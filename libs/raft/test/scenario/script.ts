import { runCommand } from './commands';
import { ScenarioWorld } from './world';

interface Step {
  /** Comments and blank lines, which are preserved. */
  readonly prose: readonly string[];
  readonly commands: readonly string[];
}

/**
 * Runs a script and returns it with its transcript. A step consists of comments, one command per line, `----`, the
 * output, and a blank line. Existing output is ignored, so the same function both checks and regenerates a scenario.
 */
export function transcribe(script: string): string {
  const world = new ScenarioWorld();
  return parse(script)
    .map((step) => [...step.prose, ...step.commands, '----', ...run(world, step), ''].join('\n'))
    .join('\n');
}

function run(world: ScenarioWorld, step: Step): string[] {
  const output: string[] = [];
  world.print = (line) => output.push(line);
  for (const command of step.commands) runCommand(world, command);
  return output.length > 0 ? output : ['ok'];
}

function parse(script: string): Step[] {
  const steps: Step[] = [];
  let prose: string[] = [];
  let commands: string[] = [];
  let inOutput = false;
  for (const line of [...script.split('\n'), '']) {
    if (line === '----') {
      steps.push({ prose, commands });
      [prose, commands, inOutput] = [[], [], true];
    } else if (inOutput) {
      inOutput = line !== '';
    } else if (line.startsWith('#') || (line === '' && commands.length === 0)) {
      prose.push(line);
    } else if (line !== '') {
      commands.push(line);
    }
  }
  if (commands.length > 0) throw new Error(`no ---- after: ${commands.join(' / ')}`);
  return steps.map((step) => ({ ...step, prose: dropLeadingBlankLines(step.prose) }));
}

function dropLeadingBlankLines(lines: readonly string[]): readonly string[] {
  const first = lines.findIndex((line) => line !== '');
  return first < 0 ? [] : lines.slice(first);
}
