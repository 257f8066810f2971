import type { SVGProps } from 'react';

/** The SVG paths of the outline icons, on a 24-pixel grid. */
const paths = {
  activity: 'M3 12h4l3-8 4 16 3-8h4',
  add: 'M12 5v14M5 12h14',
  account: 'M12 12a4 4 0 1 0 0-8 4 4 0 0 0 0 8ZM4 21c0-4 3.6-6 8-6s8 2 8 6',
  alert: 'M12 9v4m0 4h.01M10.3 3.9 1.8 18.500A2 2 0 0 0 3.5 21.500h17a2 2 0 0 0 1.7-3L13.7 3.900a2 2 0 0 0-3.4 0Z',
  arrowDown: 'M12 5v14m-6-6 6 6 6-6',
  audit: 'M9 4h6v3H9zM9 5H6v16h12V5h-3M9 12h6m-6 4h4',
  back: 'm14 6-6 6 6 6',
  branch: 'M6 3v18M6 16c0-6 12-2 12-8m0 0a2.5 2.5 0 1 0 0-5 2.5 2.5 0 0 0 0 5Z',
  changes: 'M4 20h4L19 9l-4-4L4 16zM13 7l4 4',
  check: 'm5 13 4 4L19 7',
  clock: 'M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM12 7v5l3 2',
  cluster: 'M4 4h16v6H4zM4 14h16v6H4zM8 7h.01M8 17h.01',
  comment: 'M4 5h16v11h-9l-4 4v-4H4z',
  compare: 'M4 4h6v16H4zM14 4h6v16h-6zM6 9h2m8 0h2M6 13h2m8 0h2',
  configs:
    'M4 7h10m4 0h2M4 17h2m4 0h10M16 9.500a2.5 2.5 0 1 0 0-5 2.5 2.5 0 0 0 0 5ZM8 19.500a2.5 2.5 0 1 0 0-5 2.5 2.5 0 0 0 0 5Z',
  copy: 'M9 9h11v11H9zM5 15H4V4h11v1',
  down: 'm6 9 6 6 6-6',
  environments: 'm12 3 9 5-9 5-9-5zM3 12.500l9 5 9-5M3 17l9 5 9-5',
  home: 'm4 10 8-7 8 7v10h-5v-6H9v6H4z',
  key: 'M15 9a4.5 4.5 0 1 0-4.2 4.500L12 15h2v2h2v2h4v-3.500L14.7 11c.2-.6.3-1.3.3-2ZM8.5 8.500h.01',
  link: 'm9 15 6-6M10.5 6.5 12 5a5 5 0 0 1 7 7l-1.5 1.5M13.5 17.5 12 19a5 5 0 0 1-7-7l1.5-1.5',
  members:
    'M9 11a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7ZM2.5 20c0-3.5 3-5.5 6.5-5.500s6.5 2 6.5 5.500M16 4.500a3.5 3.5 0 0 1 0 6.500m2 4c2 .7 3.5 2.3 3.5 5',
  menu: 'M4 7h16M4 12h16M4 17h16',
  more: 'M5 12h.01M12 12h.01M19 12h.01',
  pause: 'M9 5v14M15 5v14',
  projects: 'M3 6h6l2 2h10v11H3z',
  protection: 'm12 3 8 3v6c0 5-3.5 8-8 9-4.5-1-8-4-8-9V6zM8.5 12l2.5 2.5 4.5-5',
  redo: 'm15 5 4 4-4 4M19 9H9a5 5 0 0 0 0 10h4',
  remove: 'M6 6l12 12M18 6 6 18',
  requests: 'M3 13h5l1.5 3h5l1.5-3h5M6 5h12l3 8v6H3v-6z',
  rollouts: 'M3 20v-5h6v-5h6V5h6v15z',
  schemas: 'M8 4H6v6l-2 2 2 2v6h2M16 4h2v6l2 2-2 2v6h-2M12 9h.01M12 15h.01',
  search: 'M11 18a7 7 0 1 0 0-14 7 7 0 0 0 0 14ZM16 16l5 5',
  secret: 'M6 11h12v9H6zM8.5 11V8a3.5 3.5 0 0 1 7 0v3M12 14.500v2',
  settings:
    'M10 3h4l.6 2.7 1.6.9 2.6-.8 2 3.4-2 1.9v1.8l2 1.9-2 3.4-2.6-.8-1.6.9L14 21h-4l-.6-2.7-1.6-.9-2.6.8-2-3.4 2-1.9v-1.8l-2-1.9 2-3.4 2.6.8 1.6-.9zM12 14.5a2.5 2.5 0 1 0 0-5 2.5 2.5 0 0 0 0 5Z',
  swap: 'M4 8h15m-4-4 4 4-4 4M20 16H5m4 4-4-4 4-4',
  teams:
    'M12 10a3 3 0 1 0 0-6 3 3 0 0 0 0 6ZM7 20c0-4 2-6 5-6s5 2 5 6M4.5 12a2 2 0 1 0 0-4 2 2 0 0 0 0 4ZM19.5 12a2 2 0 1 0 0-4 2 2 0 0 0 0 4ZM2 18c0-2 1-3 2.500-3M22 18c0-2-1-3-2.500-3',
  template: 'M9 4C6 4 7 8 6.5 10S4 12 4 12s2 0 2.5 2S6 20 9 20M15 4c3 0 2 4 2.5 6s2.5 2 2.5 2-2 0-2.5 2 .5 6-2.5 6',
  trash: 'M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13M10 11v5m4-5v5',
  undo: 'M9 5 5 9l4 4M5 9h10a5 5 0 0 1 0 10h-4',
  up: 'm6 15 6-6 6 6',
  webhooks:
    'M12 9.500a3 3 0 1 0-2.7-1.700L6 14M12 6.500l3.5 6.500M6 20a3 3 0 1 0 0-6 3 3 0 0 0 0 6ZM9 17h6M18 20a3 3 0 1 0-2.5-4.6',
} as const;

export type IconName = keyof typeof paths;

/** An icon. It is hidden from screen readers, because adjacent text or the button's label has the same meaning. */
export const Icon = ({ name, size = 18, ...props }: { name: IconName; size?: number } & SVGProps<SVGSVGElement>) => (
  <svg
    width={size}
    height={size}
    viewBox="0 0 24 24"
    fill="none"
    stroke="currentColor"
    strokeWidth={name === 'more' ? 3 : 1.8}
    strokeLinecap="round"
    strokeLinejoin="round"
    aria-hidden="true"
    focusable="false"
    style={{ flex: 'none' }}
    {...props}
  >
    <path d={paths[name]} />
  </svg>
);
