// ESLint's recommended rules. lint.py sets NODE_PATH to the directory where the packages are installed.
'use strict';

const js = require('@eslint/js');
const globals = require('globals');

const BROWSER = ['web-console/src/main/resources/**'];

module.exports = [
  js.configs.recommended,
  { files: BROWSER, languageOptions: { globals: globals.browser } },
  { ignores: BROWSER, languageOptions: { globals: globals.node } },
];
