/** Returns the first placeholder that Maven replaces while it builds a Spring application, such as `@project.version@`. */
export const findMavenPlaceholder = (text: string): string | undefined =>
  /(?<![\w@])@[A-Za-z][\w.-]{0,99}@(?![\w@])/.exec(text)?.[0];

export const describeMavenPlaceholder = (placeholder: string): string =>
  `${placeholder} is a Maven placeholder, which only a build replaces: write its value, or leave this property in the application`;
