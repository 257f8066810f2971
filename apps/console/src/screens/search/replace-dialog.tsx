import { patchesForReplacement } from '@config-guardian/values';
import { Alert, Button, Checkbox, Group, Stack, TextInput } from '@mantine/core';
import { useState } from 'react';
import { Dialog } from '../../ui/dialog';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { PublishItems } from '../drafts/publish-items';
import { Form } from '../../ui/form';
import { TextList } from '../../ui/text-list';

interface ReplaceDialogProps {
  /** The current search query. */
  readonly find: string;
  readonly onClose: () => void;
}

interface Replacement {
  readonly find: string;
  readonly replace: string;
  readonly whole: boolean;
}

type PartialMatch = ApiSchemas['PartialMatchDto'];

/** Fetches all pages before anything is changed, so that each config is replaced once. */
async function fetchReplacement(replacement: Replacement) {
  const pages: ApiSchemas['ProposedReplacementDto'][] = [];
  let cursor: string | null | undefined;
  do {
    const page = await dataOf(api.POST('/v1/replacements', { body: { ...replacement, ...(cursor && { cursor }) } }));
    pages.push(page);
    cursor = page.nextCursor;
  } while (cursor);
  const [items, preview] = [pages.flatMap((page) => page.items), pages.flatMap((page) => page.preview)];
  return {
    items,
    preview,
    patches: patchesForReplacement(items, preview),
    batches: pages.map((page) => page.items),
    partialMatches: pages.flatMap(({ partialMatches, skippedMatches = [] }) => [...partialMatches, ...skippedMatches]),
    warnings: pages.flatMap(({ warnings = [] }) => warnings),
    linkedConfigs: pages.flatMap(({ linkedConfigs = [] }) => linkedConfigs),
    hasMore: false,
  };
}

const maxListedMatches = 10;

const PartialMatches = ({ matches, areSkipped }: { matches: readonly PartialMatch[]; areSkipped: boolean }) =>
  matches.length > 0 && (
    <Alert color="orange" role="status" title="Some matches are part of a longer word or number">
      <TextList items={matches.map(({ key, excerpt }) => `${key}: ${excerpt}`)} max={maxListedMatches} isCode />
      {areSkipped
        ? 'They are skipped. Clear "Whole words only" to replace them.'
        : 'Select "Whole words only" to skip them.'}
    </Alert>
  );

/** Finds and replaces text in config values across all projects, with a preview. */
export function ReplaceDialog({ find, onClose }: ReplaceDialogProps) {
  const [input, setInput] = useState<Replacement>({ find, replace: '', whole: true });
  const [submitted, setSubmitted] = useState<Replacement>();
  const [partialMatches, setPartialMatches] = useState<Readonly<Record<string, readonly PartialMatch[]>>>({});
  const isSubmitted =
    submitted?.find === input.find && submitted.replace === input.replace && submitted.whole === input.whole;
  return (
    <Dialog onClose={onClose} size="xl" title="Replace in all projects">
      <Stack>
        <Form onSubmit={() => setSubmitted(input)}>
          <Group align="flex-end" gap="sm">
            <TextInput
              label="Find"
              className="grow"
              required
              maxLength={200}
              data-autofocus={find === '' || undefined}
              value={input.find}
              onChange={(event) => setInput({ ...input, find: event.currentTarget.value })}
            />
            <TextInput
              label="Replace with"
              className="grow"
              maxLength={200}
              data-autofocus
              value={input.replace}
              onChange={(event) => setInput({ ...input, replace: event.currentTarget.value })}
            />
            <Button type="submit" variant={isSubmitted ? 'default' : 'filled'} disabled={input.find === input.replace}>
              Preview changes
            </Button>
          </Group>
          <Checkbox
            mt="sm"
            label="Whole words only"
            checked={input.whole}
            onChange={({ currentTarget: { checked: whole } }) => {
              setInput({ ...input, whole });
              if (isSubmitted) setSubmitted({ ...input, whole });
            }}
          />
        </Form>
        {isSubmitted && (
          <PartialMatches matches={partialMatches[JSON.stringify(submitted)] ?? []} areSkipped={submitted.whole} />
        )}
        {isSubmitted ? (
          <PublishItems
            key={JSON.stringify(submitted)}
            queryKey={['replacement', submitted]}
            fetchProposal={async () => {
              const proposal = await fetchReplacement(submitted);
              setPartialMatches((earlier) => ({ ...earlier, [JSON.stringify(submitted)]: proposal.partialMatches }));
              return proposal;
            }}
            // A title cannot be erased from the audit log, and either text may be a password.
            title="Find and replace"
            submitLabel="Replace in"
            undoLabel="replacement"
            successMessage={(subject) => `Replaced ${submitted.find} in ${subject}.`}
            emptyMessage={`No value contains this text${submitted.whole ? ' as a whole word or number' : ''}${submitted.replace.includes(submitted.find) ? ', except as part of the replacement' : ''}. The match is case-sensitive.`}
            isInitiallySelected={false}
            onClose={onClose}
          />
        ) : (
          <p className="hint">
            Replaces text inside strings, and numbers that match exactly. Keys, field names and secrets are not changed.
          </p>
        )}
        <p className="hint">
          If many projects need the same value, keep it in one config, and share that on its Sharing tab. You then
          change it once, and a rollout tries it in all of them. The manual’s guide “Shared configs” shows how to move
          there without an outage.
        </p>
      </Stack>
    </Dialog>
  );
}
