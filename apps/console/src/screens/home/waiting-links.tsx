import { useQuery } from '@tanstack/react-query';
import { lazy, Suspense, useState } from 'react';
import { formatCount } from '@config-guardian/values';
import { type WaitingLink, waitingLinksQuery } from '../../api/overview';
import { RowButton } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { HomeSection } from './home-section';
import { QueryError } from '../../ui/query-view';

const LinkTogether = lazy(async () => ({ default: (await import('../sharing/link-together')).LinkTogether }));

/** The environments of one owner count as one offer. */
const offerOf = ({ key, source }: WaitingLink): string => `${key} from ${source.projectName}`;

/** The shared configs that wait for the user to link them, with one row for each config. */
export function WaitingLinks() {
  const { data: links = [], error, refetch } = useQuery(waitingLinksQuery());
  const [selected, setSelected] = useState<readonly WaitingLink[]>();
  const offers = [...new Set(links.map(offerOf))].sort();
  return (
    <>
      <QueryError title="Could not load the shared configs" query={{ error, refetch }} />
      {offers.length > 0 && (
        <HomeSection title="Waiting for you to link">
          <ul className="home-list">
            {offers.map((offer) => {
              const offered = links.filter((link) => offerOf(link) === offer);
              return (
                <li key={offer} className="home-offer">
                  <div>
                    <b>
                      <UserText>{offer}</UserText>
                    </b>
                    <div className="home-meta">Shared with {formatCount(offered.length, 'environment')}</div>
                  </div>
                  <RowButton label="Link…" target={offer} onClick={() => setSelected(offered)} />
                </li>
              );
            })}
          </ul>
        </HomeSection>
      )}
      <Suspense>{selected && <LinkTogether links={selected} onClose={() => setSelected(undefined)} />}</Suspense>
    </>
  );
}
