import type { Change } from '@config-guardian/values';
import type { Command } from 'commander';
import type { Api, Query } from '../api/api';
import { aCommand, running, wholeNumber } from '../command-line/command';
import { count } from '../command-line/output';
import { hangingIndent } from '../command-line/terminal-text';
import { describeChanges } from '../configs/describe-changes';
import { pastMomentFrom } from '../requests/moment';

interface Item {
  readonly key: string;
  readonly operation: 'create' | 'update' | 'rollback' | 'delete';
  readonly changes: readonly (Change & { readonly isCut: boolean })[];
}

interface Place {
  readonly projectName: string | null;
  readonly environment: string | null;
}

interface Activity {
  readonly index: number;
  readonly at: string;
  readonly actorName: string | null;
  readonly title: string | null;
  readonly note: string | null;
  readonly places: readonly Place[];
  readonly configs: number;
  readonly items: readonly Item[];
  readonly hasMore: boolean;
  readonly isUndone: boolean;
}

interface Options {
  readonly limit: number;
  readonly since?: string;
  readonly mine?: true;
  readonly everywhere?: true;
}

export const activityCommand = (): Command =>
  aCommand('activity', 'List recent changes in a project and its environments', [
    'cg activity --since 2h',
    'cg activity --mine --everywhere --limit 5',
  ])
    .option('-n, --limit <n>', 'Maximum number of changes to list', wholeNumber, 20)
    .option('--since <time>', 'Only changes since this time: 2h, "yesterday 18:00" or 2026-12-24T18:00')
    .option('--mine', 'Only your own changes')
    .option('--everywhere', 'Include all projects and environments in which you have a role')
    .action(
      running(async ({ api, out, chosenProject }, { limit, since, mine, everywhere }: Options) => {
        const query = {
          projectId: everywhere ? undefined : (await chosenProject()).id,
          since: since && pastMomentFrom(since, { option: '--since', now: new Date() }).toISOString(),
          actorId: mine && (await api.get<{ readonly id: string }>('/v1/auth/me')).id,
        };
        const changes = await newest(api, query, limit);
        if (changes.length === 0) out.tell('No changes found.');
        out.object(changes, changes.flatMap(describe));
        if (changes.length > 0) out.tell('To undo a change, run: cg undo NUMBER');
      }),
    );

async function newest(api: Api, query: Query, most: number): Promise<readonly Activity[]> {
  const found: Activity[] = [];
  for (let cursor: string | undefined; ;) {
    const limit = Math.min(200, most - found.length);
    const page = await api.get<{ items: readonly Activity[]; nextCursor: string | null }>('/v1/activity', {
      ...{ ...query, limit, cursor },
    });
    found.push(...page.items);
    if (page.nextCursor === null || found.length >= most) return found;
    cursor = page.nextCursor;
  }
}

const placeOf = ({ projectName, environment }: Place): string =>
  environment === null ? (projectName ?? '') : `${projectName}/${environment}`;

const doneTo = { create: 'create ', update: '', rollback: '', delete: 'delete ' } as const;

function describe(change: Activity): readonly string[] {
  const { index, at, actorName, places, title, note, items, configs, hasMore, isUndone } = change;
  const why = [title, note].flatMap((text) => (text ? [text.replace(/\s+/g, ' ')] : []));
  const more = hasMore ? [`… and more (${count(configs, 'config')} in total)`] : [];
  const entry = [
    `${index}  ${at}  ${actorName ?? 'the server'}  ${places.map(placeOf).join(', ')}`,
    ...[...why, ...(isUndone ? ['(undone)'] : [])],
    ...items.flatMap(({ key, operation, changes }) => {
      const lines = changes.map((one) =>
        one.isCut ? `${one.pointer} (value too long to show)` : describeChanges([one]).join(''),
      );
      return lines.length === 0
        ? [`${doneTo[operation]}${key}`]
        : lines.map((line) => `${doneTo[operation]}${key}${line.startsWith('/') ? '' : ' '}${line}`);
    }),
    ...more,
  ];
  return hangingIndent(entry, 4);
}
