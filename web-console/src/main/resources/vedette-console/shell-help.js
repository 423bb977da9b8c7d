// Completion and syntax help for the shell's input, from the node's COMMAND DOCS.
import {post} from './api.js';
import {t} from './i18n.js';
import {h, useEffect, useState} from './preact.js';

/** @typedef {{name: string, syntax: string, summary: string, tokens: string[]}} Command */
/** @typedef {{line: string, word: string, summary: string}} Suggestion `line` is the input after accepting it. */

const SUGGESTIONS_MAX = 6;

/**
 * Returns the node's commands; empty while they load, or if the node has no COMMAND DOCS.
 * @param {string} node
 */
export function useCommands(node) {
  const [commands, setCommands] = useState(/** @type {Command[]} */ ([]));
  useEffect(() => {
    const abort = new AbortController();
    setCommands([]);
    if (node) post('api/shell/commands', {node}, abort.signal).then(answer => setCommands(answer.commands), () => {});
    return () => abort.abort();
  }, [node]);
  return commands;
}

/**
 * Returns the command or subcommand with which the line starts.
 * @param {Command[]} commands
 * @param {string} line
 */
export function commandOf(commands, line) {
  const [first, second] = line.trim().toUpperCase().split(/\s+/);
  return commands.find(({name}) => name === `${first} ${second}`) ?? commands.find(({name}) => name === first);
}

/**
 * Completes the line's last word as a command, a subcommand or an option.
 * @param {Command[]} commands
 * @param {string} line
 * @returns {Suggestion[]}
 */
export function suggestions(commands, line) {
  const words = line.trimStart().split(/\s+/);
  const typed = words[words.length - 1];
  const parent = words.slice(0, -1).map(word => `${word.toUpperCase()} `).join('');
  const names = commands.filter(({name}) => name.startsWith(parent) && !name.includes(' ', parent.length))
    .map(({name, summary}) => ({word: name.slice(parent.length), summary}));
  // The first argument is usually a key, and so is an empty word.
  const options = words.length > 2 && typed ? commandOf(commands, line)?.tokens ?? [] : [];
  const matches = [...names, ...options.map(word => ({word, summary: ''}))].filter(({word}) => word.startsWith(typed.toUpperCase()));
  if (!line.trim() || (matches.length === 1 && matches[0].word === typed.toUpperCase())) return [];
  return matches.slice(0, SUGGESTIONS_MAX).map(match => ({...match, line: `${line.slice(0, line.length - typed.length)}${match.word} `}));
}

/** @param {{choices: Suggestion[], active: number, onAccept: (choice: Suggestion) => void}} props */
export const Suggestions = ({choices, active, onAccept}) =>
  h('ul', {id: 'shell-suggestions', role: 'listbox', 'aria-label': t('ui.suggestions'), hidden: choices.length === 0}, choices.map((choice, i) =>
    h('li', {
      id: `suggestion-${i}`, role: 'option', 'aria-selected': i === active,
      onMouseDown: (/** @type {Event} */ event) => event.preventDefault(), // Keeps the focus in the input.
      onClick: () => onAccept(choice),
    }, h('code', null, choice.word), h('span', null, choice.summary))));

/** @param {{command: Command | undefined}} props */
export const Syntax = ({command}) => h('p', {id: 'shell-syntax', class: 'hint'}, command
  ? [h('code', null, h('b', null, command.name), ` ${command.syntax}`), h('span', null, command.summary)]
  : t('ui.tab-completes-arrow-keys'));
