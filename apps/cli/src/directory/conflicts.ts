import { jsonText } from '@config-guardian/values';
import { shortText, shortTexts } from '../command-line/output';
import { shellWord } from '../command-line/shell-word';
import { stop } from '../command-line/stopped';
import type { Compared } from './compare-directory';
import type { Conflict } from './plan';
import { replacedFilesOf } from './replaced-files';

/** Stops when somebody else has changed the same, with what it is and the ways on. */
export function requireNoConflict({ plan, notes, project, target }: Compared, directory: string, prune: boolean): void {
  // Without --prune, configs without a file are left alone, so they cannot conflict.
  const conflicts = plan.conflicts.filter(({ local }) => prune || local);
  if (conflicts.length === 0) return;
  const keys = conflicts.map(({ key }) => key).join(' ');
  const why = notes
    ? `${project.name} has something else than at the last pull, or there was none.`
    : `${project.name} has neither what the base has nor what the files have.`;
  const place = notes ? '' : 'In a clone: ';
  stop('differs', [
    `Nothing was changed. ${keys.replaceAll(' ', ', ')}: ${why} cg diff shows it. ` +
      `${place}cg pull ${directory} ${keys} --force${target} brings it, and keeps your text in ${replacedFilesOf(directory)}.`,
    ...conflicts.flatMap((conflict) => describeConflict(conflict, target)),
    ...(notes ? [] : ['Commit what you decide there. The next run goes on from it.']),
  ]);
}

/** What both sides have, and how to keep that of the file. */
export function describeConflict({ key, local, stored, places }: Conflict, target: string): readonly string[] {
  if (!local)
    return [
      `${key} has no file any more, but was changed on the server since. cg delete ${key} --yes${target} deletes it.`,
    ];
  if (!stored)
    return [
      `${key} was deleted on the server. To create it again: cg set ${key} -f ${local.path} --schema NAME${target}`,
    ];
  if (!places) return [`Nobody can tell which ${key} is newer. To keep yours: cg set ${key} -f ${local.path}${target}`];
  return places.map(({ pointer, value, parentValue }) => {
    const [here, there] =
      value === undefined || parentValue === undefined
        ? [value, parentValue].map((one) => (one === undefined ? 'nothing' : shortText(one)))
        : shortTexts(value, parentValue);
    const place = pointer === '' ? key : `${key}#${pointer}`;
    const text = value === undefined ? undefined : jsonText(value);
    const keep =
      text === undefined
        ? ''
        : ` To keep yours: cg set ${shellWord(place)} ${text.length > longest ? 'VALUE' : shellWord(text)}${target}`;
    return `${place} is ${here} in the file, and ${there} on the server.${keep}`;
  });
}

/** A longer value is not worth a line that can be copied. */
const longest = 120;
