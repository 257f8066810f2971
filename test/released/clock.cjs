// Loaded into a node with --require, to start its clock at CLOCK_STARTS_AT. Anything that the release stored with an
// expiry, such as a session or an API key in its grace period, is then still valid years later.
const RealDate = Date;
const offsetMs = RealDate.now() - RealDate.parse(process.env.CLOCK_STARTS_AT);
const now = () => RealDate.now() - offsetMs;

globalThis.Date = new Proxy(RealDate, {
  get: (target, name) => (name === 'now' ? now : Reflect.get(target, name)),
  construct: (target, args, newTarget) => Reflect.construct(target, args.length === 0 ? [now()] : args, newTarget),
  apply: () => new RealDate(now()).toString(),
});
