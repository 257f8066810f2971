import { formatOfFileName, hasTemplateConstructs } from '@config-guardian/values';
import { Alert, Checkbox, Input, NativeSelect, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { ErrorAlert } from '../ui/error-alert';
import { FormDialog } from '../ui/form-dialog';
import type { ImportedFile, ImportFormat } from './read-file';

const formatLabels: Readonly<Record<ImportFormat, string>> = {
  text: 'Text, byte for byte',
  json: 'JSON',
  yaml: 'YAML',
  toml: 'TOML',
  env: '.env',
  properties: 'Java properties',
};

/** Far above the size of a config. It only keeps a wrongly chosen file from freezing the page. */
const maxFileMiB = 16;
const maxListedWarnings = 5;

function impliedFormat(fileName: string): ImportFormat | undefined {
  const format = formatOfFileName(fileName);
  return format === 'yml' ? 'yaml' : format === 'jsonc' ? 'json' : format;
}

async function read({ file, format }: { file: File; format: ImportFormat }): Promise<ImportedFile> {
  if (file.size > maxFileMiB * 1024 ** 2) throw new Error(`${file.name} is larger than ${maxFileMiB} MiB.`);
  // Loaded lazily, because the parsers are large.
  const { readFile } = await import('./read-file');
  return readFile(file.name, new Uint8Array(await file.arrayBuffer()), format);
}

interface ImportDialogProps {
  /** Whether the content that the file replaces is a template. */
  readonly wasTemplate?: boolean;
  readonly onImport: (file: ImportedFile) => Promise<void> | void;
  readonly onClose: () => void;
}

/** Reads a file in the format that its name implies, or in one that the user chooses. It never guesses. */
export function ImportDialog({ wasTemplate = false, onImport, onClose }: ImportDialogProps) {
  const [file, setFile] = useState<File>();
  const [format, setFormat] = useState<ImportFormat>();
  const [isTemplate, setIsTemplate] = useState(wasTemplate);
  const { mutate: startReading, reset, data: imported, error } = useMutation({ mutationFn: read });
  useEffect(() => (file && format ? startReading({ file, format }) : reset()), [file, format, startReading, reset]);
  const submit = useMutation({
    mutationFn: async (content: ImportedFile) => {
      // The server would store a new template without placeholders as an object.
      const needsTemplate =
        format === 'text' && isTemplate && (wasTemplate || hasTemplateConstructs(JSON.parse(content.json) as string));
      await onImport(needsTemplate ? { ...content, json: `{"$template":${content.json}}` } : content);
    },
    onSuccess: onClose,
  });
  const warnings = imported?.warnings ?? [];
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
          data={[
            { value: '', label: 'Select a format', disabled: true },
            ...Object.entries(formatLabels).map(([value, label]) => ({ value, label })),
          ]}
          value={format ?? ''}
          onChange={({ currentTarget }) => setFormat(currentTarget.value as ImportFormat)}
        />
      )}
      {format === 'text' && (
        <Checkbox
          label="Import as a template"
          description="Services receive a secret in place of each {{secret NAME}}."
          checked={isTemplate}
          onChange={({ currentTarget }) => setIsTemplate(currentTarget.checked)}
        />
      )}
      {error && <ErrorAlert error={error} />}
      {warnings.length > 0 && (
        <Alert color="orange" role="status">
          {warnings.slice(0, maxListedWarnings).map((warning) => (
            <div key={warning}>{warning}</div>
          ))}
          {warnings.length > maxListedWarnings && `and ${warnings.length - maxListedWarnings} more`}
        </Alert>
      )}
    </FormDialog>
  );
}
