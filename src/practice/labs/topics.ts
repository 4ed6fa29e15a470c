// Resolves the words with which a user names a topic to skills. It has no aliases of its own: it reads the titles of the
// skills and the titles and keywords of the pages.
import { translateKoreanTerms } from './koreanTerms.ts';
import { domains, type ExamDomain, examDomains } from './lab.ts';
import type { DocsPage } from './pages/page.ts';
import { findKind } from './search.ts';
import type { Skill } from './skills.ts';

export interface Topic {
  skills: readonly Skill[];
  /** Set if the topic is a whole domain. */
  domain?: ExamDomain;
  /** The English words, if they can be narrower than the skills, as `affinity` is. Tasks with them come first. */
  focus?: string;
}

interface TopicCatalog {
  skills(): readonly Skill[];
  pages(): readonly DocsPage[];
}

const splitWords = (text: string): string[] => text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];

/** Short words such as `dns` and `sts` are no plurals. */
const toSingular = (word: string): string =>
  word.length > 3 ? word.replace(/ies$/, 'y').replace(/(?<=ss)es$|(?<!s)s$/, '') : word;

/** The same for `scale` and `scaling`. */
const toStem = (term: string): string => term.replace(/(?<=^.{4,})(ing|e)$/, '');

const fillerWords = new Set('a an and the of for in on to with k8s kubernetes'.split(' '));

const listTerms = (text: string): string[] =>
  splitWords(text)
    .filter((word) => !fillerWords.has(word))
    .map(toSingular);

/** The same for `NetworkPolicies`, `network policy` and `network-policies`. */
const toKey = (text: string): string => toSingular(listTerms(text).join(''));

/** Whether the text has the terms in a row, as whole words or written as one. */
function hasPhrase(text: string, key: string): boolean {
  const terms = listTerms(text);
  return terms.some((_, start) =>
    terms.slice(start).some((__, i) => toSingular(terms.slice(start, start + i + 1).join('')) === key),
  );
}

/** A longer ID belongs to the topic too, as `etcd-backup` does to `etcd`. */
function findBySkillId(skills: readonly Skill[], words: readonly string[]): Topic | undefined {
  const name = words.join('-');
  const named = skills.find(({ id }) => id === name);
  return named && { skills: [named, ...skills.filter(({ id }) => id.startsWith(`${name}-`))] };
}

/** A domain is named by its ID, its title, one word of its ID, or the stem of that word. */
function findByDomain(skills: readonly Skill[], words: readonly string[]): Topic | undefined {
  const text = words.join(' ');
  const isStem = text.length >= 6 && !skills.some(({ id }) => toKey(id) === toKey(text));
  const isWhole = (id: ExamDomain): boolean => [id, domains[id]].some((name) => toKey(name) === toKey(text));
  const isPart = (id: ExamDomain): boolean =>
    id.split('-').some((word) => word === text || (isStem && word.startsWith(text)));

  const domain = examDomains.find(isWhole) ?? examDomains.find(isPart);
  if (!domain) return undefined;

  const own = skills.filter((skill) => skill.domain === domain);
  return { skills: own, domain, ...(!isWhole(domain) && { focus: text }) };
}

/** How well a text names a topic. Below `skillName`, it names a detail of it. */
const ranks = {
  pageTitle: 100,
  skillName: 95,
  pageId: 90,
  skillPart: 85,
  keyword: 70,
  inTitle: 60,
  competency: 50,
  allTerms: 30,
  start: 20,
};

/** What a page gains if its title or one of its skills has the text too. */
const titleBonus = 10;

interface Match {
  skills: readonly Skill[];
  rank: number;
}

function rankSkill({ id, title }: Skill, key: string): number {
  if (key === toKey(id) || key === toKey(title)) return ranks.skillName;

  const position = title.split(/, | and /).findIndex((part) => toKey(part) === key);
  if (position >= 0) return ranks.skillPart + Number(position === 0);
  return hasPhrase(`${title} ${id}`, key) ? ranks.inTitle : 0;
}

/** A page gives the skills of its first competency, and of those only the ones that have the text, if there are any. */
function matchPage(page: DocsPage, all: readonly Skill[], text: string): Match {
  const key = toKey(text);
  const listed = (page.skills ?? []).flatMap((id) => all.find((skill) => skill.id === id) ?? []);
  const own = listed.filter(({ competency }) => competency === listed[0]?.competency);
  const [name = ''] = page.title.split(/:| API$/);
  if (key === toKey(name) || key === toKey(page.title)) return { skills: own, rank: ranks.pageTitle };

  const named = own.filter((skill) => rankSkill(skill, key) > 0);
  const skills = named.length > 0 ? named : own;
  const isInTitle = hasPhrase(page.title, key);
  if (key === toKey(page.id)) return { skills, rank: ranks.pageId };
  if (page.keywords.some((keyword) => toKey(keyword) === key))
    return { skills, rank: ranks.keyword + (isInTitle || named.length > 0 ? titleBonus : 0) };
  if (isInTitle) return { skills, rank: ranks.inTitle };

  return matchTerms(page, own, listTerms(text).map(toStem));
}

