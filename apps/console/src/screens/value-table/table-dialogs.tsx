import { holdsPlainData } from '@config-guardian/values';
import { lazy, useEffect, useState } from 'react';
import { useQuery } from '@tanstack/react-query';
import { Dialog } from '../../ui/dialog';
import type { ProjectFamily } from '../../ui/project-family';
import { PromoteDialog } from '../promotion/promote-dialog';
import { AddEnvironment } from '../settings/add-environment';
import { DeletedConfigsDialog } from './deleted-configs';
import type { TableDialog } from './table-context';
import { useDrafts } from '../../editing/document/drafts';
import { PublishDrafts } from '../drafts/publish-drafts';
import type { ValueColumn } from '../../api/values';
import { changesBetween } from '../../json/json-changes';
import { parseJson } from '../../json/json-tree';
import { ChangeList } from '../../ui/change-list';
import { environmentNameOf } from '../../ui/environment';
import { QueryView } from '../../ui/query-view';
import { UserText } from '../../ui/user-text';
import { fetchLatest } from './field-edits';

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

/** Shows the table's open dialog. Closing it returns the focus. */
export function TableDialogs({ family, dialog, onClose }: TableDialogsProps) {
  const { current } = family;
  const [opener] = useState(() => document.activeElement);
  useEffect(
    () => () => {
      const next = opener instanceof HTMLElement && opener.isConnected ? opener : document.getElementById('content');
      next?.focus({ preventScroll: true });
    },
    [opener],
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

/** Reviews the drafts of all environments. It stays open until none is left, so they can be published in parts. */
function ReviewDraftsDialog({ family, onClose }: { family: ProjectFamily; onClose: () => void }) {
  const drafts = useDrafts(...family.accessible.map(({ id }) => id));
  useEffect(() => {
    if (drafts.length === 0) onClose();
  }, [drafts.length, onClose]);
  if (drafts.length === 0) return null;
  return (
    <Dialog onClose={onClose} size="xl" title="Review drafts">
      <PublishDrafts family={family} drafts={drafts} />
    </Dialog>
  );
}

interface ConfigDiffDialogProps {
  readonly configKey: string;
  /** Two columns, in promotion order. */
  readonly sides: readonly ValueColumn[];
  readonly onClose: () => void;
}

/** Shows the differences that do not fit in a cell, such as the lines of a text and the items of a long list. */
function ConfigDiffDialog({ configKey: key, sides, onClose }: ConfigDiffDialogProps) {
  const query = useQuery({
    queryKey: ['config diff', key, sides],
    gcTime: 0,
    queryFn: async () => {
      const configs = await Promise.all(sides.map(({ id }) => fetchLatest({ projectId: id, key })));
      const [before, after] = configs.map(({ content }) => parseJson(content.text).root);
      if (!before || !after) throw new Error('The node returned invalid JSON.');
      return { changes: changesBetween(before, after), isPlainData: configs.some(holdsPlainData) };
    },
  });
  return (
    <Dialog
      onClose={onClose}
      size="xl"
      title={<UserText>{`${key}: ${sides.map(environmentNameOf).join(' → ')}`}</UserText>}
    >
      <QueryView query={query}>
        {({ changes, isPlainData }) =>
          changes.length === 0 ? (
            <p>The published values are the same.</p>
          ) : (
            <ChangeList configKey={key} changes={changes} isPlainData={isPlainData} />
          )
        }
      </QueryView>
    </Dialog>
  );
}
