import { Button, Group, Modal, Stack, TextInput } from '@mantine/core';
import type { FormEvent } from 'react';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { PublishItems } from '../changes/publish-items';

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
  const [typed, setTyped] = useState<Replacement>({ find, replace: '' });
  const [wanted, setWanted] = useState<Replacement>();
  const isWanted = wanted?.find === typed.find && wanted.replace === typed.replace;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    setWanted(typed);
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
              value={typed.find}
              onChange={(event) => setTyped({ ...typed, find: event.currentTarget.value })}
            />
            <TextInput
              label="Replace with"
              className="grow"
              maxLength={200}
              data-autofocus
              value={typed.replace}
              onChange={(event) => setTyped({ ...typed, replace: event.currentTarget.value })}
            />
            <Button type="submit" variant={isWanted ? 'default' : 'filled'} disabled={typed.find === typed.replace}>
              Preview changes
            </Button>
          </Group>
        </form>
        {isWanted ? (
          <PublishItems
            key={JSON.stringify(wanted)}
            name={['replacement', wanted]}
            propose={() => dataOf(api.POST('/v1/replacements', { body: wanted }))}
            title={`Replace ${wanted.find} with ${wanted.replace || 'nothing'}`}
            verb="Replace in"
            noun="replacement"
            done={(what) => `Replaced ${wanted.find} in ${what}.`}
            nothing="No value contains this text. The match is case-sensitive."
            isAllChosen={false}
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
