/** The first letter of a name in a circle. It is decorative, so the name must be shown too. */
export const Avatar = ({ name }: { name: string }) => (
  <span className="avatar" data-initial={/[\p{L}\p{N}]/u.exec(name)?.[0]} aria-hidden="true" />
);
