import { json } from '@codemirror/lang-json';
import { StreamLanguage, type StreamParser } from '@codemirror/language';
import type { Extension } from '@codemirror/state';

const modes: readonly (readonly [name: RegExp, load: () => Promise<StreamParser<unknown>>])[] = [
  [/(?:^|\.)dockerfile(?:\.|$)/, async () => (await import('@codemirror/legacy-modes/mode/dockerfile')).dockerFile],
  [/\.(?:xml|xsd|xsl|plist|svg|html?)$/, async () => (await import('@codemirror/legacy-modes/mode/xml')).xml],
  [/\.ya?ml$/, async () => (await import('@codemirror/legacy-modes/mode/yaml')).yaml],
  [/\.toml$/, async () => (await import('@codemirror/legacy-modes/mode/toml')).toml],
  [/\.lua$/, async () => (await import('@codemirror/legacy-modes/mode/lua')).lua],
  [/\.(?:sh|bash)$/, async () => (await import('@codemirror/legacy-modes/mode/shell')).shell],
  [/\.sql$/, async () => (await import('@codemirror/legacy-modes/mode/sql')).standardSQL],
  [/\.py$/, async () => (await import('@codemirror/legacy-modes/mode/python')).python],
  [
    /\.(?:properties|ini|cfg|cnf|env|service|socket|timer)$|^\.env\./,
    async () => (await import('@codemirror/legacy-modes/mode/properties')).properties,
  ],
  [/\.conf$/, async () => (await import('@codemirror/legacy-modes/mode/nginx')).nginx],
];

/** Loads the syntax highlighting for a config key such as `nginx.conf`. Other keys get none. */
export async function loadLanguage(key: string): Promise<Extension> {
  const name = key.toLowerCase().replace(/\.(?:tmpl|tpl|j2)$/, '');
  if (/\.jsonc?$/.test(name)) return json();
  const load = modes.find(([pattern]) => pattern.test(name))?.[1];
  return load ? StreamLanguage.define(await load()) : [];
}
