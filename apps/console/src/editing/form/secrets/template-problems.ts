import type { Diagnostic } from '@codemirror/lint';
import { parseTemplate, templateFilters } from '@config-guardian/values';

export interface TemplateProblem extends Diagnostic {
  readonly line: number;
  /** The name of the secret that does not exist. */
  readonly missingSecret?: string;
}

const malformedMessage = `Write {{secret NAME}} or {{secret NAME | FILTER}}, with the filter ${templateFilters.join(', ')}. For the literal text, write {{"{{secret"}}.`;

/** Locates the malformed placeholders of a template, and the secrets that are not among `secretNames`, if known. */
export function findTemplateProblems(text: string, secretNames: readonly string[] | undefined): TemplateProblem[] {
  const problems: TemplateProblem[] = [];
  let [from, line] = [0, 1];
  for (const part of parseTemplate(text)) {
    const location = { from, to: from + part.source.length, line, severity: 'error' } as const;
    if (part.kind === 'malformed')
      problems.push({ ...location, message: `Malformed placeholder. ${malformedMessage}` });
    if (part.kind === 'secret' && secretNames?.includes(part.name) === false)
      problems.push({ ...location, message: `The secret ${part.name} does not exist here.`, missingSecret: part.name });
    from = location.to;
    line += part.source.split('\n').length - 1;
  }
  return problems;
}
