import { memo } from 'react';
import type { ApiSchemas } from '../../api/client';
import { useDrafts } from '../../document/drafts';
import { ClampedText } from '../../ui/clamped-text';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { Table } from '../../ui/table';

interface ConfigRowsProps {
  readonly projectId: string;
  readonly configs: readonly ApiSchemas['ConfigItemDto'][];
}

export function ConfigRows({ projectId, configs }: ConfigRowsProps) {
  const keysWithDrafts = new Set(useDrafts(projectId).map(({ key }) => key));
  return (
    <Table columns={['Key', 'Schema', 'Version', 'Updated by', 'Updated']}>
      {configs.map((config) => (
        <ConfigRow key={config.key} config={config} hasDraft={keysWithDrafts.has(config.key)} />
      ))}
    </Table>
  );
}

interface ConfigRowProps {
  readonly config: ApiSchemas['ConfigItemDto'];
  readonly hasDraft: boolean;
}

/** Memoized, so that existing rows do not re-render when more are loaded. */
const ConfigRow = memo(({ config, hasDraft }: ConfigRowProps) => {
  const { projectId, key, schemaName, version, updatedBy, updatedByName, updatedAt } = config;
  return (
    <tr>
      <td className="row-link">
        <TextLink to="/projects/$projectId/configs/$key" params={{ projectId, key }} fw={600}>
          <ClampedText text={key} isCode />
        </TextLink>
        {hasDraft && <span className="mark">unpublished draft</span>}
      </td>
      <td className="col-optional">{schemaName !== null && <ClampedText text={schemaName} />}</td>
      <td className="col-narrow" data-label="Version">
        {version}
      </td>
      <td className="col-optional who">
        <Person id={updatedBy} name={updatedByName} />
      </td>
      <td className="col-narrow">
        <RelativeTime time={updatedAt} />
      </td>
    </tr>
  );
});
