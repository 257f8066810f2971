import { formatCount, shorten } from '@config-guardian/values';
import { maxNoteLength } from '../../common/http/note';
import type { UnmergedText } from './merge/merge-texts';
import type { UnmergedTextDto } from './promotions.dto';

export function describeUnmerged(key: string, { reason, line }: UnmergedText): UnmergedTextDto {
  const causes = {
    'not-requested': 'the environment has edited this text, and merging was turned off',
    conflict: `the base and the environment changed the same lines, near line ${line}`,
    'not-mergeable': 'the two texts have no common version, or only one is a template',
    temporary: 'it holds a temporary change, which must expire first',
  };
  return { key, reason, message: `${key} is not promoted and stays behind base: ${causes[reason]}.` };
}

/** The author's note is never cut, so a very long one exceeds the limit by up to this length. */
const minNoticeLength = 100;

/** A text that is not promoted has no item, so the note of the change request tells the reviewers about it. */
export function withUnmergedNotice(note: string | null, unmerged: readonly UnmergedTextDto[]): string | null {
  if (unmerged.length === 0) return note;
  const start = note ? `${note}\n\n` : '';
  const notice = `Leaves out ${formatCount(unmerged.length, 'text')}. ${unmerged.map(({ message }) => message).join(' ')}`;
  return start + shorten(notice, Math.max(minNoticeLength, maxNoteLength - start.length));
}
