// Recognizes passwords in plain text. A false alarm refuses a write, so names and values must both be plausible.

/** The words that end the name of a password, so that `password-encoder` and `token-uri` do not count. */
const passwordEnding =
  /(?:pass(?:word|wd|phrase)|(?:^| )(?:pass|pwd)|secret|token|credentials?|(?:api|access|secret|private|encrypt|encryption|signing|master) ?key|(?:^| )(?:enc|crypto|service role|encryption \w+) key|^app key|secret key base)$/;
/**
 * Names with such an ending that hold something else: a target in nginx, a Kubernetes Secret's name, a switch, or a
 * variable that a bundler ships to browsers.
 */
const otherName =
  /(?:^| )(?:(?:proxy|fastcgi|uwsgi|scgi|grpc|memcached|by|render) pass|(?:existing|pull|tls)(?: \w+)? secret)$|^(?:is|has|use|allow|require|enable|show|max|min|next public|expo public|vite|react app) /;
/** Empty values, switches, and placeholders without a default, such as `${DB_PASSWORD}`. */
const harmlessValue =
  /^(?:|true|false|yes|no|on|off|none|null|user_provided|[01]|[|>][-+]?|[{[]|\$\{[^:}]*:?\}|\$\w+|\$?\{\{.*\}\}|\$\(\w+\)|#\{.*\}#?|%\w+%|<[^<>]*>)$/i;
/** A tokenizer's special token such as `[PAD]`, or a note such as `[REDACTED]`. */
const bracketedWord = /^\[[A-Z_]+\]$/;
/** The values of the `credentials` option of `fetch`. */
const credentialsMode = /^(?:include|omit|same-origin)$/;
/** A short phrase that starts with a capital and has no digits or symbols. */
const phrase = /^[A-Z][A-Za-z']{0,20}(?: [A-Za-z']{1,20}){1,10}[.:?!]?$/;
/** The path of a file that holds the password. Base64 can start with a slash too, but has no dots. */
const filePath = /^(?:(?:[.~]{0,2}\/|file:|classpath:)[\w./-]*\.\w+|(?:\/var)?\/run\/secrets\/[\w./-]+)$/;
/** A private key, a URL with a password, or a password parameter in a connection string. */
const embeddedSecret =
  /-----BEGIN [A-Z ]*PRIVATE KEY-----|:\/\/[^\s/:@]*:[^\s/@$][^\s/@]*@|[?&;](?:password|pwd)=[^\s&;$]/i;

/** Variables such as `STRIPE_KEY` often hold something harmless, so their values must look like a credential too. */
const credentialVariable = /^[A-Z\d_]{1,60}_(?:KEY|SALT|DSN)$/;
const publicVariable = /(?:^|_)(?:PUBLIC|PUBLISHABLE|SITE|VITE|REACT_APP)_/;
/** A run of 16 characters with both letters and digits, or a URL whose user name is the credential. */
const credentialValue = /(?=[A-Za-z]{0,15}\d)(?=\d{0,15}[A-Za-z])[A-Za-z\d]{16}|^https?:\/\/\w+@/;

/** The credentials of Stripe, GitHub, GitLab and Slack. The prefix names the kind of credential, and is not secret. */
const vendorCredentials = [
  { prefix: /[sr]k_live_/, secret: /[A-Za-z\d]{10,}/ },
  { prefix: /ghp_/, secret: /[A-Za-z\d]{20,}/ },
  { prefix: /github_pat_/, secret: /[A-Za-z\d]{20}\w*/ },
  { prefix: /glpat-/, secret: /[\w-]{20}[\w.-]*/ },
  { prefix: /xox[bp]-/, secret: /\d[A-Za-z\d-]{10,}/ },
  { prefix: /hooks\.slack\.com\/services\//, secret: /T[A-Z\d]+\/B[A-Z\d]+\/[A-Za-z\d]+/ },
];
/** Matches the part of such a credential that follows its prefix. */
export const vendorSecret = new RegExp(
  vendorCredentials.map(({ prefix, secret }) => `(?<=\\b${prefix.source})${secret.source}`).join('|'),
  'g',
);
const vendorPrefix = new RegExp(vendorCredentials.map(({ prefix }) => prefix.source).join('|'));

/** The search for a prefix is much faster than the lookbehinds. */
const hasVendorCredential = (text: string): boolean => vendorPrefix.test(text) && text.search(vendorSecret) >= 0;

/** No pattern of a name is longer. A name is tested for each entry of its list, and can be very long. */
const maxNameLength = 60;

/** Turns `dbPass`, `DB_PASS` and `db.pass` into `db pass`. */
const wordsOf = (name: string): string =>
  name
    .slice(-maxNameLength)
    .replace(/([a-z\d])([A-Z])/g, '$1 $2')
    .replace(/[^a-z\d]+/gi, ' ')
    .toLowerCase();

export function isPasswordName(name: string): boolean {
  const words = wordsOf(name);
  return passwordEnding.test(words) && !otherName.test(words);
}

/** Whether the text spells out a name of several words, as in `"forgotPassword": "Forgot your password?"`. */
export function isPasswordLabel(name: string, text: string): boolean {
  if (!phrase.test(text) || !isPasswordName(name)) return false;
  const nameWords = wordsOf(name).split(' ');
  const textWords = wordsOf(text).split(' ');
  return nameWords.length > 1 && nameWords[0] === textWords[0] && nameWords.every((word) => textWords.includes(word));
}

const isHarmless = (name: string, text: string): boolean =>
  harmlessValue.test(text) ||
  filePath.test(text) ||
  bracketedWord.test(text) ||
  (credentialsMode.test(text) && wordsOf(name).endsWith('credentials')) ||
  isPasswordLabel(name, text);

export const isCredentialVariable = (name: string, text: string): boolean =>
  credentialVariable.test(name) && !publicVariable.test(name) && credentialValue.test(text) && !isHarmless(name, text);

/** Judges a field's value by its name and by well-known syntax. */
export const looksLikePassword = (name: string, text: string): boolean =>
  (isPasswordName(name) && !isHarmless(name, text)) ||
  isCredentialVariable(name, text) ||
  embeddedSecret.test(text) ||
  hasVendorCredential(text);

/** Matches, in canonical JSON, every field that `passwordEnding` or `credentialVariable` matches, and every `embeddedSecret`. */
const possiblePassword =
  /(?:pass(?:word|wd|phrase)?|pwd|secret|token|credentials?|(?:api|access|secret|private|encrypt|signing|master|enc|crypto|role|app)[^a-z\d]*key(?:[^a-z\d]*base)?|encryption[^"]{0,40}key|_(?:key|salt|dsn))":[^{]|PRIVATE KEY-----|:\/\/[^ /:@]*:[^ /@]+@|(?:password|pwd)=/i;

/** Tests a config's canonical JSON without parsing it. A config's key is the name of its whole content. */
export function mayHoldPassword(key: string, content: string): boolean {
  // A secret reference ends like the name of a password, but never holds one.
  const withoutReferences = content.replaceAll('"$secret":', '');
  return (
    possiblePassword.test(withoutReferences) ||
    vendorPrefix.test(content) ||
    (!content.startsWith('{') && (isPasswordName(key) || credentialVariable.test(key)))
  );
}
