/** Finds operations and types by the words of a search. Pure. */
import { COMMANDS, SYNONYMS } from "./vocabulary.js";

/**
 * Ranks a name, the lowest first: the exact name, then a name that begins with the first word, then any other.
 * @param {string} name @param {readonly string[]} words
 */
function rankOf(name, words) {
  if (name === words.join(".")) return -2;
  return name.startsWith(words[0] ?? "") ? -1 : 0;
}

/** Returns the singular of a regular plural, or else the word. @param {string} word */
function singularOf(word) {
  if (word.endsWith("ies")) return `${word.slice(0, -3)}y`;
  if (/(sses|xes|ches)$/.test(word)) return word.slice(0, -2);
  // `ls`, `status` and `process` are no plurals.
  return /..[^su]s$/.test(word) ? word.slice(0, -1) : word;
}

/** Returns all that a word may stand for: the word itself, its singular, and their synonyms. @param {string} word */
function meaningsOf(word) {
  const forms = [word, singularOf(word)];
  const synonyms = SYNONYMS.filter((set) => forms.some((form) => set.includes(form)));
  return [...forms, ...synonyms.flat()];
}

/**
 * Returns the entries in which all words of a search occur. Matches in the name or the command come first, then plurals and
 * synonyms of their words, then matches in the text.
 * @template {{ name: string, is_own?: boolean }} T
 * @param {readonly T[]} entries
 * @param {(entry: T) => string} textOf
 * @param {string} search
 */
export function found(entries, textOf, search) {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  const meanings = new Map(words.map((word) => [word, meaningsOf(word)]));
  const ranked = entries.flatMap((entry) => {
    const name = entry.name.toLowerCase();
    const hasCommand = !entry.is_own && Object.hasOwn(COMMANDS, entry.name);
    const nameAndCommand = hasCommand ? `${name} ${COMMANDS[entry.name]}` : name;
    const wordsNotInName = words.filter((word) => !nameAndCommand.includes(word));
    const wordsOfName = wordsNotInName.length > 0 ? nameAndCommand.split(/[ ._-]/) : [];
    const wordsForText = wordsNotInName.filter(
      (word) => !meanings.get(word)?.some((meaning) => wordsOfName.includes(meaning)),
    );
    const text = wordsForText.length > 0 ? textOf(entry).toLowerCase() : "";
    if (!wordsForText.every((word) => text.includes(word))) return [];
    return [{ entry, rank: rankOf(name, words), distance: wordsNotInName.length + wordsForText.length }];
  });
  return ranked
    .sort((left, right) => left.distance - right.distance || left.rank - right.rank)
    .map(({ entry }) => entry);
}
