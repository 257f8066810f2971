/** The formats in which a file can be read as config content. `text` is one string, byte for byte. */
export const formatNames = ['json', 'jsonc', 'yaml', 'yml', 'env', 'properties', 'toml', 'text'] as const;

export type FormatName = (typeof formatNames)[number];

export const isFormatName = (name: string): name is FormatName => (formatNames as readonly string[]).includes(name);

const textExtensions: ReadonlySet<string> = new Set(
  (
    'acl alloy bash cedar cer cfg cnf conf crl crt csr css csv cue gotmpl graphql groovy hcl hocon htm html ini j2 ' +
    'js jsonnet key libsonnet list lua md mustache nomad pem plist proto pub py rb rego river rules service sh ' +
    'socket sql tf tfvars timer tmpl tpl tsv txt vcl xml xsd xsl'
  ).split(' '),
);

/** Also matches variants such as `Caddyfile.prod`. */
const textFileName =
  /^(?:caddyfile|corefile|crontab|dockerfile|hosts|procfile|authorized_keys|known_hosts|sshd?_config|mime\.types|\.ht(?:access|passwd))(?:\.|$)/;

/** Returns the format that a file's name implies, or undefined if the name is not a known one. Ignores case. */
export function formatOfFileName(path: string): FormatName | undefined {
  const name = /[^\\/]*$/.exec(path.toLowerCase())?.[0] ?? '';
  const extension = /\.([^.]*)$/.exec(name)?.[1] ?? '';
  if (isFormatName(extension)) return extension;
  if (name.startsWith('.env.')) return 'env';
  return textExtensions.has(extension) || textFileName.test(name) ? 'text' : undefined;
}
