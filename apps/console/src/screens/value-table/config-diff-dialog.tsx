import { Modal } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { ValueColumn } from '../../api/values';
import { changesBetween } from '../../json/json-changes';
import { parseJson } from '../../json/json-tree';
import { holdsPlainData } from '../../ui/plain-data-context';
import { ChangeList } from '../../ui/change-list';
import { environmentNameOf } from '../../ui/environment';
import { QueryView } from '../../ui/query-view';
import { UserText } from '../../ui/user-text';
import { fetchLatest } from './field-edits';

interface ConfigDiffDialogProps {
  readonly configKey: string;
  /** Two columns, in promotion order. */
  readonly sides: readonly ValueColumn[];
  readonly onClose: () => void;
}

/** Shows the differences that do not fit in a cell, such as the lines of a text and the items of a long list. */
export function ConfigDiffDialog({ configKey: key, sides, onClose }: ConfigDiffDialogProps) {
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
    <Modal
      opened
      onClose={onClose}
      size="xl"
      title={<UserText>{`${key}: ${sides.map(environmentNameOf).join(' → ')}`}</UserText>}
    >
      <QueryView query={query}>
        {({ changes, isPlainData }) =>
          changes.length === 0 ? (
            <p>The published values are the same.</p>
          ) : (
            <ChangeList changes={changes} isPlainData={isPlainData} />
          )
        }
      </QueryView>
    </Modal>
  );
}
