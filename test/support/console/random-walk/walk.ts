import { Random } from '../../../sim/random';
import type { Session } from '../../node/remote-world';
import type { Field } from './fields';
import type { Form, ServerRecord, Values } from './forms';
import type { Walker } from './walker';

/** The state that the walk tracks for one user. */
interface Participant {
  readonly session: Session;
  readonly walker: Walker;
  /** The form on the user's screen. */
  form: Form | undefined;
  /** The input since that form was opened. */
  typed: Values;
  /** The values that this user has typed and not saved, also in abandoned forms. */
  readonly unsaved: Set<string>;
  /** The values that this user has seen, or whose change the console has pointed out. */
  readonly known: Set<string>;
  /** How often the user can go back without leaving the console. */
  historyDepth: number;
}

/** Every typed value is a new number with this many digits, so it can be found in a page's text. */
const typedValuePattern = /\b\d{7}\b/g;
const invalidInteger = '1,5';
/** The first submit may only reveal a conflict, and the second may only confirm the merged result. */
const maxSubmits = 3;
let lastTypedValue = 1_000_000;

/**
 * Users fill in, submit and abandon forms at random. These rules must hold:
 *
 * - The server changes only when a form is submitted, and then holds what the user typed and the form showed.
 * - A field that the user did not touch keeps its value, and no value is replaced that the user has not seen.
 * - An open form keeps its input, also when it is rejected.
 * - A form that shows abandoned input offers to discard it, and the Drafts screen lists every draft.
 */
export class Walk {
  readonly steps: string[] = [];
  readonly #random: Random;
  readonly #participants: readonly Participant[];
  readonly #stored = new Map<ServerRecord, Values>();

