import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DockerfileParser, type Instruction } from 'dockerfile-ast';
import { ModifiableInstruction } from 'dockerfile-ast/lib/modifiableInstruction';

export const root = join(__dirname, '..', '..');

export interface Step {
  readonly keyword: string;
  /** The raw arguments, with continuation lines joined. */
  readonly text: string;
  /** The arguments without flags. */
  readonly words: readonly string[];
  readonly flags: Readonly<Record<string, string>>;
}
export interface Stage {
  readonly name: string;
  readonly image: string;
  readonly steps: readonly Step[];
}

/** The stages of the Dockerfile, each with its steps in order. */
export function readStages(): readonly Stage[] {
  const parsedStages: { name: string; image: string; steps: Step[] }[] = [];
  for (const instruction of DockerfileParser.parse(readFileSync(join(root, 'Dockerfile'), 'utf8')).getInstructions()) {
    const keyword = instruction.getKeyword();
    const step = parseArguments(instruction);
    if (keyword === 'FROM')
      parsedStages.push({ name: step.words[2] ?? 'final', image: step.words[0] ?? '', steps: [] });
    else parsedStages.at(-1)?.steps.push({ keyword, ...step });
  }
  return parsedStages;
}

function parseArguments(instruction: Instruction): Omit<Step, 'keyword'> {
  const text = (instruction.getRawArgumentsContent() ?? '').replaceAll(/\\\n\s*/g, '');
  const flags = instruction instanceof ModifiableInstruction ? instruction.getFlags() : [];
  return {
    text,
    words: text.split(/\s+/).filter((word) => word !== ''),
    flags: Object.fromEntries(flags.map((flag) => [flag.getName(), flag.getValue() ?? ''])),
  };
}

/** The stage's only step with this keyword. Throws unless there is exactly one. */
export function onlyStep(stage: Stage, keyword: string): Step {
  const [step, ...others] = stage.steps.filter((each) => each.keyword === keyword);
  if (!step || others.length > 0) throw new Error(`Expected exactly one ${keyword} in stage ${stage.name}`);
  return step;
}

/** Parses the exec-form (JSON) command of a CMD or HEALTHCHECK. */
export function parseCommand({ text }: Step): readonly string[] {
  return JSON.parse(text.slice(text.indexOf('['))) as readonly string[];
}

export function environmentOf(stage: Stage): Readonly<Record<string, string>> {
  const pairs = stage.steps.filter(({ keyword }) => keyword === 'ENV').flatMap(({ words }) => words);
  return Object.fromEntries(pairs.map((pair) => pair.split('=', 2) as [string, string]));
}
