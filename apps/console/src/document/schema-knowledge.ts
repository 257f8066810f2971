import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { insertCompletionText } from '@codemirror/autocomplete';
import { jsonLanguage } from '@codemirror/lang-json';
import type { Extension } from '@codemirror/state';
import { hoverTooltip } from '@codemirror/view';
import { rulesOf } from '../form/field-rules';
import type { Proposal } from '../form/schema-proposals';
import { explanationAt, proposalsAt } from '../form/schema-proposals';
import type { SchemaBundle } from './schema-bundle';

const most = 100;

/** Editor extension with schema-based completions and hover tooltips. */
export function schemaKnowledge(bundle: SchemaBundle): Extension {
  const rules = rulesOf(bundle);
  function complete({ state, pos, explicit }: CompletionContext): CompletionResult | null {
    const found = proposalsAt(rules, state.doc.toString(), pos);
    if (!found || (!explicit && found.options.length > most)) return null;
    return { from: found.from, to: found.to, options: found.options.map(toCompletion), filter: false };
  }
  const explain = hoverTooltip(({ state }, pos) => {
    const text = explanationAt(rules, state.doc.toString(), pos);
    if (text === undefined) return null;
    return {
      pos,
      create: () => {
        // The text is user-provided, so it must not be parsed as HTML.
        const dom = window.document.createElement('div');
        dom.textContent = text;
        return { dom };
      },
    };
  });
  return [jsonLanguage.data.of({ autocomplete: complete }), explain];
}

const toCompletion = ({ label, text, chosen: [from, to], about }: Proposal): Completion => ({
  label,
  ...(about && { info: about }),
  apply: (view, _completion, start, end) =>
    view.dispatch({
      ...insertCompletionText(view.state, text, start, end),
      selection: { anchor: start + from, head: start + to },
    }),
});
