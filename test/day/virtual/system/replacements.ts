/** Replaces properties of shared objects, such as Node's built-in modules, until `restore` is called. */
export class Replacements {
  readonly #undos: (() => void)[] = [];

  set<Target extends object>(target: Target, name: keyof Target, value: unknown): void {
    const original = Object.getOwnPropertyDescriptor(target, name);
    Object.defineProperty(target, name, { value, configurable: true, writable: true });
    this.#undos.push(() => {
      if (original) Object.defineProperty(target, name, original);
      else Reflect.deleteProperty(target, name);
    });
  }

  restore(): void {
    for (const undo of this.#undos.splice(0).reverse()) undo();
  }
}
