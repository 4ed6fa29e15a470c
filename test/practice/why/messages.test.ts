// Tests that every sentence of `why` exists in every language, with the same placeholders.
import { expect, it } from 'vitest';
import { loadLanguages } from '#app/content/translations.ts';
import type { MessageCatalog } from '#practice/i18n/index.ts';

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
