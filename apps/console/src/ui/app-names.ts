// The server names the app of a consumer `shop/production:web`, and its instance `shop/production:web/web-1`. Programs
// and `cg` use these names, and the console spells them out.

interface LocatedApp {
  readonly app: string;
  /** The name of its project, if it reads a linked copy of a shared config. */
  readonly consumer?: string | undefined;
}

/** Returns `web in shop/production`, or `shop in production` for an app that is named like its project. */
export function describeApp({ app, consumer }: LocatedApp): string {
  if (consumer === undefined || consumer === app) return app;
  return `${app} in ${consumer.startsWith(`${app}/`) ? consumer.slice(app.length + 1) : consumer}`;
}

const escapeRegExp = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`);

/** A name does not end in a dot, which belongs to the sentence. */
const name = String.raw`[\p{L}\p{N}_.-]*[\p{L}\p{N}_]`;

/** Spells out the names in a sentence of the server. Consumers that are environments are recognized without `apps`. */
export function spellOutApps(text: string, apps: readonly LocatedApp[] = []): string {
  const consumers = new Set(apps.flatMap(({ consumer }) => consumer ?? []));
  const consumerPattern = [...Array.from(consumers, escapeRegExp), `${name}/${name}`].join('|');
  const pattern = new RegExp(String.raw`(?<=^|\s)(${consumerPattern}):(?=\p{L})(${name})(?:/(${name}))?`, 'gu');
  return text.replace(pattern, (_match, consumer: string, app: string, instance: string | undefined) => {
    const described = describeApp({ app, consumer });
    return instance === undefined ? described : `${instance} of ${described}`;
  });
}
