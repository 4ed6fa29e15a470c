// Tests that every sentence of `why` exists in every language, with the same placeholders.
import { expect, it } from 'vitest';
import { loadLanguages, loadTranslations } from '#app/content/translations.ts';
import type { MessageCatalog } from '#practice/i18n/index.ts';
import { formatSentence } from '#practice/why/format.ts';
import { sentence } from '#practice/why/steps.ts';

const outline = (messages: MessageCatalog = {}): Record<string, string[]> =>
  Object.fromEntries(
    Object.entries(messages)
      .filter(([key]) => key.startsWith('why.'))
      .map(([key, text]) => [key.replace(/\.(one|other)$/, ''), [...new Set(text.match(/\{\w+\}/g))].sort()]),
  );

const languages = new Map(loadLanguages());

it.each([...languages.keys()].filter((name) => name !== 'en'))('%s has every sentence', (language) => {
  expect(outline(languages.get(language))).toEqual(outline(languages.get('en')));
});

it.each([
  ['en', 'default/web', 'That Gateway does not exist, but these do: default/web.'],
  ['en', '<none>', 'The cluster has no Gateway.'],
  ['ko', '<none>', '클러스터에 Gateway가 없습니다.'],
])('words a list in %s: %s', (language, gateways, expected) => {
  expect(formatSentence(sentence('routes.gateways', { gateways }), loadTranslations(language))).toBe(expected);
});
