import { formatCount } from '@config-guardian/values';
import { useQuery } from '@tanstack/react-query';
import type { ApiSchemas } from '../../api/client';
import { isInEffect, sharesQuery } from '../../api/shares';
import { ProjectName } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { InlineLink } from '../../ui/links';
import { useCanOpen } from '../../api/use-permission';

type Config = ApiSchemas['ConfigDto'];

/** Names the owner of a copy, or counts the consumers of a source. Renders nothing for other configs. */
export const SharingNotice = ({ current: { projectId, key, source } }: { readonly current: Config }) =>
  source ? (
    <CopyNotice projectId={projectId} configKey={key} source={source} />
  ) : (
    <SourceNotice projectId={projectId} configKey={key} />
  );

interface NoticeProps {
  readonly projectId: string;
  readonly configKey: string;
}

function CopyNotice({
  projectId,
  configKey,
  source,
}: NoticeProps & { readonly source: NonNullable<Config['source']> }) {
  const canOpen = useCanOpen();
  return (
    <div>
      <Icon name="link" size={15} />
      <span className="grow">
        This is a read-only copy of version {source.version} in <ProjectName {...source} />.{' '}
        {canOpen(source.projectId) ? (
          <InlineLink to="/projects/$projectId/configs/$key" params={{ projectId: source.projectId, key: configKey }}>
            Open the source
          </InlineLink>
        ) : (
          'Ask an editor there to change it.'
        )}
      </span>
      <InlineLink to="/projects/$projectId/shared-configs" params={{ projectId }}>
        Shared configs
      </InlineLink>
    </div>
  );
}

function SourceNotice({ projectId, configKey: key }: NoticeProps) {
  const { data: shares = [] } = useQuery(sharesQuery(projectId, key));
  const count = shares.filter(isInEffect).length;
  if (count === 0) return null;
  return (
    <div>
      <Icon name="link" size={15} />
      <span className="grow">
        <b>This config is shared.</b> A change also reaches{' '}
        <InlineLink to="/projects/$projectId/configs/$key" params={{ projectId, key }} search={{ tab: 'sharing' }}>
          {formatCount(count, 'linked project')}
        </InlineLink>
        .
      </span>
    </div>
  );
}
