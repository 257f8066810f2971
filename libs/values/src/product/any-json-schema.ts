/** The ID of the built-in schema that allows any JSON. It exists once any project has let editors create configs. */
export const anyJsonSchemaId = '00000000-0000-4000-8000-000000000001';
