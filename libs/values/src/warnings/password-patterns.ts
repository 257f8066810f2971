/** Matches the end of a name, so that `password-encoder` and `token-uri` do not count. */
const secretName =
  /(?:pass(?:word|wd|phrase)|(?:^|[^a-z])(?:pass|pwd)|secret|token|credentials?|(?:api|access|secret|private|encrypt|encryption|signing)[-_. ]?key)$/i;
/** Empty values, switches and placeholders without a default, such as `${DB_PASSWORD}`. */
const harmlessValue = /^(?:|true|false|null|[|>][-+]?|[{[]|\$\{[^:}]*:?\}|\$\w+|\{\{.*\}\})$/i;
/** A private key, a URL with a password, or a password parameter in a connection string. */
const embeddedSecret =
  /-----BEGIN [A-Z ]*PRIVATE KEY-----|:\/\/[^\s/:@]*:[^\s/@$][^\s/@]*@|[?&;](?:password|pwd)=[^\s&;$]/i;

/** No ending in `secretName` is longer. A name is tested for each entry of its list, and can be very long. */
const maxEndingLength = 20;

export const isPasswordName = (name: string): boolean => secretName.test(name.slice(-maxEndingLength));

/** Judges a field's value by its name and by well-known syntax. */
export const looksLikePassword = (name: string, text: string): boolean =>
  (isPasswordName(name) && !harmlessValue.test(text)) || embeddedSecret.test(text);
