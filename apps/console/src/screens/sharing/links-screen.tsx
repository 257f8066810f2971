import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { type Link, linksQuery } from '../../api/shares';
import { CopyableText } from '../../ui/copyable-text';
import { Empty } from '../../ui/empty';
import { fullNameOf, ProjectName } from '../../ui/environment';
import { FormDialog } from '../../ui/form-dialog';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { RowButton, Table } from '../../ui/table';
import { useChange } from '../../ui/use-change';
import { UserText } from '../../ui/user-text';
import { UnlinkDialog } from './unlink-dialog';
import { usePermission } from '../../api/use-permission';
import { linkConfig } from './share-and-link';

/** Lists the configs that other projects have shared with this one, and lets an admin link and unlink them. */
export function LinksScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/shared-configs' });
  const query = useQuery(linksQuery(projectId));
  const canLink = usePermission(projectId, 'project.update');
  const [selected, setSelected] = useState<Link>();
  const Dialog = selected?.isLinked ? UnlinkDialog : LinkDialog;
  return (
    <Screen
      title="Shared configs"
      subtitle="Configs of other projects that services here can read with their own API keys."
    >
      <QueryView query={query}>
        {(links) =>
          links.length === 0 ? (
            <Empty icon="link" title="Nothing is shared with this project">
              To share one of its own configs, open the config’s Sharing tab.
            </Empty>
          ) : (
            <Table columns={['Config', 'Owner', 'Status', 'Shared by']} hasActions={canLink}>
              {links.map((link) => (
                <tr key={`${link.key} ${link.source.projectId}`}>
                  <td>
                    {link.isLinked ? (
                      <TextLink to="/projects/$projectId/configs/$key" params={{ projectId, key: link.key }}>
                        <UserText isCode>{link.key}</UserText>
                      </TextLink>
                    ) : (
                      <UserText isCode>{link.key}</UserText>
                    )}
                  </td>
                  <td data-label="Owner">
                    <ProjectName {...link.source} />
                  </td>
                  <td>{link.isLinked ? 'linked' : 'not linked yet'}</td>
                  <td data-label="Shared by">
                    <Person id={link.createdBy} name={link.createdByName} />
                  </td>
                  {canLink && (
                    <td className="col-narrow">
                      <RowButton
                        label={link.isLinked ? 'Unlink' : 'Link'}
                        target={`${link.key} of ${fullNameOf(link.source)}`}
                        onClick={() => setSelected(link)}
                      />
                    </td>
                  )}
                </tr>
              ))}
            </Table>
          )
        }
      </QueryView>
      <p className="hint">An owner who has no role here needs this ID to share a config:</p>
      <CopyableText label="Project ID" text={projectId} />
      {selected && <Dialog projectId={projectId} link={selected} onClose={() => setSelected(undefined)} />}
    </Screen>
  );
}

interface LinkDialogProps {
  readonly projectId: string;
  readonly link: Link;
  readonly onClose: () => void;
}

function LinkDialog({ projectId, link: { key, source }, onClose }: LinkDialogProps) {
  const link = useChange((_input: undefined) => linkConfig(key, projectId, source.projectId), {
    showsErrorsInline: true,
    successMessage: () => `Linked ${key}.`,
    onDone: onClose,
  });
  return (
    <FormDialog
      title={`Link ${key}?`}
      submitLabel="Link"
      mutation={link}
      onSubmit={() => link.mutate(undefined)}
      onClose={onClose}
    >
      <p>
        This project gets a read-only copy. From then on, each change in <ProjectName {...source} /> reaches your
        services, under that project’s approvals and safeguards.
      </p>
      <p>If you already have a config with this key, it must have the same value.</p>
    </FormDialog>
  );
}
