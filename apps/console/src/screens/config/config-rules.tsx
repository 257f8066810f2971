import { useState } from 'react';
import type { Shapes } from '../../api/client';
import type { ConfigEditing } from '../../document/config-editing';
import { RulesFromValues } from '../new-config/rules-from-values';
import { PublishRules } from './publish-rules';

interface ConfigRulesProps {
  readonly current: Shapes['ConfigDto'];
  readonly editing: ConfigEditing;
  readonly onClose: () => void;
}

/** Generates a schema from the values of a config that has none, and publishes the config with it. */
export function ConfigRules(props: ConfigRulesProps) {
  const { current, editing } = props;
  const { projectId, key } = current;
  // Captured once, so that exactly what the user saw is published.
  const [{ text, values, base }] = useState(() => {
    const { text: present, parsed } = editing.document.view.get();
    const published = editing.base.get();
    return { text: present, values: parsed.root ?? published.root, base: published };
  });
  return (
    <RulesFromValues
      projectId={projectId}
      name={key}
      place={{ projectId: `rules of ${projectId}`, key }}
      values={values}
      about="Review the generated schema. Once it is published, values of another type are rejected."
    >
      {(rules) => <PublishRules {...props} rules={rules} text={text} base={base} />}
    </RulesFromValues>
  );
}
