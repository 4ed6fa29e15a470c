// Searches the documentation. One term ranks by location: titles first, then kinds, headings and body text. In a phrase,
// rare terms weigh more, and terms that occur in one passage rank higher than scattered ones.

import { editDistance } from '#lib/formats/editDistance.ts';
import { escapeRegExp } from '#lib/strings.ts';
import { translateKoreanTerms } from '../koreanTerms.ts';
import { type DocsPage, firstSentence, splitPageParts } from './page.ts';
import { type DocsPassage, findPassage, isMemorized, listSections, type PageSection } from './passages.ts';

export interface FoundPage {
  page: DocsPage;
  /** The matching line, shown if the title does not explain the match. */
  line?: string;
  /** The search terms after typo correction. */
  words: readonly string[];
  /** The page lacks one of the terms. */
  isPartial?: boolean | undefined;
  /** The page opens here instead of at the matches of `words`, such as at a closed section that has them. */
  passage?: DocsPassage | undefined;
}

/** Lowercases text and reduces plurals to the singular, so that `policies` matches `policy`. */
export const normalizeText = (text: string): string =>
  text
    .toLowerCase()
    .replace(/ies\b/g, 'y')
    .replace(/(?<=[a-z]{3})s\b/g, '');

/** A phrase from a task has verbs in other forms than a page: `provisioned` must match `provisions`. */
const toStem = (word: string): string => word.replace(/(?<=^[a-z]{4,})(ed|ing)$|(?<=^[a-z]{4,})e$/, '');

/** Matches a term in a normalized text. */
type TermPattern = (word: string) => RegExp;

const asPrefix: TermPattern = (word) => new RegExp(`(?<![a-z0-9])${escapeRegExp(word)}`);

/** A short stem would be the start of unrelated words, as `top` is of `topology`. */
const asWord: TermPattern = (word) =>
  word.length > 4 ? asPrefix(word) : new RegExp(`${asPrefix(word).source}(?:e|s|es|[a-z]?ed|[a-z]?ing)?(?![a-z0-9])`);

/** Also has the parts of names such as `PriorityClass`, which a task spells as separate words. */
const normalizeWithParts = (text: string): string =>
  normalizeText(
    [
      text,
      ...(text.match(/\b[A-Za-z]*[a-z][A-Z]\w+/g) ?? []).map((name) => name.replace(/(?<=[a-z])(?=[A-Z])/g, ' ')),
    ].join(' '),
  );

interface NormalizedPage {
  title: string;
  keywords: string;
  headings: string;
  linkTitles: string;
  text: string;
  /** Paragraphs, list items and table rows, each with the heading of its section. A keyword counts as one too. */
  passages: readonly string[];
  vocabulary: ReadonlySet<string>;
}

const normalizedPages = new WeakMap<DocsPage, NormalizedPage>();

function listPassages(text: string): string[] {
  return text.split(/^(?=## )/m).flatMap((section) => {
    const heading = /^## .*/.exec(section)?.[0] ?? '';
    return section.split(/\n(?=[\n|-])/).map((passage) => normalizeWithParts(`${heading} ${passage}`));
  });
}

