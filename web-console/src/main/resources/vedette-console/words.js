// How numbers, sizes and times are written.
import {language, t} from './i18n.js';

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

/** 1536 -> "1.5 KiB"; negative means unknown. */
export function bytes(n) {
  if (!(n >= 0)) return '–';
  let unit = 0;
  let value = n;
  while (value >= 1024 && unit < UNITS.length - 1) {
    value /= 1024;
    unit++;
  }
  return `${unit === 0 || value >= 100 ? Math.round(value) : value.toFixed(1)} ${UNITS[unit]}`;
}

const NUMBER = new Intl.NumberFormat('en-US', {maximumFractionDigits: 1});

/** 1234567 -> "1,234,567". */
export const count = n => (n >= 0 ? NUMBER.format(n) : '–');

/** 97.25 -> "97.3%". */
export const percentage = n => (n >= 0 ? `${Number(n.toFixed(1))}%` : '–');

/** 65000 ms -> "1 min 5 s". */
export function ago(millis) {
  const s = Math.max(0, Math.floor(millis / 1000));
  if (s < 60) return t('ui.s-s', {s});
  if (s < 3600) return t('ui.m-min-s-s', {m: Math.floor(s / 60), s: s % 60});
  return t('ui.h-h-m-min', {h: Math.floor(s / 3600), m: Math.floor((s % 3600) / 60)});
}

/** 1234 ms -> "1.23 s". */
export const seconds = millis => t('ui.s-s', {s: (Math.max(0, millis) / 1000).toFixed(millis < 10000 ? 2 : 1)});

/** How far a replica is behind: "3.7 MiB · 12 s". */
export const lag = node => (node.lagSeconds < 0 ? bytes(node.lagBytes) : `${bytes(node.lagBytes)} · ${ago(node.lagSeconds * 1000)}`);

const CLOCK = new Intl.DateTimeFormat('en-GB', {hour: '2-digit', minute: '2-digit', second: '2-digit', hour12: false});

/** 14:03:07 in the browser's time zone. */
export const clock = millis => CLOCK.format(new Date(millis));

/** 14:03:07.123. */
export const fineClock = millis => `${clock(millis)}.${String(millis % 1000).padStart(3, '0')}`;

/** 14:03. */
export const minute = millis => clock(millis).slice(0, 5);

const DAY = new Intl.DateTimeFormat(language === 'zh' ? 'zh-CN' : 'en-GB', {month: 'short', day: 'numeric'});

const DATE = new Intl.DateTimeFormat(language === 'zh' ? 'zh-CN' : 'en-GB', {year: 'numeric', month: 'short', day: 'numeric'});

/** 24 Dec 2026. */
export const date = millis => DATE.format(millis);

export const isThisYear = millis => new Date(millis).getFullYear() === new Date().getFullYear();

/** 24 Dec, with the year unless it is the current one. */
export const day = millis => (isThisYear(millis) ? DAY : DATE).format(millis);

/** 24 Dec 14:03:07. */
export const moment = millis => `${day(millis)} ${clock(millis)}`;

/** 24 Dec 14:03:07.123. */
export const fineMoment = millis => `${day(millis)} ${fineClock(millis)}`;

/** Worst first. */
export const LEVELS = ['alert', 'warn', 'unknown', 'info', 'ok'];

// Based on Okabe and Ito's colours for colour-blind readers, and visible in both themes.
export const SERIES_COLOURS = ['#4f7ff0', '#e69f00', '#009e73', '#cc79a7', '#56b4e9'];

export const USER_ROLE = {viewer: t('ui.viewer'), operator: t('ui.operator'), administrator: t('ui.administrator')};

export const ROLE = {master: t('ui.master'), replica: t('ui.replica'), sentinel: t('ui.sentinel'), unknown: t('ui.unknown')};

export const LINK = {up: t('ui.up'), sync: t('ui.full-sync'), down: t('ui.down-lower')};
