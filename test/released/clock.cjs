// Loaded into a node with --require, to start its clock at CLOCK_STARTS_AT. Anything that the release stored with an
// expiry, such as a session or an API key in its grace period, is then still valid years later.
const Real = Date;
const behind = Real.now() - Real.parse(process.env.CLOCK_STARTS_AT);
const now = () => Real.now() - behind;

globalThis.Date = new Proxy(Real, {
  get: (target, name) => (name === 'now' ? now : Reflect.get(target, name)),
  construct: (target, given, as) => Reflect.construct(target, given.length === 0 ? [now()] : given, as),
  apply: () => new Real(now()).toString(),
});
