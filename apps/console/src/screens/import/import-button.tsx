import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import type { ComponentProps } from 'react';
import { checkAgainstSchema } from '../../api/content-check';
import type { EditedDocument } from '../../editing/document/edited-document';
import { pretty } from '../../json/json-tree';
import { ImportDialog } from './import-dialog';
import type { ImportedFile } from './read-file';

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
