import { readFileSync } from 'node:fs';
import { readGuide } from '../../support/docs/guide-reader';

export const page = 'docs/clients/java.md';

/** Returns the page's first code block with this info string, such as `xml` or `java Shop.java`. */
export function codeBlock(info: string): string {
  const [, code] = new RegExp(`^\`\`\`${info}\\n(.*?)^\`\`\``, 'ms').exec(readGuide(page)) ?? [];
  if (code === undefined) throw new Error(`${page} has no code block "${info}"`);
  return code;
}

/** The page starts from a Spring Boot project, which the example's POM stands in for. */
export function pomWithDocumentedDependency(): string {
  const pom = readFileSync('examples/spring/pom.xml', 'utf8');
  return pom.replace(/<dependency>\s*<groupId>invalid\.configguardian.*?<\/dependency>/s, codeBlock('xml'));
}
