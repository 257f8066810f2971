import type { AnchorProps, ButtonProps } from '@mantine/core';
import { Anchor, Button } from '@mantine/core';
import { createLink } from '@tanstack/react-router';
import type { AnchorHTMLAttributes, ReactNode, Ref } from 'react';
import type { IconName } from './icons';
import { Icon } from './icons';

type WithAnchorProps<Props> = Props &
  Omit<AnchorHTMLAttributes<HTMLAnchorElement>, keyof Props> & { ref?: Ref<HTMLAnchorElement> };

export const TextLink = createLink((props: WithAnchorProps<AnchorProps>) => <Anchor {...props} />);
/** A link within a sentence. It is underlined, because color alone does not set it apart. */
export const InlineLink = createLink((props: WithAnchorProps<AnchorProps>) => (
  <Anchor underline="always" inherit {...props} />
));
export const ButtonLink = createLink((props: WithAnchorProps<ButtonProps>) => <Button component="a" {...props} />);

interface NavigationLinkProps {
  readonly icon: IconName;
  readonly children?: ReactNode;
}

/** A link in the navigation sidebar. */
export const NavigationLink = createLink(
  ({ icon, children, className = '', ...props }: WithAnchorProps<NavigationLinkProps>) => (
    <a {...props} className={`entry ${className}`}>
      <Icon name={icon} size={16} />
      {children}
    </a>
  ),
);
