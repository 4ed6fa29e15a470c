// Matches search terms against what a lab is about: its title and competency, and the API kinds, programs and other
// words in its task and solution.
import discovery from '#kubernetes/apis/facts/discovery.json' with { type: 'json' };
import { escapeRegExp } from '#lib/strings.ts';
import type { Lab } from './lab.ts';
import { normalizeText } from './pages/search.ts';

let kindsByName: ReadonlyMap<string, string> | undefined;

/** Resolves a singular, plural or short name, such as `netpol`, to its lowercase kind. */
export function findKind(name: string): string | undefined {
  kindsByName ??= new Map(
    discovery.resources
      .filter((resource) => !resource.name.includes('/'))
      .flatMap(({ name: plural, kind, shortNames = [] }) =>
        [kind.toLowerCase(), plural, ...shortNames].map((alias) => [alias, kind.toLowerCase()] as const),
      ),
  );
  return kindsByName.get(name) ?? kindsByName.get(name.replace(/(?<=...)s$/, ''));
}

/**
 * Where a short name can be told apart from an ordinary word such as "no": after a kubectl verb, in `type/name`, and as
 * an abbreviation in capitals.
 */
const shortNamePattern =
  /(?<=\b(?:annotate|create|delete|describe|edit|explain|expose|get|label|patch|scale) )[a-z,]+|\b[a-z]+(?=\/)|\b[A-Z]{2,}(?=s?\b)/g;

function findKindsIn(text: string): Set<string> {
  const words = text.toLowerCase().match(/[a-z]+/g) ?? [];
  // Prose may write a kind as two words, such as "storage class".
  const names = words.flatMap((word, at) => [word, word + (words[at + 1] ?? '')]);
  const isFullName = (name: string): boolean => name.length >= (findKind(name)?.length ?? Number.POSITIVE_INFINITY);
  const shortNames = (text.match(shortNamePattern) ?? []).flatMap((list) => list.toLowerCase().split(','));
  return new Set([...[...new Set(names)].filter(isFullName), ...shortNames].flatMap((name) => findKind(name) ?? []));
}

interface LabIndex {
  kinds: ReadonlySet<string>;
  text: string;
}

const labIndexes = new WeakMap<Lab, LabIndex>();

/** Cached, because the app searches on every keystroke. */
function indexLab(lab: Lab): LabIndex {
  const known = labIndexes.get(lab);
  if (known) return known;

  const commands = lab.solution.replace(/^\s*#.*$/gm, '');
  const subject = [lab.title, lab.task, commands].join('\n').replace(/__[A-Z][A-Z0-9_]*?__/g, ' ');
  const kinds = findKindsIn(subject);

  // Splitting camel case lets `affinity` match `nodeAffinity`.
  const splitNames = (subject.match(/\b\w*[a-z][A-Z]\w*/g) ?? []).map((name) =>
    name.replace(/(?<=[a-z])[A-Z]/g, ' $&'),
  );
  const text = [lab.id, lab.competency, subject, ...splitNames, ...kinds].join('\n');

  // The unchanged text is kept for partly typed plurals, such as `policie`.
  const index = { kinds, text: `${text.toLowerCase()}\n${normalizeText(text)}` };
  labIndexes.set(lab, index);
  return index;
}

/**
 * Returns a predicate for one lowercase search term. Any name of an API kind matches the labs that involve the kind,
 * or contain that whole word, so `pv` does not match `pvc`. Other terms match the start of a word.
 */
export function createLabMatcher(term: string): (lab: Lab) => boolean {
  const kind = findKind(term);
  const start = /^[a-z0-9]/.test(term) ? '(?<![a-z0-9])' : '';
  const pattern = new RegExp(`${start}${escapeRegExp(normalizeText(term))}${kind ? '(?![a-z0-9])' : ''}`);
  return (lab) => {
    const { kinds, text } = indexLab(lab);
    return (kind !== undefined && kinds.has(kind)) || pattern.test(text);
  };
}
