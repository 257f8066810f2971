import { jsonText } from '@config-guardian/values';
import { shortText, shortTexts } from '../command-line/output';
import { shellWord } from '../command-line/shell-word';
import { stop } from '../command-line/stopped';
import type { Compared } from './compare-directory';
import type { Conflict } from './plan';
import { replacedFilesOf } from './replaced-files';

/** Fails if there are conflicts, describing each one and how to resolve it. */
export function requireNoConflict({ plan, notes, project, target }: Compared, directory: string, prune: boolean): void {
  // Without --prune, configs without a file are left alone, so they cannot conflict.
  const conflicts = plan.conflicts.filter(({ local }) => prune || local);
  if (conflicts.length === 0) return;
  const keys = conflicts.map(({ key }) => key).join(' ');
  const why = notes
    ? `changed in ${project.name} since the last pull, or never pulled.`
    : `the content in ${project.name} matches neither the base nor the files.`;
  const where = notes ? '' : 'in a local clone ';
  stop('differs', [
    `Nothing was changed. Conflict in ${keys.replaceAll(' ', ', ')}: ${why} Run \`cg diff\` for details. To take ` +
      `the server's version and keep a copy of yours in ${replacedFilesOf(directory)}, run${where}: cg pull ` +
      `${directory} ${keys} --force${target}`,
    ...conflicts.flatMap((conflict) => describeConflict(conflict, target)),
    ...(notes ? [] : ['Then commit the resolution. The next run continues from that commit.']),
  ]);
}

/** Describes both sides of a conflict, and how to keep the local one. */
export function describeConflict({ key, local, stored, places }: Conflict, target: string): readonly string[] {
  if (!local)
    return [
      `The file for ${key} was removed, but the config has since changed on the server. To delete it anyway, ` +
        `run: cg delete ${key} --yes${target}`,
    ];
  if (!stored)
    return [
      `${key} was deleted on the server. To recreate it, run: cg set ${key} -f ${local.path} --schema NAME${target}`,
    ];
  if (!places)
    return [`Cannot tell which version of ${key} is newer. To keep yours: cg set ${key} -f ${local.path}${target}`];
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
    return `${place} is ${here} in the file, but ${there} on the server.${keep}`;
  });
}

/** Longer values are not included in a suggested command. */
const longest = 120;
