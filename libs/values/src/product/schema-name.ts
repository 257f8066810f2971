/** No config key contains `~`, so a numbered name never takes the name of another config's schema. */
export const isNameOrNumbered = (name: string, preferredName: string): boolean =>
  name === preferredName || name.replace(/~\d+$/, '') === preferredName;

/**
 * Names a schema that a client creates for a project: `NAME`, or else `NAME~2` and so on. Schema names are global, and
 * stay taken when their project is renamed or deleted. Only the project's own schema is reused, because another owner
 * would control which values are valid.
 */
export function chooseSchemaName<Schema extends { readonly id: string; readonly name: string }>(
  preferredName: string,
  schemas: readonly Schema[],
  isReusable: (schema: Schema) => boolean,
): { readonly name: string; readonly existingId: string | undefined } {
  const namesakes = schemas.filter(({ name }) => isNameOrNumbered(name, preferredName));
  const [existing] = namesakes.filter(isReusable).sort((a, b) => (a.name < b.name ? -1 : 1));
  if (existing) return { name: existing.name, existingId: existing.id };
  const takenNames = new Set(namesakes.map(({ name }) => name));
  let name = preferredName;
  for (let number = 2; takenNames.has(name); number++) name = `${preferredName}~${number}`;
  return { name, existingId: undefined };
}
