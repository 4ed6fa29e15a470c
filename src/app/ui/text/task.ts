// The standard text around a task: how to reach its hosts, its links to the documentation, and the title of a hint.
import type { Translations } from '#practice/i18n/index.ts';
import type { DocsLink } from '#practice/labs/index.ts';
import { plainText } from './inlineText.ts';
import type { TextStyle } from './textStyle.ts';
import { stripStyles } from './width.ts';

/** One line of Markdown, or undefined for a task that is solved on the base host alone. */
export function connectionNote(hosts: readonly string[], translations: Translations): string | undefined {
  if (hosts.length === 0) return undefined;
  const commands = hosts.map((host) => `\`ssh ${host}\``).join(` ${translations.format('lab.or')} `);
  return translations.format('lab.connect', { commands });
}

/** Lists each page once, because a lab repeats a link for each section that its explanation refers to. */
export const listLinkedPages = (links: readonly DocsLink[] = []): DocsLink[] =>
  links
    .filter(({ url }, i) => links.findIndex((link) => link.url === url) === i)
    .map(({ title, url }) => ({ title, url }));

/** Breaks after a slash or a space if there is one, so that words stay whole. */
export function breakLink(text: string, width: number): string[] {
  const max = Math.max(8, width);
  return text.match(new RegExp(`.{1,${max}}$|.{1,${max - 1}}[/# ]|.{1,${max - 1}}-|.{${max}}`, 'gu')) ?? [];
}

/** Returns the URL that a rendered row ends with, or of which it is one row. */
export function findLinkInRow(urls: readonly string[], row: string, width: number): string | undefined {
  const text = stripStyles(row);
  return urls.find((url) => text.endsWith(url) || breakLink(url, width).includes(text));
}

/** A URL is only broken where it is wider than the screen, so that terminals can recognize it as a link. */
export function docsLinkLines(
  links: readonly DocsLink[] | undefined,
  { width, theme, translations }: TextStyle,
): string[] {
  if (!links) return [];
  const rowsOf = (text: string): string[] => breakLink(text, width);
  const lines = listLinkedPages(links).flatMap(({ title, url }) =>
    title.length + url.length + 2 <= width ? [`${title}: ${url}`] : [...rowsOf(`${title}:`), ...rowsOf(url)],
  );
  return ['', theme.strong(translations.format('docs.title')), ...lines.map((line) => theme.quiet(line))];
}

/** A task as one line, without its headings. */
export const taskSummary = (task: string): string => plainText(task.replace(/^\*\*(Context|Task)\*\*$/gm, ''));

export function formatHintTitle(number: number, total: number, translations: Translations, topic?: string): string {
  const title = translations.format('lab.hintOf', { number, total });
  return topic ? `${title}: ${translations.format(`diagnosis.hint.${topic}`)}` : title;
}