/** The rank of one term that only starts a word, as `cert` does. A keyword must be nearly complete. */
function rankStart(page: DocsPage, own: readonly Skill[], term: string): number {
  const startsOne = (text: string): boolean => listTerms(text).some((word) => word.startsWith(term));
  if (term.length < 4) return 0;
  if (own.some(({ title }) => startsOne(title))) return ranks.start + 2;
  if (startsOne(page.title)) return ranks.start + 1;
  return page.keywords.some((keyword) => toStem(toKey(keyword)) === term) ? ranks.start : 0;
}

/** A phrase such as `restore etcd` matches a page that has each of its terms, preferably in its titles. */
function matchTerms(page: DocsPage, own: readonly Skill[], terms: readonly string[]): Match {
  if (terms.length === 1) return { skills: own, rank: rankStart(page, own, terms.join('')) };

  const countIn = (...texts: string[]): number => {
    const stems = texts.flatMap((text) => [toKey(text), ...listTerms(text)]).map(toStem);
    return terms.filter((term) => stems.includes(term)).length;
  };
  const titles = own.map(({ title }) => title);
  const counts = own.map(({ id, title }) => countIn(id, title));
  const skills = own.filter((_, i) => counts[i] === Math.max(...counts));
  const names = [page.title, ...titles, ...page.keywords];
  if (countIn(...names, own[0]?.competency ?? '') < terms.length) return { skills, rank: 0 };

  return { skills, rank: ranks.allTerms + 3 * countIn(...names) + countIn(...titles) + countIn(page.title) };
}

function listMatches({ skills, pages }: TopicCatalog, text: string): Match[] {
  const all = skills();
  const key = toKey(text);
  return [
    ...all.map((skill) => ({ skills: [skill], rank: rankSkill(skill, key) })),
    ...pages().map((page) => matchPage(page, all, text)),
    ...Map.groupBy(all, ({ competency }) => competency)
      .entries()
      .map(([name, own]) => ({
        skills: own,
        rank: toKey(name) === key ? ranks.pageTitle : hasPhrase(name, key) ? ranks.competency : 0,
      })),
  ].filter((match) => match.rank > 0 && match.skills.length > 0);
}

/** Leaves out a match whose skills another one has too. */
function omitContained<Item extends Pick<Match, 'skills'>>(matches: readonly Item[]): Item[] {
  const largestFirst = matches.toSorted((a, b) => b.skills.length - a.skills.length);
  return largestFirst.filter(
    ({ skills }, i) => !largestFirst.slice(0, i).some((other) => skills.every((skill) => other.skills.includes(skill))),
  );
}

/** Reads `netpol` as its kind. A word of a skill's title stays, although `limits` is a short name too. */
const expandShortName = (skills: readonly Skill[], text: string): string =>
  skills.some(({ title }) => hasPhrase(title, toKey(text))) ? text : (findKind(text) ?? text);

/**
 * Returns the topic that the text names in English or Korean: a skill ID, or else a domain, or else the best match among
 * pages, skills and competencies. A phrase without one is read word by word. An ambiguous text has several topics, and an
 * unknown one has none.
 */
export function findTopics(catalog: TopicCatalog, query: string): Topic[] {
  const text = translateKoreanTerms(query).trim().toLowerCase();
  const words = splitWords(text);
  if (toKey(text) === '') return [];

  const named = findBySkillId(catalog.skills(), words) ?? findByDomain(catalog.skills(), words);
  if (named) return [named];

  const expanded = expandShortName(catalog.skills(), text);
  const key = toKey(expanded);
  const matches = listMatches(catalog, expanded);
  // Words with hyphens are more likely a mistyped ID.
  if (matches.length === 0 && text.includes(' '))
    return omitContained(text.split(/\s+/).flatMap((word) => findTopics(catalog, word)));

  const best = Math.max(...matches.map(({ rank }) => rank));

  return omitContained(matches.filter(({ rank }) => rank === best)).map(({ skills }) => {
    // The page on DaemonSets has only a part of its skill.
    const own = Math.max(...skills.map((skill) => rankSkill(skill, key)));
    const isWhole = best >= ranks.skillName && (own === ranks.skillName || own < ranks.skillPart);
    return { skills, ...(!isWhole && { focus: listTerms(expanded).join(' ') }) };
  });
}

/** Those of the competencies `names` that have the text, or else those of every topic that it can name. */
export function findCompetencies(catalog: TopicCatalog, text: string, names: readonly string[]): string[] {
  const like = names.filter((name) => name.toLowerCase().includes(text.toLowerCase()));
  if (like.length > 0) return like;

  const skills = findTopics(catalog, text).flatMap((topic) => topic.skills);
  return names.filter((name) => skills.some(({ competency }) => competency === name));
}