/** Returns the cached normalized form of a page. Pages never change and are searched on every keystroke. */
function normalizePage(page: DocsPage): NormalizedPage {
  const known = normalizedPages.get(page);
  if (known) return known;

  const { id, title, keywords, text, docs = [] } = page;
  const made = {
    title: normalizeText(`${title} ${id}`),
    keywords: normalizeText(keywords.join(' ')),
    headings: normalizeText(text.match(/^#.*/gm)?.join(' ') ?? ''),
    linkTitles: normalizeText(docs.map((link) => link.title).join(' ')),
    text: normalizeWithParts(text),
    passages: [...listPassages(text), ...keywords.map(normalizeText)],
    vocabulary: new Set(normalizeText([title, ...keywords, text].join(' ')).match(/[a-z][a-z-]{2,}/g)),
  };
  normalizedPages.set(page, made);
  return made;
}

/** The score of a query with one term, by where it occurs. It may be incomplete, so it can be a part of a word. */
function scoreOnlyTerm(page: DocsPage, word: string): number {
  const { title, keywords, headings, linkTitles, text } = normalizePage(page);
  const prefix = asPrefix(word);
  const places: readonly [worth: number, has: boolean][] = [
    [120, normalizeText(page.title) === word || normalizeText(page.id) === word],
    [100, prefix.test(title)],
    [90, normalizeText(page.title).replaceAll(' ', '').includes(word) || prefix.test(keywords)],
    [60, new RegExp(`^kind: ${escapeRegExp(word)}s?$`, 'im').test(page.text)],
    [40, headings.includes(word)],
    [30, prefix.test(linkTitles)],
    [20, prefix.test(text)],
    [10, page.text.toLowerCase().includes(word) || text.includes(word)],
  ];
  const [worth = 0] = places.find(([, has]) => has) ?? [];

  // A page that repeats a term is likely about it.
  return worth === 0 ? 0 : worth + Math.min(9, page.text.toLowerCase().split(word).length - 1);
}

/** How much a page is about one term of a phrase. */
function rateTopic(page: DocsPage, pattern: RegExp): number {
  const { title, keywords, headings, linkTitles, text } = normalizePage(page);
  const count = text.split(pattern).length - 1;
  const places: readonly [worth: number, text: string][] = [
    // A page with a title of one word, such as Helm, has all that Docs says on it.
    [2.5, page.title.includes(' ') ? '' : title],
    [1.2, title],
    [0.9, keywords],
    [0.5, headings],
    [0.3, linkTitles],
  ];
  const [worth = 0] = places.find(([, place]) => pattern.test(place)) ?? [];
  return worth + (0.8 * count) / (count + 2);
}

interface PageScore extends Pick<FoundPage, 'page' | 'isPartial'> {
  total: number;
  /** The title or the keywords have every term. */
  isNamed: boolean;
}

const rankByTerm = (pages: readonly DocsPage[], word: string): PageScore[] =>
  pages
    .map((page) => ({ page, total: scoreOnlyTerm(page, word) }))
    .flatMap((score) => (score.total > 0 ? { ...score, isNamed: score.total >= 90 } : []));

/** What a term adds in the passage that has the most of them. Several terms usually describe one thing. */
const passageWorth = 1.5;

/** A page that lacks a term is listed only if it has this share of the best score, and is among the first. */
const minPartialShare = 0.4;
const maxPartialRank = 5;

/** A term weighs more if fewer pages have it. One that is no word may be incomplete. */
function rankByPhrase(pages: readonly DocsPage[], words: readonly string[]): PageScore[] {
  const terms = words.map((word) => {
    const isWord = pages.some((page) => rateTopic(page, asWord(word)) > 0);
    const pattern = isWord ? asWord(word) : asPrefix(word);
    const topics = pages.map((page) => rateTopic(page, pattern));
    return { pattern, topics, weight: Math.log(1 + pages.length / (2 + topics.filter(Boolean).length)) };
  });
  const sumWeights = (rate: (term: (typeof terms)[number]) => number): number =>
    terms.reduce((sum, term) => sum + term.weight * rate(term), 0);

  const scores = pages.map((page, i) => {
    const { title, keywords, passages } = normalizePage(page);
    const found = terms.filter(({ topics }) => topics[i]).length;
    const inPassage = Math.max(
      ...passages.map((passage) => sumWeights(({ pattern }) => Number(pattern.test(passage)))),
    );
    const total =
      (sumWeights(({ topics }) => topics[i] ?? 0) + passageWorth * inPassage) * Math.sqrt(found / terms.length);
    const isNamed = terms.every(({ pattern }) => pattern.test(`${title} ${keywords}`));
    return { page, total, isNamed, isPartial: found < terms.length };
  });

  const least = minPartialShare * Math.max(...scores.map(({ total }) => total));
  return scores
    .sort((a, b) => b.total - a.total)
    .filter(({ isPartial, total }, rank) => !isPartial || (total > 0 && total >= least && rank < maxPartialRank));
}

/** The number of search terms that a string contains. */
const countIn = (text: string, words: readonly string[]): number =>
  words.filter((word) => text.toLowerCase().includes(word) || normalizeText(text).includes(word)).length;

/** The indexes of the lines that contain the most terms of a `FoundPage`. */
export function bestMatchingLines(lines: readonly string[], words: readonly string[]): number[] {
  const counts = lines.map((line) => countIn(line, words));
  const most = Math.max(1, ...counts);
  return counts.flatMap((count, at) => (count === most ? [at] : []));
}

/** Splits a query into terms. Drops a leading `/`, which users of less, vim or a browser type out of habit. */
const parseQuery = (query: string): string[] =>
  query
    .replace(/^\/(?!\S*\/)/, '')
    .split(/\s+/)
    .filter(Boolean)
    .map(normalizeText);

const fillerWords = new Set(
  'a an and are as at be by do for from how in into is it its of on or that the their this to when with'.split(' '),
);

/**
 * Corrects a term that occurs in no page to the closest word with the same first letter. Returns it unchanged if no
 * word is close.
 */
function correctTypo(pages: readonly DocsPage[], word: string): string {
  if (word.length < 4 || pages.some((page) => scoreOnlyTerm(page, word) > 0)) return word;
  const known = new Set(pages.flatMap((page) => [...normalizePage(page).vocabulary]));
  const candidates = [...known]
    .filter(([first]) => first === word[0])
    .map((name) => ({ name, by: editDistance(word, name) }));
  return candidates.filter(({ by }) => by <= (word.length > 5 ? 2 : 1)).sort((a, b) => a.by - b.by)[0]?.name ?? word;
}

/** Removes the Markdown syntax from a line of prose. A table row becomes a list of its cells. */
function stripMarkdown(line: string): string {
  const text = line.replace(/`|\*\*/g, '').replace(/^#+ /, '');
  if (!text.startsWith('|')) return text;
  const cells = text.split(/(?<!\\)\|/).map((cell) => cell.trim().replaceAll('\\|', '|'));
  return cells.filter((cell) => !/^(?::?-+:?)?$/.test(cell)).join(' · ');
}

const plainLinesOf = (section: PageSection): string[] =>
  splitPageParts(section).flatMap(({ fence, text }) =>
    text.split('\n').map((line) => (fence === undefined ? stripMarkdown(line) : line)),
  );

/** A closed section gives no excerpt. */
function findExcerpt(page: DocsPage, words: readonly string[], isClosed: boolean): Pick<FoundPage, 'line' | 'passage'> {
  const lines = listSections(page).flatMap((section) =>
    plainLinesOf(section).map((text) => ({ id: section.id, text })),
  );
  const best = bestMatchingLines(
    lines.map(({ text }) => text),
    words,
  ).flatMap((at) => lines[at] ?? []);

  const shown = best.find(({ id }) => !(isClosed && isMemorized(page, id)));
  if (shown) return { line: shown.text.trim() };

  return { line: '', passage: best[0] && findPassage([page], `${page.id}#${best[0].id}`) };
}

const glossaryId = 'glossary';

/** The glossary, open at the term that these words are. A heading can end with an abbreviation in parentheses. */
function findDefinition(glossary: DocsPage, words: readonly string[]): FoundPage | undefined {
  // `normalizeText` reduces `classes` to `classe`, and `class` to `clas`.
  const toKey = (text: string): string => text.replace(/\W/g, '').replace(/[es]+$/, '');
  const section = listSections(glossary).find(({ heading }) =>
    heading?.split('(').some((name) => toKey(normalizeText(name)) === toKey(words.join(' '))),
  );
  if (!section) return undefined;

  const passage = findPassage([glossary], `${glossary.id}#${section.id}`);
  return { page: glossary, words, line: firstSentence({ text: section.text.replace(/^## .*/, '') }), passage };
}

/** Whether the page has the term in its title, or as one of its keywords. */
const isAbout = (page: DocsPage, term: string): boolean =>
  asPrefix(term).test(normalizePage(page).title) || page.keywords.some((keyword) => normalizeText(keyword) === term);

/**
 * The glossary mentions almost everything, so it is listed last. For a term that it defines, it is first, unless the best
 * page is about that term and the query is no question.
 */
function placeGlossary(
  pages: readonly DocsPage[],
  found: readonly FoundPage[],
  words: readonly string[],
  isQuestion: boolean,
): FoundPage[] {
  const glossary = pages.find(({ id }) => id === glossaryId);
  const own = found.filter(({ page }) => page === glossary);
  const others = found.filter(({ page }) => page !== glossary);

  const definition = glossary && findDefinition(glossary, words);
  if (!definition) return own.some(({ line }) => line === undefined) ? [...found] : [...others, ...own];

  const hasOwnPage = !isQuestion && others[0] !== undefined && isAbout(others[0].page, words.join(' '));
  const afterNamed = others.findLastIndex(({ line }) => line === undefined) + 1;
  return others.toSpliced(hasOwnPage ? afterNamed : 0, 0, definition);
}

/**
 * Returns the matching pages, best match first. An empty query returns all pages in their original order. `isClosed`
 * changes only the excerpts.
 */
export function searchPages(pages: readonly DocsPage[], query: string, isClosed = false): FoundPage[] {
  const typed = parseQuery(translateKoreanTerms(query));
  const significant = typed.filter((word) => !fillerWords.has(word));
  const asked = significant.length > 0 ? significant : typed;
  const terms = asked.length > 1 ? asked.filter((word) => word !== 'what') : asked;
  const words = (terms.length > 1 ? terms.map(toStem) : terms).map((word) => correctTypo(pages, word));
  const [first] = words;
  if (first === undefined) return pages.map((page) => ({ page, words: [] }));

  const found = (terms.length > 1 ? rankByPhrase(pages, words) : rankByTerm(pages, first))
    .sort((a, b) => b.total - a.total)
    .map(({ page, isNamed, isPartial }) =>
      isNamed ? { page, words } : { page, words, isPartial, ...findExcerpt(page, words, isClosed) },
    );
  return placeGlossary(pages, found, terms.length > 1 ? terms : words, terms.length < asked.length);
}

/** Returns the best match if it is the only result, the only page with every term, or the only one whose title or keywords match. */
export function pickUnambiguousPage([first, ...others]: readonly FoundPage[]): FoundPage | undefined {
  const rival = others.find(({ isPartial }) => first?.isPartial || !isPartial);
  return !rival || (first?.line === undefined && rival.line !== undefined) ? first : undefined;
}
