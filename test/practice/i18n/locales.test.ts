// Tests that all languages have the same messages, and that text wraps by display width.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { availableLanguages, loadTranslations } from '#app/content/translations.ts';
import { widthOf } from '#app/ui/text/width.ts';
import { wrapSpans } from '#app/ui/text/wrap.ts';
import { detectLanguage, type MessageCatalog, parseMessageCatalog, Translations } from '#practice/i18n/index.ts';

const readMessages = (name: string): MessageCatalog =>
  parseMessageCatalog(readFileSync(`${import.meta.dirname}/../../../locales/${name}.yaml`, 'utf8'));
const messagesOf = (language: string): MessageCatalog => ({
  ...readMessages(language),
  ...readMessages(`${language}/live`),
});
const placeholdersIn = (sentence: string): string[] => [...new Set(sentence.match(/\{\w+\}/g))].sort();

/** Maps each message to its placeholders. Plural forms count as one message. */
const outline = (sentences: MessageCatalog): Record<string, string[]> =>
  Object.fromEntries(
    Object.entries(sentences).map(([name, text]) => [
      name.replace(/\.(zero|one|two|few|many|other)$/, ''),
      placeholdersIn(text),
    ]),
  );

describe.each(availableLanguages())('%s', (language) => {
  it('has every message, with the same placeholders', () => {
    expect(outline(messagesOf(language))).toEqual(outline(messagesOf('en')));
  });

  it('wraps to any line width', () => {
    for (const text of Object.values(messagesOf(language)))
      for (const width of [20, 78])
        for (const line of wrapSpans([{ text }], width)) expect(widthOf(line)).toBeLessThanOrEqual(width);
  });
});

it('selects the language from the environment or by name', () => {
  expect(detectLanguage({ LANG: 'ko_KR.UTF-8' })).toBe('ko');
  expect(detectLanguage({ LANG: 'ko_KR.UTF-8', LC_MESSAGES: '', LC_ALL: 'C.UTF-8' })).toBe('c');
  expect(detectLanguage({})).toBe('en');
  expect(loadTranslations('ko').format('parts.why.bind', { node: 'node01' })).toContain('node01 노드의 kubelet');
  expect(() => loadTranslations('xx')).toThrow('unsupported language "xx". Available languages: en, ko');
});

it('selects plural forms and falls back to English', () => {
  const words = new Translations(
    'ko',
    { pods: '파드 {count}개' },
    { 'waits.one': '{count} pod waits', 'waits.other': '{count} pods wait', path: '{.items[0]}' },
  );
  expect([words.format('pods', { count: 2 }), words.format('waits', { count: 3 }), words.format('path')]).toEqual([
    '파드 2개',
    '3 pods wait',
    '{.items[0]}',
  ]);
  expect(
    new Translations('en', { 'waits.one': '{count} pod waits', 'waits.other': '{count} pods wait' }).format('waits', {
      count: 1,
    }),
  ).toBe('1 pod waits');
  expect(() => words.format('nowhere')).toThrow('unknown message key nowhere');
});
