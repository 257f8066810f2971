import { shorten } from '@config-guardian/values';
import { Button, Checkbox, Modal, Select, Skeleton, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { hasCode } from '../../api/problem';
import { useChange } from '../../api/use-change';
import { sayingSecrets } from '../../json/secret-references';
import { useDrafts } from '../../document/drafts';
import { shortTitle } from '../../publishing/asked';
import { PublishWays } from '../../publishing/publish-ways';
import { takeBack } from '../../publishing/take-back';
import type { Family, Project } from '../../shell/family';
import { placeOf } from '../../ui/change-list';
import { environmentOf } from '../../ui/environment';
import { NoteInput } from '../../ui/note-input';
import { tellDone } from '../../ui/notices';
import { Trouble } from '../../ui/trouble';
import { unlistedOverrides } from '../../ui/unlisted-overrides';
import { Written } from '../../ui/written-text';
import { requestedUndo } from '../changes/requested-undo';
import { DeletionsAmong } from './deletions-among';
import { isRefused, PromotedConfig } from './promoted-config';
import { sourceFor } from './way-of-configs';

interface PromoteDialogProps {
  readonly family: Pick<Family, 'here' | 'all'>;
  /** The possible target environments, nearest first. */
  readonly targets: readonly Project[];
  /** If set, exactly these configs are promoted. */
  readonly keys?: readonly string[];
  /** Overrides the default source. */
  readonly source?: Project | undefined;
  readonly onPromoted?: (target: Project) => void;
  readonly onClose: () => void;
}

type Changeset = Shapes['PromotionDto']['changesets'][number];
type DryRun = Shapes['ChangesetDryRunDto'];
const isDryRun = (changeset: Changeset): changeset is DryRun => !('id' in changeset);

const promote = (projectId: string, body: Shapes['PromoteDto'], header: { 'Idempotency-Key'?: string } = {}) =>
  dataOf(api.POST('/v1/projects/{projectId}/promotions', { params: { path: { projectId }, header }, body }));

/** A promotion can contain ten thousand configs, so render them in pages. */
const atOnce = 100;

const nameOf = (keys: readonly string[]): string => (keys.length === 1 ? String(keys[0]) : `${keys.length} configs`);

const choicesOf = (projects: readonly Project[]) =>
  projects.map((project) => ({ value: project.id, label: environmentOf(project) }));

/** Previews a promotion, including the overrides that the target keeps, and promotes the selected configs. */
export function PromoteDialog({ family, targets, keys, source: given, onPromoted, onClose }: PromoteDialogProps) {
  const { here, all } = family;
  const [targetId, setTargetId] = useState(targets[0]?.id ?? '');
  const target = targets.find(({ id }) => id === targetId);
  /** Undefined until the user picks a source other than the default. */
  const [chosenSource, setChosenSource] = useState(given?.id);
  const others = all.filter(({ id }) => id !== targetId);
  const source = others.find(({ id }) => id === chosenSource) ?? (target ? sourceFor(target, here, all) : here);
  const from = source.environment;
  const [ticked, setTicked] = useState<ReadonlySet<string>>(new Set());
  const [note, setNote] = useState('');
  const [shown, setShown] = useState(atOnce);
  const isDraft = useDrafts(source.id).some(({ key }) => keys?.includes(key) ?? true);
  const asked = { ...(from && { from }), ...(keys && { keys: [...keys] }) };
  const preview = useQuery({
    queryKey: ['project', targetId, 'promotion', asked],
    staleTime: 0,
    queryFn: () => promote(targetId, { ...asked, dryRun: true }),
  });
  const items = preview.data?.changesets.filter(isDryRun).flatMap(({ items: each }) => each) ?? [];
  const isChosen = (key: string): boolean => keys !== undefined || ticked.has(key);
  const chosen = items.filter(({ key }) => isChosen(key));
  // List invalid configs first, because they block the whole promotion.
  const inOrder = [...items.filter(isRefused), ...items.filter((item) => !isRefused(item))];
  const what = nameOf(keys ?? chosen.map(({ key }) => key));
  // The base project and the other environments also display this one, so refetch their data too.
  const changes = all.map(({ id }) => ['project', id]);
  const run = useChange(
    (emergency: string | undefined, header) => {
      // Makes the promotion fail if a config has changed since the preview.
      const expected = chosen.map(({ key, baseVersion, previousVersion }) => ({
        ...{ key, baseVersion: Number(baseVersion), previousVersion },
      }));
      const body = { ...asked, expected, ...(note && { note }), ...(emergency && { emergency }) };
      return promote(targetId, body, header);
    },
    {
      changes,
      isQuiet: true,
      onDone: ({ changesets }) => {
        onClose();
        if (target) onPromoted?.(target);
        const ids = changesets.flatMap((changeset) => (isDryRun(changeset) ? [] : changeset.id));
        tellDone(`${what} promoted to ${target?.environment}.`, {
          label: 'Undo promotion',
          run: () =>
            void takeBack(ids, {
              changes,
              done: `Undid the promotion to ${target?.environment}.`,
              wanted: (id) => requestedUndo(id, { title: `Undo promotion to ${target?.environment}`, note: '' }),
            }),
        });
      },
    },
  );
  const isOutdated = hasCode(run.error, 'version-conflict');
  useEffect(() => void (isOutdated && preview.refetch()), [isOutdated]);
  const kept = (preview.data?.kept ?? []).filter(({ key }) => isChosen(key));
  const title = ['Promote', keys && nameOf(keys), targets.length === 1 && `to ${target?.environment}`]
    .filter(Boolean)
    .join(' ');
  const choose = (keys: readonly string[], isWanted: boolean): void => {
    const next = new Set(ticked);
    for (const key of keys)
      if (isWanted) next.add(key);
      else next.delete(key);
    setTicked(next);
  };
  return (
    <Modal opened onClose={onClose} size="xl" title={title}>
      <Stack>
        {targets.length > 1 && (
          <Select
            label="To"
            data={choicesOf(targets)}
            value={targetId}
            allowDeselect={false}
            onChange={(next) => {
              if (!next) return;
              setTargetId(next);
              // The selection applied to the previous preview.
              setTicked(new Set());
            }}
          />
        )}
        {others.length > 1 && !given && (
          <Select
            label="From"
            data={choicesOf(others)}
            value={source.id}
            allowDeselect={false}
            onChange={(next) => {
              if (!next) return;
              setChosenSource(next);
              setTicked(new Set());
            }}
          />
        )}
        {preview.error && <Trouble error={preview.error} />}
        {preview.isPending && <Skeleton h={120} role="status" aria-label="Loading" />}
        {preview.data && items.length === 0 && (
          <Text>
            {from
              ? `Nothing to promote. Overrides in ${from} are never promoted. To roll one out, change the value in ` +
                'the base project and promote that.'
              : 'Nothing to promote. Everything is up to date.'}
          </Text>
        )}
        {!keys && items.length > 1 && (
          <Checkbox
            label={`${chosen.length} of ${items.length} configs`}
            checked={chosen.length === items.length}
            indeterminate={chosen.length > 0 && chosen.length < items.length}
            onChange={({ currentTarget }) =>
              choose(
                items.map(({ key }) => key),
                currentTarget.checked,
              )
            }
          />
        )}
        {inOrder.slice(0, shown).map((item) => (
          <PromotedConfig
            key={item.key}
            item={item}
            isChosen={isChosen(item.key)}
            onChoose={keys ? undefined : (isWanted) => choose([item.key], isWanted)}
          />
        ))}
        {shown < items.length && (
          <Button variant="subtle" onClick={() => setShown(shown + atOnce)}>
            Show more
          </Button>
        )}
        {kept.length > 0 && (
          <div>
            <b>Not promoted, because overridden in {target?.environment}</b>
            <ul className="changes">
              {kept.slice(0, atOnce).map(({ key, pointer, value, combines, isCut }) => (
                <li key={key + pointer}>
                  <Written isCode>{placeOf(`/${key}${pointer}`)}</Written>{' '}
                  {combines ? unlistedOverrides(combines) : isCut && '(values omitted)'}
                  {value && !combines && <Written isCode>{shorten(sayingSecrets(value.text), 200)}</Written>}
                </li>
              ))}
              {kept.length > atOnce && <li>and {kept.length - atOnce} more</li>}
            </ul>
          </div>
        )}
        {isDraft && <Text>Your unpublished drafts are not included.</Text>}
        <DeletionsAmong items={chosen} />
        {items.length > 0 && <NoteInput value={note} onChange={setNote} />}
        <PublishWays
          key={targetId}
          projectId={targetId}
          label={`${!keys && chosen.length > 0 ? `Promote ${chosen.length}` : 'Promote'} to ${target?.environment}`}
          onPublish={(emergency) => run.mutate(emergency)}
          isPublishing={run.isPending}
          error={
            isOutdated
              ? new Error(
                  'Some configs changed after you opened this preview. It has been refreshed, so review it again.',
                )
              : run.error
          }
          hindrance={items.length > 0 && chosen.length === 0 ? 'Select at least one config' : undefined}
          disabled={chosen.length === 0 || chosen.some(isRefused)}
          wanted={() => ({
            title: shortTitle(`Promote ${what} to ${target?.environment}`),
            note: note || null,
            promotion: { projectId: targetId, ...(from && { from }), keys: chosen.map(({ key }) => key) },
          })}
          onAsked={onClose}
          onBack={onClose}
        />
      </Stack>
    </Modal>
  );
}
