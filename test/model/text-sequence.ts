// Random sequences of writes to a text config. The model knows nothing of diffs: it treats the text as numbered slots,
// each of which holds a line or none, and applies the rules for the fields of an object to them.
import assert from 'node:assert/strict';
import { Random } from '../sim/random';
import { adminEmail, unique } from '../support/node/world';
import type { ControlledNode } from './node';
import { isRefusedRisk } from './risks';

type Slots = readonly (number | undefined)[];

interface Edit {
  readonly before: Slots;
  readonly after: Slots;
}

interface Proposal extends Edit {
  readonly id: string;
  readonly hash: string;
  readonly needsUpdate: boolean;
}

const minuteMs = 60_000;
const slotCount = 6;

const changedSlots = ({ before, after }: Edit): number[] => [...before.keys()].filter((n) => before[n] !== after[n]);

/** Every third slot may be empty, and has fixed lines around it. The two slots after it are adjacent. */
const render = (slots: Slots): string =>
  slots
    .map((value, n) => (value === undefined ? '' : `key${n} = ${value}\n`) + (n % 3 === 1 ? '' : `# ${n}\n`))
    .join('');

export class TextSequence {
  readonly steps: string[] = [];
  readonly #random: Random;
  readonly #ids = { base: '', environment: '' };
  #slots: Slots = [undefined, 1, 2, undefined, 4, 5];
  /** The slots that never held a line. A line that was removed returns only through undo or expiry. */
  readonly #unused = new Set([0, 3]);
  #nextValue = slotCount;
  /** For each temporary slot: when it expires, and the value that returns then. */
  readonly #temporary = new Map<number, { readonly until: number; readonly original: number | undefined }>();
  readonly #undoable: (Edit & { readonly index: number })[] = [];
  readonly #pending: Proposal[] = [];
  #environment = { promoted: this.#slots, slots: this.#slots, ending: '\n' };

  constructor(
    private readonly node: ControlledNode,
    private readonly seed: number,
  ) {
    this.#random = new Random(seed);
  }

