import { Button, Checkbox, Input, NativeSelect, Text } from '@mantine/core';
import { useInputState, useDisclosure } from '@mantine/hooks';
import type { ComponentProps } from 'react';
import { hasTemplateConstructs } from '@config-guardian/values';
import { useEffect, useState } from 'react';
import { checkAgainstSchema } from '../../api/content-check';
import { useAction } from '../../api/actions';
import type { EditedDocument } from '../../editing/document/edited-document';
import { pretty } from '../../json/json-tree';
import type { ImportedFile, ImportFormat } from './read-file';
import { ErrorAlert } from '../../ui/error-alert';
import { FormDialog } from '../../ui/form-dialog';
import { formatOptions, impliedFormat, readChosenFile } from './file-formats';
import { FileWarnings } from './file-warnings';

/** Replaces a document with a file's content, as one undo step. */
export async function importInto(document: EditedDocument, file: ImportedFile, schemaId: string): Promise<void> {
  const current = document.view.get().parsed.root?.source;
  if (!file.isUntyped) return document.replace(pretty(file.json));
  const { typeValues } = await import('./read-file');
  document.replace(pretty(await typeValues(file.json, checkAgainstSchema(schemaId), current)));
}

export function ImportButton(props: Omit<ComponentProps<typeof ImportDialog>, 'onClose'>) {
  const [isOpen, dialog] = useDisclosure();
  return (
    <>
      <Button variant="default" onClick={dialog.open}>
        Import file
      </Button>
      {isOpen && <ImportDialog {...props} onClose={dialog.close} />}
    </>
  );
}

interface ImportDialogProps {
  /** Whether the content that the file replaces is a template. */
  readonly wasTemplate?: boolean;
  readonly onImport: (file: ImportedFile) => Promise<void> | void;
  readonly onClose: () => void;
}

/** Reads a file in the format that its name implies, or in one that the user chooses. It never guesses. */
function ImportDialog({ wasTemplate = false, onImport, onClose }: ImportDialogProps) {
  const [file, setFile] = useState<File>();
  const [format, setFormat] = useState<ImportFormat>();
  const [isTemplate, setIsTemplate] = useInputState(wasTemplate);
  const { mutate: startReading, reset, data: imported, error } = useAction({ mutationFn: readChosenFile });
  useEffect(() => (file && format ? startReading({ file, format }) : reset()), [file, format, startReading, reset]);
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
            const chosen = currentTarget.files?.[0];
            setFile(chosen);
            setFormat(chosen && impliedFormat(chosen.name));
          }}
        />
      </Input.Wrapper>
      {file && (
        <NativeSelect
          label="Format"
          description={format === undefined && 'The name of this file does not imply a format.'}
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
    </FormDialog>
  );
}
