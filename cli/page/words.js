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
 * Tells whether a command has a word in capitals that the user must fill in, waits for a pasted answer, or asks questions in a terminal.
 * @param {string} line
 */
export function hasPlaceholder(line) {
  return / (ESTATE|FILE|FOLDER|NAME|CODE|COMMAND)\b|:NAME|"MESSAGE"| --answer \S+$| new \w+$/.test(line);
}
