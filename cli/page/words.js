// Command lines as text, with the quoting of PowerShell that the program prints too.

/** @param {string[]} words */
export function toLine(words) {
  const quoted = words.map((word) => (/^[\p{L}\p{N}_./:=-]+$/u.test(word) ? word : `'${word.replaceAll("'", "''")}'`));
  return ["callboard", ...quoted].join(" ");
}

/** @param {string} line */
export function toWords(line) {
  const parts = /'((?:[^']|'')*)'|"([^"]*)"/g;
  const words = (line.match(/(?:'(?:[^']|'')*'|"[^"]*"|\S)+/g) ?? []).map((word) =>
    word.replace(parts, (_, single, double) => single?.replaceAll("''", "'") ?? double),
  );
  return /^(\.[\\/])?callboard(\.exe)?$/i.test(words[0] ?? "") ? words.slice(1) : words;
}

/**
 * Finds the commands that an answer suggests: in backticks, or at the end of a line after a label.
 * In backticks, a command without arguments is only mentioned.
 * @param {string} text
 */
export function suggestedIn(text) {
  const found = text.matchAll(/`(callboard [^`\s]+ [^`\n]+)`|(?:: | {2})(callboard [^`\n]+)$/gm);
  const lines = [...found].map(([, inner, last]) => (inner ?? last).trim());
  // Words in capitals stand for what the user must fill in.
  return [...new Set(lines)].filter((line) => !/ (ESTATE|FILE|FOLDER|NAME|CODE|COMMAND)\b|:NAME|[.;] /.test(line));
}
