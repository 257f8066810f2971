import { Button, Checkbox, Input, NativeSelect, Text, Textarea } from '@mantine/core';
import { useInputState, useWindowEvent } from '@mantine/hooks';
import { skipToken, useQuery } from '@tanstack/react-query';
import { hasTemplateConstructs } from '@config-guardian/values';
import { type ComponentProps, useState } from 'react';
import { checkAgainstSchema } from '../../api/content-check';
import { snapshot } from '../../api/freshness';
import { useAction } from '../../api/actions';
import type { EditedDocument } from '../../editing/document/edited-document';
import { pretty } from '../../json/json-tree';
import type { ImportedFile, ImportFormat } from './read-file';
import { ErrorAlert } from '../../ui/error-alert';
import { FormDialog } from '../../ui/form-dialog';
import { formatOptions, impliedFormat, readChosenFile } from './file-formats';
import { FileWarnings } from './file-warnings';
import { InferredTypes } from './inferred-types';
import { isOtherThanJson, suggestFormat, toPastedFile } from './pasted-text';

/** Replaces a document with a file's content, as one undo step. */
export async function importInto(document: EditedDocument, file: ImportedFile, schemaId: string): Promise<void> {
  const current = document.view.get().parsed.root?.source;
  if (!file.isUntyped) return document.replace(pretty(file.json));
  const { typeValues } = await import('./read-file');
  document.replace(pretty(await typeValues(file.json, checkAgainstSchema(schemaId), current)));
}

/** Inputs of values and of text configs take pasted text as it is. */
const keepsPastedText = (target: Element): boolean =>
  target.closest('[role="dialog"]') !== null ||
  (target.closest('input, textarea, .cm-editor') !== null && target.closest('.json-editor, .key-input') === null);

/** Opens the dialog on a click, and when the user pastes a config that is not JSON. */
export function ImportButton(props: Omit<ComponentProps<typeof ImportDialog>, 'initialText' | 'onClose'>) {
  const [initialText, setInitialText] = useState<string>();
  const openWithPastedText = (event: ClipboardEvent): void => {
    const text = event.clipboardData?.getData('text/plain') ?? '';
    if (keepsPastedText(event.target as Element) || !isOtherThanJson(text)) return;
    event.preventDefault();
    event.stopPropagation();
    setInitialText(text);
  };
  useWindowEvent('paste', openWithPastedText, true);
  return (
    <>
      <Button variant="default" onClick={() => setInitialText('')}>
        Import file
      </Button>
      {initialText !== undefined && (
        <ImportDialog {...props} initialText={initialText} onClose={() => setInitialText(undefined)} />
      )}
    </>
  );
}

interface ImportDialogProps {
  /** Whether the content that the file replaces is a template. */
  readonly wasTemplate?: boolean;
  /** The config that the file is for, if it exists. */
  readonly config?: { readonly key: string; readonly schemaId: string };
  readonly initialText: string;
  readonly onImport: (file: ImportedFile) => Promise<void> | void;
  readonly onClose: () => void;
}

/** Reads a file or pasted text in the format that its name or syntax implies, or in one that the user chooses. */
function ImportDialog({ wasTemplate = false, config, initialText, onImport, onClose }: ImportDialogProps) {
  const [upload, setUpload] = useState<File>();
  const [text, setText] = useInputState(initialText);
  const [chosenFormat, setFormat] = useState<ImportFormat>();
  const file = upload ?? (text ? toPastedFile(text) : undefined);
  const format = chosenFormat ?? (upload ? impliedFormat(upload.name) : suggestFormat(text));
  const [isTemplate, setIsTemplate] = useInputState(wasTemplate);
  const { data: imported, error } = useQuery({
    queryKey: ['imported file', upload ? [upload.name, upload.size, upload.lastModified] : text, format],
    queryFn: file && format ? () => readChosenFile({ file, format }) : skipToken,
    ...snapshot,
  });
  const submit = useAction({
    mutationFn: async (content: ImportedFile) => {
      // The server would store a new template without placeholders as an object.
      const needsTemplate =
        format === 'text' && isTemplate && (wasTemplate || hasTemplateConstructs(JSON.parse(content.json) as string));
      await onImport(needsTemplate ? { ...content, json: `{"$template":${content.json}}` } : content);
    },
    onSuccess: onClose,
  });
  return (
    <FormDialog
      title="Import file"
      submitLabel="Import"
      canSubmit={imported !== undefined}
      mutation={submit}
      onSubmit={() => imported && submit.mutate(imported)}
      onClose={onClose}
    >
      <Text size="sm">The file replaces the content in the editor. Nothing is published yet.</Text>
      <Input.Wrapper label="File" id="imported-file">
        <input
          id="imported-file"
          type="file"
          className="file-input"
          onChange={({ currentTarget }) => {
            setUpload(currentTarget.files?.[0]);
            setFormat(undefined);
          }}
        />
      </Input.Wrapper>
      {!upload && (
        <Textarea
          label="Or paste its content"
          rows={6}
          classNames={{ input: 'code' }}
          value={text}
          onChange={setText}
        />
      )}
      {file && (
        <NativeSelect
          label="Format"
          description={
            format === undefined && `The ${upload ? 'name of this file' : 'text'} does not imply one format.`
          }
          data={formatOptions}
          value={format ?? ''}
          onChange={({ currentTarget }) => setFormat(currentTarget.value as ImportFormat)}
        />
      )}
      {format === 'text' && (
        <Checkbox
          label="Import as a template"
          description="Services receive a secret in place of each {{secret NAME}}."
          checked={isTemplate}
          onChange={setIsTemplate}
        />
      )}
      {error && <ErrorAlert error={error} />}
      <FileWarnings warnings={imported?.warnings ?? []} />
      {imported && config && <InferredTypes file={imported} config={config} />}
    </FormDialog>
  );
}
