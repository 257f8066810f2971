import { Link } from '@tanstack/react-router';
import type { ValueMark } from '../../api/values';
import { Icon, type IconName } from '../../ui/icons';
import { formatInZone } from '../../ui/scheduled-time';

type MarkType = ValueMark['type'] | 'draft';

const appearances: Readonly<Record<MarkType, readonly [icon: IconName, label: string]>> = {
  draft: ['changes', 'Draft'],
  override: ['branch', 'Override'],
  'behind-base': ['arrowDown', 'Behind base'],
  temporary: ['clock', 'Temporary'],
  'change-request': ['requests', 'Change request'],
  rollout: ['rollouts', 'Rolling out'],
};

function describeMark({ type, title, at }: Omit<ValueMark, 'type'> & { readonly type: MarkType }): string {
  const time = at && formatInZone(at);
  const when = time ? ` ${type === 'temporary' ? 'until' : 'scheduled for'} ${time}` : '';
  return `${appearances[type][1]}${when}${title ? `: ${title}` : ''}`;
}

interface ValueMarksProps {
  readonly projectId: string;
  readonly marks: readonly ValueMark[];
  readonly isDraft: boolean;
}

/** Shows one icon for each type of mark. It links to the change request, or to their list if there are several. */
export function ValueMarks({ projectId, marks, isDraft }: ValueMarksProps) {
  const types = new Set<MarkType>(marks.map(({ type }) => type));
  if (isDraft) types.add('draft');
  return [...types].map((type) => {
    const ofType = marks.filter((mark) => mark.type === type);
    const label = ofType.map(describeMark).join('\n') || describeMark({ type });
    const props = {
      className: 'cell-mark',
      'data-mark': type,
      title: label,
      'aria-label': label,
      children: <Icon name={appearances[type][0]} size={13} />,
    };
    const requestId = ofType[0]?.requestId;
    if (requestId === undefined) return <span key={type} role="img" {...props} />;
    if (ofType.length > 1)
      return <Link key={type} to="/projects/$projectId/requests" params={{ projectId }} {...props} />;
    const to =
      type === 'rollout'
        ? '/projects/$projectId/requests/$requestId/rollout'
        : '/projects/$projectId/requests/$requestId';
    return <Link key={type} to={to} params={{ projectId, requestId }} {...props} />;
  });
}

/** Explains the marks that the table currently shows. */
export const MarkLegend = ({ types }: { types: ReadonlySet<string> }) =>
  Object.entries(appearances).map(
    ([type, [icon, label]]) =>
      types.has(type) && (
        <span key={type}>
          <span className="cell-mark" data-mark={type}>
            <Icon name={icon} size={13} />
          </span>
          {label}
        </span>
      ),
  );
