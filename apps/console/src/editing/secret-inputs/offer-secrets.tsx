import type { Warning } from '@config-guardian/values';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { applyEdits, setValue } from '../../json/json-edits';
import { findNearest, kindOf, parseJson, type Path, textOf } from '../../json/json-tree';
import { referenceTo } from '../../json/secret-references';
import { useOfferRemedies } from '../publishing/remedies';
import { MoveToSecret } from './move-to-secret';
import { secretsQuery } from './secrets';

/** Unpublished content as JSON text. */
export interface EditableContent {
  readonly text: string;
  /** Must also clear any undo history, which contains the password. */
  readonly replace: (text: string) => void;
}

interface OfferSecretsProps {
  /** Returns the content that a warning is about, if the user can still edit it here. */
  readonly contentOf: (config: { readonly projectId: string; readonly key: string }) => EditableContent | undefined;
}

interface Password {
  readonly projectId: string;
  readonly key: string;
  readonly path: Path;
  readonly value: string;
  readonly content: EditableContent;
}

/** Leaves out a text of several lines, which needs a template, because a secret would hide all of it. */
function findPassword(warning: Warning, contentOf: OfferSecretsProps['contentOf']): Password | undefined {
  const { code, projectId, key, pointer = '' } = warning;
  if (code !== 'plain-password' || key === undefined) return undefined;
  const content = contentOf({ projectId, key });
  const root = content && parseJson(content.text).root;
  if (!content || !root) return undefined;
  const { json, path } = findNearest(root, pointer);
  if (kindOf(json) === 'number') return { projectId, key, path, value: textOf(json), content };
  const { value } = json.node as { readonly value?: unknown };
  return typeof value === 'string' && !value.includes('\n') ? { projectId, key, path, value, content } : undefined;
}

/** Adds a button to each `plain-password` warning, which moves the value to a secret and references that instead. */
export function OfferSecrets({ contentOf }: OfferSecretsProps) {
  const [chosen, setChosen] = useState<Password>();
  useOfferRemedies((warning) => {
    const password = findPassword(warning, contentOf);
    return password && { label: 'Make it a secret', run: () => setChosen(password) };
  });
  return chosen && <MovePassword password={chosen} onClose={() => setChosen(undefined)} />;
}

function MovePassword({ password, onClose }: { readonly password: Password; readonly onClose: () => void }) {
  const { projectId, key, path, value, content } = password;
  const { data: secrets = [], isPending } = useQuery(secretsQuery(projectId));
  if (isPending) return null;
  const setReference = (name: string): void => {
    content.replace(applyEdits(content.text, setValue(content.text, path, referenceTo(name))));
    onClose();
  };
  return (
    <MoveToSecret
      projectSecrets={{ projectId, secrets }}
      path={[key, ...path]}
      text={value}
      onMoved={setReference}
      onClose={onClose}
    />
  );
}
