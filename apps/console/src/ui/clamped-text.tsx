import { UserText } from './user-text';

/** A name in a list, clamped to two lines, with the full text as a tooltip. */
export const ClampedText = ({ text, isCode = false }: { text: string; isCode?: boolean }) => (
  <span className="clamped" title={text}>
    <UserText isCode={isCode}>{text}</UserText>
  </span>
);
