import { type ProjectFamily, useProjectFamily } from '../../ui/project-family';
import { environmentNameOf } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { MenuButton, MenuItem, MenuLink } from '../../ui/menu-button';
import { UserText } from '../../ui/user-text';
import { usePromotionTargets } from '../promotion/use-promotion-targets';
import { labelOf } from './field-names';
import { type CellAddress, type TableScope, useTable } from './table-context';

interface ProjectMenuProps extends Pick<TableScope, 'readable' | 'openDialog'> {
  readonly family: ProjectFamily;
  /** Set if there is no room for the button that adds an environment. */
  readonly offersEnvironment: boolean;
}

export const ProjectMenu = (props: ProjectMenuProps) => (
  <MenuButton className="values-more" aria-label="More actions" title="More actions" menu={<ProjectItems {...props} />}>
    <Icon name="more" />
  </MenuButton>
);

export const CellMenu = (cell: CellAddress) => (
  <MenuButton className="cell-menu" aria-label={`Actions for ${labelOf(cell)}`} menu={<CellItems {...cell} />} />
);

function ProjectItems({ family: { current }, readable, offersEnvironment, openDialog }: ProjectMenuProps) {
  const params = { projectId: current.id };
  return (
    <>
      {offersEnvironment && <MenuItem onClick={() => openDialog({ type: 'environment' })}>Add environment</MenuItem>}
      {readable.some(({ canEdit }) => canEdit) && (
        <MenuItem onClick={() => openDialog({ type: 'import' })}>Import configs</MenuItem>
      )}
      <MenuItem onClick={() => openDialog({ type: 'export' })}>Export configs</MenuItem>
      <MenuLink to="/projects/$projectId/compare" params={params} search={{ left: current.id, right: current.id }}>
        Compare with an earlier time or another project
      </MenuLink>
      <MenuLink to="/search">Find and replace</MenuLink>
      <MenuLink to="/projects/$projectId/changes" params={params}>
        Drafts and changesets
      </MenuLink>
      <MenuItem onClick={() => openDialog({ type: 'deleted' })}>Deleted configs</MenuItem>
    </>
  );
}

function CellItems({ row, column, position, field }: CellAddress) {
  const { projectId, columns, readable, openDialog } = useTable();
  const { key } = row;
  const params = { projectId: column.id, key };
  const exists = row.cells[position]?.version !== null;
  const targetIds = usePromotionTargets(useProjectFamily(projectId)).map(({ id }) => id);
  const laterStages = exists ? readable.slice(readable.findIndex(({ id }) => id === column.id) + 1) : [];
  const comparable =
    exists && (field?.differs ?? row.differs)
      ? columns.filter((_other, index) => index !== position && row.cells[index]?.version)
      : [];
  return (
    <>
      {laterStages
        .filter(({ id }) => targetIds.includes(id))
        .map((target) => (
          <MenuItem
            key={target.id}
            onClick={() => openDialog({ type: 'promote', key, sourceId: column.id, targetId: target.id })}
          >
            <UserText>Promote to {environmentNameOf(target)}</UserText>
          </MenuItem>
        ))}
      {targetIds.includes(column.id) && (
        <MenuItem onClick={() => openDialog({ type: 'promote', key, targetId: column.id })}>Promote here</MenuItem>
      )}
      {comparable.map((other) => (
        <MenuItem
          key={other.id}
          onClick={() =>
            openDialog({ type: 'diff', key, sides: columns.filter(({ id }) => id === column.id || id === other.id) })
          }
        >
          <UserText>Compare with {environmentNameOf(other)}</UserText>
        </MenuItem>
      ))}
      <MenuLink to="/projects/$projectId/configs/$key" params={params}>
        <UserText>Open in {environmentNameOf(column)}</UserText>
      </MenuLink>
      {exists && (
        <MenuLink to="/projects/$projectId/configs/$key" params={params} search={{ tab: 'history' }}>
          History
        </MenuLink>
      )}
    </>
  );
}
