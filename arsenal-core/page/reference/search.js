/** Finds operations and types by the words of a search. Pure. */

/**
 * The entries that have all words, the best first: matches in the name come before those in the text.
 * @template {{ name: string }} T
 * @param {readonly T[]} entries @param {(entry: T) => string} textOf @param {string} search
 */
export function found(entries, textOf, search) {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  const ranked = entries.flatMap((entry) => {
    const name = entry.name.toLowerCase();
    const others = words.filter((word) => !name.includes(word));
    const text = others.length > 0 ? textOf(entry).toLowerCase() : "";
    if (!others.every((word) => text.includes(word))) return [];
    return [{ entry, rank: name === words.join(".") ? -2 : name.startsWith(words[0] ?? "") ? -1 : 0, others }];
  });
  return ranked
    .sort((one, other) => one.others.length - other.others.length || one.rank - other.rank)
    .map(({ entry }) => entry);
}
