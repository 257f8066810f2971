/** Words that contain a name for production but mean something else. */
const lookalikes = /(?:pre|non)[-_. ]?(?:prod|prd|live)|product(?!ion|iv)|deliver/gi;

/** Whether an environment counts as production. Null stands for a base project, which never does. */
export const isProductionName = (environment: string | null): boolean =>
  environment !== null && /prod|prd|live/i.test(environment.replace(lookalikes, ' '));
