// The patterns count from the top of the repository, where .ci/run starts ESLint.
import js from "@eslint/js";
import globals from "globals";

const MARKUP_SINKS = ["innerHTML", "outerHTML", "insertAdjacentHTML", "write"];

export default [
  js.configs.recommended,
  { rules: { eqeqeq: "error", "no-var": "error", "prefer-const": "error", "no-eval": "error", "no-implied-eval": "error" } },
  {
    files: ["cli/**/*.js"],
    languageOptions: { globals: globals.browser },
    rules: {
      "no-restricted-properties": [
        "error",
        ...MARKUP_SINKS.map((property) => ({ property, message: "Names from files must stay text: use textContent." })),
      ],
    },
  },
  { files: ["tests/**/*.js", "cli/page/build.js"], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
