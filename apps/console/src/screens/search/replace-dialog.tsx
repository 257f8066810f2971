import { Button, Group, Modal, Stack, TextInput } from '@mantine/core';
import type { FormEvent } from 'react';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { PublishItems } from '../drafts/publish-items';

interface ReplaceDialogProps {
  /** The current search query. */
  readonly find: string;
  readonly onClose: () => void;
}

interface Replacement {
  readonly find: string;
  readonly replace: string;
}

/** Finds and replaces text in config values across all projects, with a preview. */
export function ReplaceDialog({ find, onClose }: ReplaceDialogProps) {
  const [input, setInput] = useState<Replacement>({ find, replace: '' });
  const [submitted, setSubmitted] = useState<Replacement>();
  const isSubmitted = submitted?.find === input.find && submitted.replace === input.replace;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    setSubmitted(input);
  };
  return (
    <Modal opened onClose={onClose} size="xl" title="Replace in all projects">
      <Stack>
        <form onSubmit={submit}>
          <Group align="flex-end" gap="sm">
            <TextInput
              label="Find"
              className="grow"
              required
              withAsterisk={false}
              maxLength={200}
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
        </form>
        {isSubmitted ? (
          <PublishItems
            key={JSON.stringify(submitted)}
            queryKey={['replacement', submitted]}
            fetchProposal={() => dataOf(api.POST('/v1/replacements', { body: submitted }))}
            title={`Replace ${submitted.find} with ${submitted.replace || 'nothing'}`}
            submitLabel="Replace in"
            undoLabel="replacement"
            successMessage={(subject) => `Replaced ${submitted.find} in ${subject}.`}
            emptyMessage="No value contains this text. The match is case-sensitive."
            isInitiallySelected={false}
            onClose={onClose}
          />
        ) : (
          <p className="hint">
            Replaces text inside strings, and numbers that match exactly. Keys, field names and secrets are not changed.
          </p>
        )}
      </Stack>
    </Modal>
  );
}
