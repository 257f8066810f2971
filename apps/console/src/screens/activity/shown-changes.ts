import type { Activity } from '../../api/activity';
import type { ShownChange } from '../../ui/change-list';
import { toFirstChanges } from '../../ui/change-list';

/**
 * The first few changed values of a feed entry. If several configs changed, each path is prefixed with its config key.
 */
export const shownChanges = ({ items, configs }: Pick<Activity, 'items' | 'configs'>): readonly ShownChange[] =>
  items.flatMap(({ key, changes }) =>
    toFirstChanges(changes).map((change) =>
      configs === 1
        ? change
        : {
            ...change,
            pointer: `/${key}${change.pointer}`,
            positions: change.positions?.map((place) => place + 1),
          },
    ),
  );
