import { Written } from './written-text';

/** A name in a list, clamped to two lines, with the full text as a tooltip. */
export const Brief = ({ text, isCode = false }: { text: string; isCode?: boolean }) => (
  <span className="clamped" title={text}>
    <Written isCode={isCode}>{text}</Written>
  </span>
);
