import { extname, join } from 'node:path';

/** Matches every entity, for the migration generator and the database document. The document's test fails if one is missed. */
export const entityFiles: string = join(__dirname, `../../**/*.entity${extname(__filename)}`);
