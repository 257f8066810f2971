import { Anchor, type AnchorProps, Button, type ButtonProps } from '@mantine/core';
import { createLink } from '@tanstack/react-router';
import type { AnchorHTMLAttributes, ReactNode, Ref } from 'react';
import { Icon, type IconName } from './icons';
import { UserText } from './user-text';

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

/** The link from a detail screen to its list, for the `back` of a `Screen`. */
export const BackLink = createLink(({ label, ...props }: WithAnchorProps<{ readonly label: string }>) => (
  <div className="back">
    <Icon name="back" size={14} />
    <Anchor inherit {...props}>
      {label}
    </Anchor>
  </div>
));

interface ConfigLinkProps extends Pick<AnchorProps, 'fw' | 'underline' | 'inherit'> {
  readonly config: { readonly projectId: string; readonly key: string };
  readonly search?: { readonly tab: 'history'; readonly from?: number; readonly to?: number };
}

/** A config's key, as a link to the config. */
export const ConfigLink = ({ config: { projectId, key }, ...props }: ConfigLinkProps) => (
  <TextLink to="/projects/$projectId/configs/$key" params={{ projectId, key }} {...props}>
    <UserText isCode>{key}</UserText>
  </TextLink>
);

interface RequestLinkProps {
  readonly projectId: string;
  readonly requestId: string;
  readonly label: string;
}

export const RequestLink = ({ label, ...params }: RequestLinkProps) => (
  <InlineLink to="/projects/$projectId/requests/$requestId" params={params}>
    <UserText>{label}</UserText>
  </InlineLink>
);
