import type { EditorView } from '@codemirror/view';
import { pointerOf, parseTemplate, templateFilters } from '@config-guardian/values';
import { lazy, Suspense, useEffect, useMemo, useRef, useState } from 'react';
import type { Diagnostic } from '@codemirror/lint';
import { describeEncoding, toEditorText } from '../../document/exact-text';
import { TextEditor } from '../../document/text-editor';
import type { TextValue } from '../../../json/text-values';
import { useProjectSecrets } from '../../secret-inputs/secrets-context';
import { FieldFrame, titleOf } from './field-frame';
import type { FieldProps, TextProps } from './field-props';
import { useForm } from '../form-context';
import { InsertPlaceholder, TemplateSwitch } from '../secrets/template-controls';
import { download } from '../../../ui/download';

const PutSecret = lazy(async () => ({ default: (await import('../../secret-inputs/put-secret')).PutSecret }));

const maxListedProblems = 5;

interface CodeFieldProps extends FieldProps, TextProps {
  readonly value: TextValue;
  /** Whether this replaces an input that had the focus. */
  readonly takesFocus: boolean;
}

/** A text config or a template, in a code editor. */
export function CodeField({ value, takesFocus, ...props }: CodeFieldProps) {
  const { path, label, subschema, onTextChange } = props;
  const { text, isTemplate } = value;
  const { history, isReadOnly, justAdded, configKey = '' } = useForm();
  const projectSecrets = useProjectSecrets();
  const viewRef = useRef<EditorView>(undefined);
  const [secretToCreate, setSecretToCreate] = useState<string>();
  const isWholeConfig = path.length === 0;
  const problems = useMemo(() => {
    const secretNames =
      projectSecrets?.owner === undefined ? projectSecrets?.secrets.map(({ name }) => name) : undefined;
    return isTemplate ? findTemplateProblems(toEditorText(text), secretNames) : [];
  }, [text, isTemplate, projectSecrets]);
  useEffect(() => {
    const isJustAdded = justAdded.pointer === pointerOf(path);
    if (isJustAdded) justAdded.pointer = undefined;
    const view = viewRef.current;
    if (!view || (!isJustAdded && !takesFocus)) return;
    view.dispatch({ selection: { anchor: view.state.doc.length } });
    view.focus();
    // oxlint-disable-next-line react/exhaustive-deps -- Only a newly mounted field takes the focus.
  }, []);
  const insert = (placeholder: string): void => {
    viewRef.current?.dispatch(viewRef.current.state.replaceSelection(placeholder), { scrollIntoView: true });
    viewRef.current?.focus();
  };
  return (
    <FieldFrame {...props} isTextConfig={isWholeConfig} isErrorShown={problems.length > 0}>
      {({ id, 'aria-describedby': describedBy, 'aria-invalid': isInvalid }) => (
        <div className={isWholeConfig ? 'code-field whole-config' : 'code-field'}>
          <TextEditor
            {...{ text, history, isReadOnly, viewRef }}
            onChange={(next) => onTextChange({ text: next, isTemplate })}
            fileName={isWholeConfig ? configKey : String(path.at(-1))}
            attributes={{
              id,
              'aria-label': titleOf(subschema) ?? label,
              'aria-invalid': String(isInvalid || problems.length > 0),
              ...(describedBy && { 'aria-describedby': describedBy }),
            }}
            diagnostics={problems}
            hasLineNumbers={isWholeConfig || text.includes('\n')}
          />
          <div className="control">
            <TemplateSwitch {...props} value={value} />
            {isTemplate && !isReadOnly && <InsertPlaceholder onInsert={insert} />}
            <span className="hint encoding">{describeEncoding(text)}</span>
            {isWholeConfig && configKey !== '' && (
              <button type="button" onClick={() => download(configKey, text)}>
                Download
              </button>
            )}
          </div>
          {problems.slice(0, maxListedProblems).map(({ from, line, message, missingSecret }) => (
            <p key={from} className="error">
              {text.includes('\n') && `Line ${line}: `}
              {message}{' '}
              {missingSecret !== undefined && !isReadOnly && (
                <button
                  type="button"
                  aria-label={`Create secret: ${missingSecret}`}
                  onClick={() => setSecretToCreate(missingSecret)}
                >
                  Create secret
                </button>
              )}
            </p>
          ))}
          {problems.length > maxListedProblems && (
            <p className="error">and {problems.length - maxListedProblems} more</p>
          )}
          {projectSecrets && secretToCreate !== undefined && (
            <Suspense>
              <PutSecret
                projectId={projectSecrets.projectId}
                name={secretToCreate}
                existing={undefined}
                onClose={() => setSecretToCreate(undefined)}
              />
            </Suspense>
          )}
        </div>
      )}
    </FieldFrame>
  );
}

interface TemplateProblem extends Diagnostic {
  readonly line: number;
  /** The name of the secret that does not exist. */
  readonly missingSecret?: string;
}

const malformedMessage = `Write {{secret NAME}} or {{secret NAME | FILTER}}, with the filter ${templateFilters.join(', ')}. For the literal text, write {{"{{secret"}}.`;

/** Locates the malformed placeholders of a template, and the secrets that are not among `secretNames`, if known. */
function findTemplateProblems(text: string, secretNames: readonly string[] | undefined): TemplateProblem[] {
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
