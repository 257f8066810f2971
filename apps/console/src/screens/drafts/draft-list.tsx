import { useQuery } from '@tanstack/react-query';
import { projectQuery, schemaQuery } from '../../api/queries';
import { deleteDraft, draftIdOf, type StoredDraft } from '../../editing/document/drafts';
import { RequestProject } from '../../editing/publishing/request-project';
import { ConfirmButton } from '../../ui/confirm-button';
import { CopyableText } from '../../ui/copyable-text';
import { TextLink } from '../../ui/links';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';

/** Lists drafts of any kind, each with a link to its form, or with its text if its project cannot be opened. */
export const DraftList = ({ drafts }: { readonly drafts: readonly StoredDraft[] }) => (
  <Table columns={['Draft', 'Project']} hasActions>
    {drafts.map((draft) => (
      <DraftRow key={draftIdOf(draft)} draft={draft} />
    ))}
  </Table>
);

function DraftRow({ draft }: { readonly draft: StoredDraft }) {
  const schemaId = draft.kind === 'schema' ? draft.schemaId : '';
  const { data: schema } = useQuery({ ...schemaQuery(schemaId), enabled: schemaId !== '' });
  const projectId = 'projectId' in draft ? draft.projectId : '';
  const { isLoadingError: isOrphaned } = useQuery({ ...projectQuery(projectId), enabled: projectId !== '' });
  const { label, link } = describeDraft(draft, schema?.name);
  return (
    <tr>
      <td className="col-wide">
        {isOrphaned ? (
          <>
            <UserText>{label}</UserText>
            <CopyableText label={`draft of ${label}`} text={draft.text} />
          </>
        ) : (
          <TextLink {...link}>
            <UserText>{label}</UserText>
          </TextLink>
        )}
      </td>
      <td>{isOrphaned ? 'Cannot be opened' : projectId && <RequestProject projectId={projectId} />}</td>
      <td className="col-narrow">
        <ConfirmButton
          label="Discard"
          target={label}
          message="Your unpublished edits will be lost."
          onConfirm={() => deleteDraft(draft)}
        />
      </td>
    </tr>
  );
}

function describeDraft(draft: StoredDraft, schemaName = '') {
  const { key = '', name = '' } = draft.fields ?? {};
  switch (draft.kind) {
    case undefined: {
      const params = { projectId: draft.projectId, key: draft.key };
      return { label: draft.key, link: { to: '/projects/$projectId/configs/$key', params } } as const;
    }
    case 'new-config': {
      const params = { projectId: draft.projectId };
      return { label: `New config ${key}`, link: { to: '/projects/$projectId/new-config', params } } as const;
    }
    case 'schema': {
      const params = { schemaId: draft.schemaId };
      return { label: `Schema ${schemaName}`, link: { to: '/schemas/$schemaId', params } } as const;
    }
    case 'new-schema':
      return { label: `New schema ${name}`, link: { to: '/new-schema' } } as const;
  }
}
