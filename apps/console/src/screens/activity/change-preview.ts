import type { Activity } from '../../api/activity';
import type { DisplayChange } from '../../ui/change-list';
import { toPreviewChanges } from '../../ui/change-list';

/**
 * The first few changed values of a feed entry. If several configs changed, each path is prefixed with its config key.
 */
export const previewChanges = ({ items, configs }: Pick<Activity, 'items' | 'configs'>): readonly DisplayChange[] =>
  items.flatMap(({ key, changes }) =>
    toPreviewChanges(changes).map((change) =>
      configs === 1
        ? change
        : {
            ...change,
            pointer: `/${key}${change.pointer}`,
            positions: change.positions?.map((position) => position + 1),
          },
    ),
  );