  async run(stepCount: number): Promise<void> {
    const schema = await this.#call<{ id: string }>('POST', '/v1/schemas', { name: unique('text'), content: {} });
    const { id } = await this.#call<{ id: string }>('POST', '/v1/projects', { name: unique('text') });
    const config = { key: 'conf', schemaId: schema.id, content: this.#contentOf(this.#slots) };
    await this.#call('POST', `/v1/projects/${id}/configs`, config);
    const environment = await this.#call<{ id: string }>('POST', `/v1/projects/${id}/environments`, { name: 'live' });
    Object.assign(this.#ids, { base: id, environment: environment.id });
    await this.#promote();
    const operations = [this.#edit, this.#editTemporarily, this.#undo, this.#propose, this.#publish, this.#wait];
    while (this.steps.length < stepCount) {
      const others = this.#random.happens(0.3) ? [this.#override] : [this.#promote, this.#promote];
      await this.#random.pick([...operations, ...others])!.call(this);
      await this.#compare();
    }
    await this.#wait(10 * minuteMs);
    await this.#compare();
  }

  #contentOf(slots: Slots, projectId = this.#ids.base): unknown {
    const ending = projectId === this.#ids.base ? '\n' : this.#environment.ending;
    const text = render(slots).replaceAll('\n', ending);
    return this.seed % 2 === 0 ? text : { $template: text };
  }

  async #compare(): Promise<void> {
    for (const [id, slots] of [
      [this.#ids.base, this.#slots],
      [this.#ids.environment, this.#environment.slots],
    ] as const)
      assert.deepEqual((await this.#read(id)).content, this.#contentOf(slots, id));
  }

  #anEdit(name: string): Edit {
    const after = [...this.#slots];
    for (const n of new Set([0, 1].map(() => this.#random.pick([...after.keys()])!)))
      if (after[n] !== undefined || this.#unused.delete(n))
        after[n] = after[n] !== undefined && n % 3 === 0 && this.#random.happens(0.3) ? undefined : this.#nextValue++;
    if (after.every((value, n) => value === this.#slots[n])) after[1] = this.#nextValue++;
    this.steps.push(`${name} ${this.#slots.join()} -> ${after.join()}`);
    return { before: this.#slots, after };
  }

  #itemsFor(slots: Slots, projectId = this.#ids.base): object[] {
    const patch = [{ op: 'replace', path: '', value: this.#contentOf(slots, projectId) }];
    return [{ projectId, key: 'conf', operation: 'patch', patch }];
  }

  #write(n: number, value: number | undefined): void {
    if (this.#slots[n] !== value) this.#temporary.delete(n);
    this.#slots = this.#slots.with(n, value);
  }

  async #edit(): Promise<void> {
    const edit = this.#anEdit('edit');
    const takesOver = changedSlots(edit).some((n) => this.#temporary.has(n));
    const input = { title: 'Edit', items: this.#itemsFor(edit.after) };
    const { index } = await this.#call<{ index: number }>('POST', '/v1/changesets', input);
    for (const n of changedSlots(edit)) this.#write(n, edit.after[n]);
    if (!takesOver) this.#undoable.push({ ...edit, index });
  }

  async #editTemporarily(): Promise<void> {
    const edit = this.#anEdit('edit temporarily');
    const until = this.node.now + this.#random.pick([2, 3, 5])! * minuteMs;
    await this.#open(this.#itemsFor(edit.after), { until: new Date(until).toISOString() });
    for (const n of changedSlots(edit)) {
      const { original } = this.#temporary.get(n) ?? { original: edit.before[n] };
      this.#write(n, edit.after[n]);
      if (original !== edit.after[n]) this.#temporary.set(n, { until, original });
    }
  }

  async #wait(durationMs = minuteMs): Promise<void> {
    this.steps.push('wait');
    await this.node.advanceTo(this.node.now + durationMs);
    for (const [n, { until, original }] of this.#temporary) if (until <= this.node.now) this.#write(n, original);
  }

  async #undo(): Promise<void> {
    const [change] = this.#undoable.splice(-this.#random.pick([1, 2, 3])!, 1);
    if (!change) return;
    const { index, before, after } = change;
    this.steps.push(`undo ${before.join()} -> ${after.join()}`);
    type Plan = { items: object[]; leftAlone: { lines?: number[] }[] };
    const { items, leftAlone } = await this.#call<Plan>('POST', `/v1/activity/${index}/undo`, {});
    const conflicts = changedSlots(change).filter((n) => ![before[n], after[n]].includes(this.#slots[n]));
    const lines = render(this.#slots).split('\n');
    const reported = leftAlone.flatMap((part) => part.lines ?? []).map((line) => lines[line - 1]);
    assert.equal(leftAlone.length > 0, conflicts.length > 0);
    for (const n of conflicts)
      if (this.#slots[n] !== undefined) assert.ok(reported.includes(`key${n} = ${this.#slots[n]}`), reported.join());
    if (items.length > 0) await this.#call('POST', '/v1/changesets', { title: 'Undo', reverts: index, items });
    for (const n of changedSlots(change)) if (!conflicts.includes(n)) this.#write(n, before[n]);
  }

  /** Half of the change requests hold the whole content, and so must be updated before they are published. */
  async #propose(): Promise<void> {
    const edit = this.#anEdit('propose');
    const { version: expectedVersion } = await this.#read(this.#ids.base);
    const update = { operation: 'update', content: this.#contentOf(edit.after), expectedVersion };
    const isPatch = this.#random.happens(0.5);
    const items = isPatch ? this.#itemsFor(edit.after) : [{ projectId: this.#ids.base, key: 'conf', ...update }];
    const { id, hash } = await this.#open(items);
    this.#pending.push({ ...edit, id, hash, needsUpdate: !isPatch || this.#random.happens(0.3) });
  }

  async #publish(): Promise<void> {
    const proposal = this.#pending.shift();
    if (!proposal) return;
    const { id, before, after, needsUpdate } = proposal;
    const slots = changedSlots(proposal);
    // Whether a change request that has nothing left to do can be published is not a matter of lines.
    if (slots.every((n) => this.#slots[n] === after[n])) return;
    this.steps.push(`${needsUpdate ? 'update and ' : ''}publish ${before.join()} -> ${after.join()}`);
    let response = { status: 200, body: { hash: proposal.hash, state: 'open' } };
    for (const action of needsUpdate ? ['update', 'publish'] : ['publish'])
      if (response.status < 300 && response.body.state !== 'published')
        response = await this.#send('POST', `/v1/requests/${id}/${action}`, { hash: response.body.hash });
    const fits = slots.every((n) => [before[n], after[n]].includes(this.#slots[n]));
    assert.equal(
      response.status < 300 ? 'published' : response.status,
      fits ? 'published' : 409,
      JSON.stringify(response.body),
    );
    if (fits) for (const n of slots) this.#write(n, after[n]);
  }

  async #override(): Promise<void> {
    this.steps.push('override');
    const { promoted, slots } = this.#environment;
    // Promotions must keep the line endings of the environment.
    const ending = this.#nextValue % 2 === 0 ? '\r\n' : '\n';
    this.#environment = { promoted, slots: slots.with(5, this.#nextValue++), ending };
    const items = this.#itemsFor(this.#environment.slots, this.#ids.environment);
    await this.#call('POST', '/v1/changesets', { title: 'Override', items });
  }

  async #promote(): Promise<void> {
    const options = this.#random.pick([{ mergeText: false }, {}, {}, { keepConflicts: true }])!;
    this.steps.push(`promote ${JSON.stringify(options)}`);
    const path = `/v1/projects/${this.#ids.environment}/promotions`;
    const { unmerged } = await this.#call<{ unmerged: { reason: string }[] }>('POST', path, options);
    const { promoted, slots } = this.#environment;
    const overridden = changedSlots({ before: promoted, after: slots });
    const incoming = this.#temporary.size > 0 ? [] : changedSlots({ before: promoted, after: this.#slots });
    let reason: string | undefined;
    if (options.mergeText === false)
      reason = incoming.length > 0 && overridden.length > 0 ? 'not-requested' : undefined;
    else if (!options.keepConflicts && incoming.some((n) => overridden.includes(n))) reason = 'conflict';
    assert.equal(unmerged[0]?.reason, reason);
    if (reason || incoming.length === 0) return;
    const merged = this.#slots.map((value, n) => (overridden.includes(n) ? slots[n] : value));
    this.#environment = { ...this.#environment, promoted: this.#slots, slots: merged };
  }

  #open(items: object[], options = {}): Promise<{ id: string; hash: string }> {
    return this.#call('POST', '/v1/requests', { title: 'Change', items, ...options });
  }

  #read(projectId: string): Promise<{ content: unknown; version: number }> {
    return this.#call('GET', `/v1/projects/${projectId}/configs/conf`);
  }

  async #send<Body>(method: string, path: string, input?: object) {
    const session = await this.node.sessionOf(adminEmail);
    const response = await this.node.send<Body>(session, method, path, input);
    // These sequences edit lines next to temporary ones, and promote conflicting texts, on purpose.
    return isRefusedRisk(response)
      ? this.node.send<Body>(session, method, `${path}?accept=expiry-changed,promotion-incomplete`, input)
      : response;
  }

  async #call<Body>(method: string, path: string, input?: object): Promise<Body> {
    const { status, body } = await this.#send<Body>(method, path, input);
    assert.ok(status < 300, `${method} ${path} returned ${status} ${JSON.stringify(body)}`);
    return body;
  }
}
