// Titles, and the sentences that the core produces, in the user's language. Lab titles stay in English.

import { defaultLanguage, type MessageParams, type Translations } from '#practice/i18n/index.ts';
import { domains, type ExamDomain, levelNameOf, parseIncidentId, type Topic } from '#practice/labs/index.ts';
import { nameExam } from '#practice/progress/study/index.ts';

interface Titled {
  id: string;
  title: string;
}

/** The English text is part of the content, so only the other languages have the key. */
export const translateContent = (
  translations: Translations,
  key: string,
  english: string,
  params?: MessageParams,
): string =>
  translations.language !== defaultLanguage && translations.has(key) ? translations.format(key, params) : english;

/** In English, this is the full name in the curriculum. `home.domains` has the short names. */
export const formatDomainTitle = (translations: Translations, domain: ExamDomain): string =>
  translateContent(translations, `home.domains.${domain}`, domains[domain]);

export const formatSkillTitle = (translations: Translations, { id, title }: Titled): string =>
  translateContent(translations, `content.skills.${id}`, title);

export const formatTopicTitle = (translations: Translations, { skills, domain }: Topic): string =>
  domain
    ? formatDomainTitle(translations, domain)
    : skills.map((skill) => formatSkillTitle(translations, skill)).join(', ');

/** A custom exam has the ID of the random exam, or that of a set. */
export const formatExamTitle = (translations: Translations, exam: Parameters<typeof nameExam>[0]): string =>
  translateContent(
    translations,
    `content.exams.${exam.title.startsWith('Custom exam') ? 'custom' : exam.id}`,
    nameExam(exam),
    {
      minutes: exam.timeLimit ?? exam.minutes ?? '?',
    },
  );

export const formatPageTitle = (translations: Translations, { id, title }: Titled): string =>
  translateContent(translations, `content.pages.${id}`, title);

export const formatDrillTitle = (translations: Translations, { id, title }: Titled): string =>
  translateContent(translations, `content.drills.${id}`, title);

export const formatFamilyTitle = (translations: Translations, { id, title }: Titled): string =>
  translateContent(translations, `content.families.${id}`, title);

/** Translates a slip, a notice, a note of an exam or an error. Any other text is returned as it is. */
export function translateSentence(translations: Translations, text: string): string {
  const found = translations.recognize(text);
  if (!found) return text;
  const named = Object.entries(domains).filter(([, title]) => found.params.domains?.includes(title));
  const titles = named.map(([id]) => translations.format(`home.domains.${id}`)).join(', ');
  return translations.format(found.name, { ...found.params, ...(titles && { domains: titles }) });
}

export const formatLevel = (translations: Translations, level: number): string =>
  translations.format(`labs.levels.${levelNameOf(level)}`);

/** The stored title of an incident is its number and level, followed by its symptom. The app shows only the symptom. */
export const formatLabTitle = ({ id, title }: Titled): string =>
  parseIncidentId(id) ? title.replace(/^Incident \d+, .*?: /, '') : title;

export function formatTaskTitle(translations: Translations, { id, title }: Titled): string {
  const incident = parseIncidentId(id);
  if (!incident) return title;
  return translations.format('home.incidentLevel', { level: formatLevel(translations, incident.level) });
}
