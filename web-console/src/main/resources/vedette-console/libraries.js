// Makes Preact global before app.js runs. The build copies lib/ from the packages in src/main/npm.
// @ts-expect-error lib/ exists only in the build.
import * as preact from './lib/preact/dist/preact.mjs';
// @ts-expect-error As above.
import * as preactHooks from './lib/preact/hooks/dist/hooks.mjs';

Object.assign(window, {preact, preactHooks});
