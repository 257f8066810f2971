import { Checkbox, CloseButton, NativeSelect, Textarea, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useState } from 'react';
import { type ProjectFamily, useProjectFamily } from '../../ui/project-family';
import { useAction } from '../../api/actions';
import { Dialog } from '../../ui/dialog';
import { DialogForm } from '../../ui/form';
import { UserText } from '../../ui/user-text';
import { EnvironmentSelect } from './environment-select';
import { formatOptions } from './file-formats';
import { planImport } from './import-plan';
import { ImportPreview } from './import-preview';
import { InferredTypes } from './inferred-types';
import { suggestFormat, toPastedFile } from './pasted-text';
import { type ChosenFile, inspectFile, toProjectFile } from './project-file';
import type { ImportFormat } from './read-file';
import './import.css';

/** Imports an export file, or several config files as one config each. */
export function ImportConfigsDialog({ projectId, onClose }: { projectId: string; onClose: () => void }) {
  const [targetId, setTargetId] = useState(projectId);
  const [files, setFiles] = useState<readonly ChosenFile[]>([]);
  const [text, setText] = useInputState('');
  const [choices, setChoices] = useState<Partial<ChosenFile>>({});
  const pasted = { file: toPastedFile(text), key: '', format: suggestFormat(text), isExport: false, ...choices };
  const allFiles = text ? [...files, pasted] : files;
  const [replaces, setReplaces] = useInputState(true);
  const family = useProjectFamily(projectId);
  const preview = useAction({
    mutationFn: async (targetFamily: ProjectFamily) =>
      planImport({
        ...(await toProjectFile(allFiles, targetId, targetFamily)),
        projectId: targetId,
        onConflict: replaces ? 'replace' : 'skip',
      }),
  });
  const add = useAction({
    mutationFn: (added: readonly File[]) => Promise.all(added.map(inspectFile)),
    onSuccess: (added) => {
      // Choosing a file again replaces it, because the user may have corrected it.
      setFiles((current) => [
        ...current.filter(({ file }) => !added.some((each) => each.file.name === file.name)),
        ...added,
      ]);
      preview.reset();
    },
  });
  return (
    <Dialog onClose={onClose} title="Import configs" size="lg">
      {preview.data ? (
        <>
          {preview.data.typedFiles?.map((each) => (
            <InferredTypes key={each.config.key} {...each} onChanged={() => family && preview.mutate(family)} />
          ))}
          <ImportPreview plan={preview.data} onBack={preview.reset} onClose={onClose} />
        </>
      ) : (
        <DialogForm
          submitLabel="Preview"
          canSubmit={allFiles.length > 0 && !add.isPending && family !== undefined}
          mutation={preview}
          onSubmit={() => family && preview.mutate(family)}
        >
          <EnvironmentSelect projectId={projectId} value={targetId} onChange={setTargetId} />
          <label className="import-drop">
            <b>Choose files, or drop them here</b>
            <span>An export file, or one file per config: JSON, YAML, TOML, .env, .properties or text</span>
            <input
              type="file"
              multiple
              data-autofocus
              onChange={({ currentTarget }) => {
                add.mutate(Array.from(currentTarget.files ?? []));
                currentTarget.value = '';
              }}
            />
          </label>
          {files.map((chosen, index) => (
            <FileRow
              key={chosen.file.name}
              chosen={chosen}
              onChange={(next) => setFiles(files.with(index, { ...chosen, ...next }))}
              onRemove={() => setFiles(files.toSpliced(index, 1))}
            />
          ))}
          <Textarea
            label="Or paste the content of one file"
            rows={4}
            classNames={{ input: 'code' }}
            value={text}
            onChange={setText}
          />
          {text && (
            <FileRow
              chosen={pasted}
              onChange={(next) => setChoices({ ...choices, ...next })}
              onRemove={() => {
                setText('');
                setChoices({});
              }}
            />
          )}
          <Checkbox label="Replace configs that already exist" checked={replaces} onChange={setReplaces} />
        </DialogForm>
      )}
    </Dialog>
  );
}

interface FileRowProps {
  readonly chosen: ChosenFile;
  readonly onChange: (choices: Partial<ChosenFile>) => void;
  readonly onRemove: () => void;
}

function FileRow({ chosen, onChange, onRemove }: FileRowProps) {
  const { name } = chosen.file;
  return (
    <div className="import-file">
      <span>
        <UserText isCode>{name}</UserText>
      </span>
      {chosen.isExport ? (
        <span className="hint">Export file</span>
      ) : (
        <>
          <TextInput
            size="xs"
            aria-label={`Key for ${name}`}
            leftSection={<span className="hint">Key</span>}
            leftSectionWidth={40}
            value={chosen.key}
            onChange={({ currentTarget }) => onChange({ key: currentTarget.value.trim() })}
          />
          <NativeSelect
            size="xs"
            aria-label={`Format of ${name}`}
            data={formatOptions}
            value={chosen.format ?? ''}
            onChange={({ currentTarget }) => onChange({ format: currentTarget.value as ImportFormat })}
          />
        </>
      )}
      <CloseButton aria-label={`Remove ${name}`} onClick={onRemove} />
    </div>
  );
}
