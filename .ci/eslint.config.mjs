// The rules for the JavaScript of the web console. .ci/run installs the packages in target/linters.
import { createRequire } from 'node:module';

const require = createRequire(new URL('../target/linters/', import.meta.url));

export default [
  require('@eslint/js').configs.recommended,
  require('eslint-plugin-lit').configs['flat/recommended'],
  {
    rules: {
      'no-undef': 'off', // tsc checks this, and knows the names of a browser
      'eqeqeq': 'error',
      'no-eval': 'error',
      'no-shadow': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      'lit/no-classfield-shadowing': 'error',
      // Keys and values must never become markup.
      'no-restricted-imports': ['error', { patterns: ['lit/directives/unsafe-*', 'lit/static-html.js'] }],
      'no-restricted-properties': ['error', { property: 'innerHTML' }, { property: 'outerHTML' }, { property: 'insertAdjacentHTML' }],
    },
  },
];
