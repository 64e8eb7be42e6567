import js from '@eslint/js';

export default [
  js.configs.recommended,
  {
    rules: {
      'no-undef': 'off', // tsc checks names
      eqeqeq: ['error', 'smart'],
      'prefer-const': 'error',
    },
  },
];
