// Line icons on a 24 × 24 grid. They are decorative: the text next to an icon carries its meaning.
import {h} from './preact.js';

const RING = 'M12 3a9 9 0 1 0 0 18a9 9 0 0 0 0-18';

const PATHS = {
  overview: 'M4 4h7v9H4zM15 4h5v5h-5zM15 13h5v7h-5zM4 17h7v3H4z',
  node: 'M4 4h16v7H4zM4 13h16v7H4zM8 7.5h.01M8 16.5h.01',
  keys: 'M8 11a4.5 4.5 0 1 0 0 9a4.5 4.5 0 0 0 0-9M11.3 12.3L20 3.5M16 7.5l3 3',
  search: 'M10.5 4a6.5 6.5 0 1 0 0 13a6.5 6.5 0 0 0 0-13M15.5 15.5L20 20',
  charts: 'M4 4v16h16M8 15l4-5 3 3 5-7',
  activity: 'M3 12h4l3-8 4 16 3-8h4',
  shell: 'M3 5h18v14H3zM7 10l3 2.5L7 15M13 15h4',
  users: 'M12 4a4 4 0 1 0 0 8a4 4 0 0 0 0-8M4 20c1-4 4-5 8-5s7 1 8 5',
  master: 'M4 18h16l1-11-5 4-4-6-4 6-5-4z',
  replica: 'M9 9h11v11H9zM5 15H4V4h11v1',
  sentinel: 'M12 3l8 3v6c0 5-4 8-8 9-4-1-8-4-8-9V6z',
  ok: `${RING}M8 12.5l3 3 5-6`,
  info: `${RING}M12 11v5M12 8h.01`,
  unknown: `${RING}M9.5 9.5a2.5 2.5 0 1 1 3.7 2.2c-.8 .5-1.2 1-1.2 1.8M12 16.5h.01`,
  warn: 'M12 4l9.5 16h-19zM12 10v4.5M12 17.3h.01',
  alert: 'M8.5 3h7L21 8.5v7L15.5 21h-7L3 15.5v-7zM12 7.5V13M12 16.3h.01',
  off: `${RING}M5.7 5.7l12.6 12.6`,
  auto: `${RING}M12 3v18M12 8l4-4M12 13l7-7M12 18l9-8`,
  light: 'M12 8a4 4 0 1 0 0 8a4 4 0 0 0 0-8M12 2v2M12 20v2M2 12h2M20 12h2M5 5l1.5 1.5M17.5 17.5L19 19M5 19l1.5-1.5M17.5 6.5L19 5',
  dark: 'M20 14.5A8.5 8.5 0 0 1 9.5 4 8.5 8.5 0 1 0 20 14.5',
  language: `${RING}M3 12h18M12 3c-5 5-5 13 0 18M12 3c5 5 5 13 0 18`,
  keyboard: 'M3 6h18v12H3zM7 10h.01M11 10h.01M15 10h2M8 14h8',
  folder: 'M3 6h6l2 2.5h10V19H3z',
  add: 'M12 5v14M5 12h14',
  edit: 'M4 20l1-4L16 5l3 3L8 19zM14 7l3 3',
  remove: 'M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13M10 11v5M14 11v5',
  copy: 'M9 9h11v11H9zM5 15H4V4h11v1',
  download: 'M12 4v11M7.5 11l4.5 4.5 4.5-4.5M5 20h14',
  refresh: 'M20 5v5h-5M19.5 10A8 8 0 1 0 19 16',
  clock: `${RING}M12 7v5l3 2`,
  left: 'M14 6l-6 6 6 6',
  right: 'M10 6l6 6-6 6',
  zoomIn: 'M10.5 4a6.5 6.5 0 1 0 0 13a6.5 6.5 0 0 0 0-13M15.5 15.5L20 20M8 10.5h5M10.5 8v5',
  zoomOut: 'M10.5 4a6.5 6.5 0 1 0 0 13a6.5 6.5 0 0 0 0-13M15.5 15.5L20 20M8 10.5h5',
};

/** @param {keyof typeof PATHS} name */
export const icon = name => h('svg', {class: 'icon', viewBox: '0 0 24 24', 'aria-hidden': 'true'}, h('path', {d: PATHS[name]}));
