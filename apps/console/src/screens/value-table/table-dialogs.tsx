import { lazy, useEffect, useState } from 'react';
import { queryClient } from '../../api/queries';
import { valuesRevisionQuery } from '../../api/values';
import type { ProjectFamily } from '../../ui/project-family';
import { ReviewDraftsDialog } from '../drafts/review-drafts-dialog';
import { PromoteDialog } from '../promotion/promote-dialog';
import { AddEnvironment } from '../settings/add-environment';
import { ConfigDiffDialog } from './config-diff-dialog';
import { DeletedConfigsDialog } from './deleted-configs';
import type { TableDialog } from './table-context';

const ImportConfigsDialog = lazy(async () => ({
  default: (await import('../import/import-configs-dialog')).ImportConfigsDialog,
}));
const ExportConfigsDialog = lazy(async () => ({
  default: (await import('../import/export-configs-dialog')).ExportConfigsDialog,
}));

interface TableDialogsProps {
  readonly family: ProjectFamily;
  readonly dialog: TableDialog;
  readonly onClose: () => void;
}

/** Shows the table's open dialog. Closing it refreshes the table and returns the focus. */
export function TableDialogs({ family, dialog, onClose }: TableDialogsProps) {
  const { current } = family;
  const [opener] = useState(() => document.activeElement);
  useEffect(
    () => () => {
      void queryClient.invalidateQueries(valuesRevisionQuery(current.id));
      const next = opener instanceof HTMLElement && opener.isConnected ? opener : document.getElementById('content');
      next?.focus({ preventScroll: true });
    },
    [opener, current.id],
  );
  switch (dialog.type) {
    case 'drafts':
      return <ReviewDraftsDialog family={family} onClose={onClose} />;
    case 'deleted':
      return <DeletedConfigsDialog family={family} onClose={onClose} />;
    case 'environment':
      return <AddEnvironment parentId={current.parentId ?? current.id} onClose={onClose} />;
    case 'import':
      return <ImportConfigsDialog projectId={current.id} onClose={onClose} />;
    case 'export':
      return <ExportConfigsDialog projectId={current.id} onClose={onClose} />;
    case 'diff':
      return <ConfigDiffDialog configKey={dialog.key} sides={dialog.sides} onClose={onClose} />;
    case 'promote':
      return (
        <PromoteDialog
          family={family}
          targetId={dialog.targetId}
          sourceId={dialog.sourceId}
          configKey={dialog.key}
          onClose={onClose}
        />
      );
  }
}
