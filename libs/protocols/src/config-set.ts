/** The configs that a protocol serves, with secrets resolved. */
export interface ConfigSet {
  /** Returns the config's content as JSON with numbers at full precision, or undefined if it does not exist. */
  get(key: string): { readonly text: string } | undefined;
  keys(): readonly string[];
}
