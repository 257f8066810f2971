import { memo } from 'react';
import type { Shapes } from '../../api/client';
import { useDrafts } from '../../document/drafts';
import { Brief } from '../../ui/brief';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { When } from '../../ui/when';

interface ConfigRowsProps {
  readonly projectId: string;
  readonly configs: readonly Shapes['ConfigItemDto'][];
}

export function ConfigRows({ projectId, configs }: ConfigRowsProps) {
  const edited = new Set(useDrafts(projectId).map(({ key }) => key));
  return (
    <table className="rows">
      <thead>
        <tr>
          <th>Key</th>
          <th>Schema</th>
          <th>Version</th>
          <th>Updated by</th>
          <th>Updated</th>
        </tr>
      </thead>
      <tbody>
        {configs.map((config) => (
          <ConfigRow key={config.key} config={config} isEdited={edited.has(config.key)} />
        ))}
      </tbody>
    </table>
  );
}

interface ConfigRowProps {
  readonly config: Shapes['ConfigItemDto'];
  readonly isEdited: boolean;
}

/** Memoized, so that existing rows do not re-render when more are loaded. */
const ConfigRow = memo(({ config, isEdited }: ConfigRowProps) => {
  const { projectId, key, schemaName, version, updatedBy, updatedByName, updatedAt } = config;
  return (
    <tr>
      <td className="row-link">
        <TextLink to="/projects/$projectId/configs/$key" params={{ projectId, key }} fw={600}>
          <Brief text={key} isCode />
        </TextLink>
        {isEdited && <span className="mark">unpublished draft</span>}
      </td>
      <td className="col-optional">{schemaName !== null && <Brief text={schemaName} />}</td>
      <td className="col-narrow" data-label="Version">
        {version}
      </td>
      <td className="col-optional who">
        <Person id={updatedBy} name={updatedByName} />
      </td>
      <td className="col-narrow">
        <When time={updatedAt} />
      </td>
    </tr>
  );
});
