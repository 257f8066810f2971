import { TextLink } from '../ui/links';
import { Empty } from '../ui/empty';

export const NotFound = () => (
  <Empty isPage icon="search" title="Page not found">
    <TextLink to="/">All projects</TextLink>
  </Empty>
);
