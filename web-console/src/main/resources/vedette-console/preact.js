// Typed access to Preact, which libraries.js makes global.

const {preact, preactHooks} = /** @type {any} */ (window);

/** @typedef {unknown} View Anything that Preact can render. */

/** @type {(type: string | Function, props?: object | null, ...children: View[]) => View} */
export const h = preact.h;

/** @type {<T>(initial: T) => [T, (next: T | ((before: T) => T)) => void]} */
export const useState = preactHooks.useState;

/** @type {<T>(initial: T) => {current: T}} */
export const useRef = preactHooks.useRef;

/** @type {<T>(compute: () => T, inputs: unknown[]) => T} */
export const useMemo = preactHooks.useMemo;

/** @type {(effect: () => void | (() => void), inputs?: unknown[]) => void} */
export const useEffect = preactHooks.useEffect;

/** @type {(effect: () => void | (() => void), inputs?: unknown[]) => void} */
export const useLayoutEffect = preactHooks.useLayoutEffect;
