// Shows a value as text, as indented JSON or as a hex dump. Values arrive with their unprintable bytes escaped as \xHH.

const HEX_COLUMNS = 16;
const INDENT = '  ';
/** Deeper levels are not indented further, so that nesting cannot multiply the text's size. */
const DEPTH_MAX = 32;

/**
 * Reverses the escaping.
 * @param {string} escaped
 */
export function bytesOf(escaped) {
  const encoder = new TextEncoder();
  return Uint8Array.from(escaped.split(/\\x([0-9a-fA-F]{2})/).flatMap((part, i) => (i % 2 ? [parseInt(part, 16)] : [...encoder.encode(part)])));
}

/**
 * Escapes text so that each character stands for itself.
 * @param {string} text
 */
export const escapeLiteral = text => text.replace(/\\(?=x[0-9a-fA-F]{2})/g, '\\x5c');

/**
 * The inverse of escapeLiteral; returns undefined if the value has bytes that only escapes can show.
 * @param {string} escaped
 */
export function asLiteral(escaped) {
  const text = escaped.replaceAll('\\x5c', '\\');
  return escapeLiteral(text) === escaped ? text : undefined;
}

/**
 * Returns the value as plain text, or with its escapes if it is not UTF-8.
 * @param {string} escaped
 */
export function plainText(escaped) {
  try {
    return new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(bytesOf(escaped));
  } catch {
    return escaped;
  }
}

/**
 * @param {string} escaped
 * @param {number} start The offset of the first byte.
 */
export function hexDump(escaped, start = 0) {
  const bytes = bytesOf(escaped);
  const lines = [];
  for (let at = 0; at < bytes.length; at += HEX_COLUMNS) {
    const row = [...bytes.subarray(at, at + HEX_COLUMNS)];
    const hex = row.map(byte => byte.toString(16).padStart(2, '0')).join(' ').padEnd(3 * HEX_COLUMNS);
    const text = row.map(byte => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.')).join('');
    lines.push(`${(start + at).toString(16).padStart(8, '0')}  ${hex} ${text}`);
  }
  return lines.join('\n');
}

/**
 * Indents JSON; returns undefined for anything else. Works on the tokens, because parsing would round large numbers and drop duplicate names.
 * @param {string} escaped
 */
export function indentedJson(escaped) {
  const text = plainText(escaped);
  try {
    JSON.parse(text);
  } catch {
    return undefined;
  }
  return indented(text);
}

/**
 * Indents valid JSON, with or without escapes.
 * @param {string} text
 */
export function indented(text) {
  let depth = 0;
  const newLine = () => `\n${INDENT.repeat(Math.min(depth, DEPTH_MAX))}`;
  return text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, token => {
    if (token === '{' || token === '[') depth++;
    if (token === '}' || token === ']') depth--;
    return {'{': `{${newLine()}`, '[': `[${newLine()}`, '}': `${newLine()}}`, ']': `${newLine()}]`, ',': `,${newLine()}`, ':': ': '}[token] ?? token.trim();
  });
}
