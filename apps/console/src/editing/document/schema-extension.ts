import {
  type Completion,
  type CompletionContext,
  type CompletionResult,
  insertCompletionText,
} from '@codemirror/autocomplete';
import { jsonLanguage } from '@codemirror/lang-json';
import type { Extension } from '@codemirror/state';
import { hoverTooltip } from '@codemirror/view';
import { compileBundle } from '../schema/subschema';
import { completionsAt, type SchemaCompletion, tooltipAt } from '../schema/schema-completions';
import type { SchemaBundle } from '../schema/schema-bundle';

const maxAutoCompletions = 100;

/** Editor extension with schema-based completions and hover tooltips. */
export function schemaExtension(bundle: SchemaBundle): Extension {
  const rootSubschema = compileBundle(bundle);
  function complete({ state, pos, explicit }: CompletionContext): CompletionResult | null {
    const completions = completionsAt(rootSubschema, state.doc.toString(), pos);
    if (!completions || (!explicit && completions.options.length > maxAutoCompletions)) return null;
    return {
      from: completions.from,
      to: completions.to,
      options: completions.options.map(toCompletion),
      filter: false,
    };
  }
  const tooltip = hoverTooltip(({ state }, pos) => {
    const text = tooltipAt(rootSubschema, state.doc.toString(), pos);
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
  return [jsonLanguage.data.of({ autocomplete: complete }), tooltip];
}

const toCompletion = ({ label, text, selection: [from, to], info }: SchemaCompletion): Completion => ({
  label,
  ...(info && { info }),
  apply: (view, _completion, start, end) =>
    view.dispatch({
      ...insertCompletionText(view.state, text, start, end),
      selection: { anchor: start + from, head: start + to },
    }),
});