  constructor(
    seed: number,
    private readonly forms: readonly Form[],
    users: readonly { readonly session: Session; readonly walker: Walker }[],
  ) {
    this.#random = new Random(seed);
    this.#participants = users.map((user) => ({
      ...user,
      form: undefined,
      typed: {},
      unsaved: new Set(),
      known: new Set(),
      historyDepth: 0,
    }));
  }

  /** Visits each form once, in random order. The users stay on it for a while, because conflicts need that. */
  async run(stepsPerForm: number): Promise<void> {
    for (const { record } of this.forms) this.#stored.set(record, await record.read());
    for (const focus of this.#random.shuffle(this.forms)) {
      const users = this.#participants.filter((user) => canOpen(user, focus));
      // Everyone starts with an edit, so that most submits meet a colleague's change.
      for (const user of users) await this.#step(user, focus);
      for (let step = 0; step < stepsPerForm; step++) await this.#step(this.#pick(users), focus);
      await this.#complete(this.#pick(users), focus);
    }
    for (const { walker } of this.#participants) expect(await walker.hasHiddenDrafts()).toBe(false);
    await this.#expectUnchanged([...this.#stored.keys()]);
  }

  async #step(user: Participant, focus: Form): Promise<void> {
    const formsOfRecord = this.forms.filter(({ record }) => record === focus.record);
    const form = user.form && formsOfRecord.includes(user.form) ? user.form : this.#pick(formsOfRecord);
    if (form !== user.form) await this.#open(user, form);
    await this.#expectInputKept(user, form);
    await this.#act(user, form);
    await this.#expectUnchanged([focus.record]);
  }

  /** Whatever has happened to the form, valid input can be saved after merging. */
  async #complete(user: Participant, form: Form): Promise<void> {
    if (form !== user.form) await this.#open(user, form);
    for (const field of form.fields) await this.#type(user, field, this.#validTextOf(field));
    for (let attempt = 0; attempt < maxSubmits && user.form; attempt++) await this.#submit(user, form);
    expect({ unsavedForm: user.form?.name }).toEqual({ unsavedForm: undefined });
  }

  #act(user: Participant, form: Form): Promise<void> {
    const draw = this.#random.next();
    const hasTyped = Object.keys(user.typed).length > 0;
    if (!hasTyped || draw < 0.25) return this.#typeAnything(user, this.#pick(form.fields));
    if (draw < 0.7) return this.#submit(user, form);
    return this.#pick([
      () => this.#goBack(user),
      () => this.#reload(user),
      () => this.#open(user, this.#pick(this.forms.filter((other) => canOpen(user, other)))),
    ])();
  }

  async #open(user: Participant, form: Form): Promise<void> {
    this.#log(user, `opens ${form.name}`);
    // A screen may keep its state when only the URL's query changes, so the user leaves it first.
    await user.walker.goTo('/account');
    await user.walker.goTo(form.path);
    user.historyDepth += 2;
    await this.#arrive(user);
  }

  async #goBack(user: Participant): Promise<void> {
    if (user.historyDepth === 0) return;
    this.#log(user, 'goes back');
    await user.walker.goBack();
    user.historyDepth -= 1;
    await this.#arrive(user);
  }

  async #reload(user: Participant): Promise<void> {
    this.#log(user, 'reloads');
    await user.walker.reload();
    await this.#arrive(user);
  }

  async #arrive(user: Participant): Promise<void> {
    const { walker } = user;
    const form = this.forms.find(({ path }) => path === walker.path);
    user.form = form;
    user.typed = {};
    if (!form) return;
    await form.reveal?.(walker);
    await walker.settle();
    if (form.record.isSecret) this.#inform(user, form);
    const shown = await this.#look(user, form);
    const restored = Object.entries(shown).filter(([, value]) => user.unsaved.has(value));
    if (restored.length === 0) return;
    await walker.button(/^(Discard|Review drafts)/).waitFor();
    user.typed = Object.fromEntries(restored);
  }

  #typeAnything(user: Participant, field: Field): Promise<void> {
    const isInvalid = field.isInteger && this.#random.happens(0.2);
    return this.#type(user, field, isInvalid ? invalidInteger : this.#validTextOf(field));
  }

  #validTextOf({ choices }: Field): string {
    return choices ? this.#pick(choices) : String(++lastTypedValue);
  }

  async #type(user: Participant, field: Field, text: string): Promise<void> {
    this.#log(user, `types ${text} as ${field.name}`);
    await field.type(user.walker, text);
    await user.walker.settle();
    user.typed = { ...user.typed, [field.name]: text };
    if (text.match(typedValuePattern)) user.unsaved.add(text);
    user.known.add(text);
  }

  async #submit(user: Participant, form: Form): Promise<void> {
    const { walker } = user;
    const shown = await this.#look(user, form);
    this.#log(user, `submits ${JSON.stringify(shown)}`);
    walker.acceptedWrites.length = 0;
    await form.submit(walker);
    await walker.settle();
    if (walker.acceptedWrites.some((path) => form.writePath.test(path))) await this.#checkSaved(user, form, shown);
    else await this.#handleRejection(user, form);
  }

  async #checkSaved(user: Participant, { record }: Form, shown: Values): Promise<void> {
    const before = this.#stored.get(record) ?? {};
    const after = await record.read();
    this.#log(user, `saved ${JSON.stringify(after)}`);
    expect(after).toEqual(record.remove ? shown : { ...before, ...user.typed });
    const replaced = Object.entries(before).flatMap(([field, value]) => (after[field] === value ? [] : [value]));
    const unseen = replaced.filter((value) => value.match(typedValuePattern) && !user.known.has(value));
    expect({ overwrittenUnseen: unseen }).toEqual({ overwrittenUnseen: [] });

    for (const value of Object.values(after)) user.unsaved.delete(value);
    if (record.remove) await record.remove(after);
    else this.#stored.set(record, after);
    user.form = undefined;
  }

  /** The user looks at what the console says, and follows it if it offers the newer state. */
  async #handleRejection(user: Participant, form: Form): Promise<void> {
    const { walker } = user;
    this.#log(user, 'was not saved');
    await this.#expectUnchanged([form.record]);
    await this.#remember(user);
    if (await walker.acceptNewerState(() => this.#remember(user))) this.#inform(user, form);
  }

  async #expectInputKept(user: Participant, form: Form): Promise<void> {
    expect(await this.#look(user, form)).toMatchObject(user.typed);
  }

  async #expectUnchanged(records: readonly ServerRecord[]): Promise<void> {
    for (const record of records)
      expect([record.name, await record.read()]).toEqual([record.name, this.#stored.get(record)]);
  }

  /** Returns what the form shows. */
  async #look(user: Participant, { fields }: Form): Promise<Values> {
    const shown: Record<string, string> = {};
    for (const field of fields) shown[field.name] = await field.read(user.walker.page);
    await this.#remember(user);
    return shown;
  }

  async #remember({ walker, known }: Participant): Promise<void> {
    for (const value of (await walker.readText()).match(typedValuePattern) ?? []) known.add(value);
  }

  #inform({ known }: Participant, { record }: Form): void {
    for (const value of Object.values(this.#stored.get(record) ?? {})) known.add(value);
  }

  #pick<Item>(items: readonly Item[]): Item {
    return this.#random.pick(items) as Item;
  }

  #log({ walker }: Participant, step: string): void {
    this.steps.push(`${walker.name} ${step}`);
  }
}

const canOpen = ({ session }: Participant, { owner }: Form): boolean => owner === undefined || owner === session;
