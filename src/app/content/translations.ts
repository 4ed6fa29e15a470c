// Loads the translations for the user's language from the package directory.
import { basename, join } from 'node:path';
import {
  detectLanguage,
  parseMessageCatalog,
  type MessageCatalog,
  defaultLanguage,
  Translations,
} from '#practice/i18n/index.ts';
import { packageDirectory, createContentReader } from './packageFolder.ts';
import { readSources } from './scenarioDirectory.ts';

const translationsDirectory = (): string => join(packageDirectory(), 'locales');

/** Loads the messages of every language that has a translation file. */
export const loadLanguages = (): readonly (readonly [name: string, sentences: MessageCatalog])[] =>
  readSources(translationsDirectory(), '.yaml').map(([name, text]) => [
    basename(name, '.yaml'),
    parseMessageCatalog(text),
  ]);

const readLanguages = createContentReader('locales', translationsDirectory, loadLanguages);

export const availableLanguages = (): string[] => readLanguages().map(([name]) => name);

/**
 * Returns the translations for the requested language, or else for the system language with English as the fallback.
 * Throws if a requested language is unsupported.
 */
export function loadTranslations(requested?: string): Translations {
  const known = new Map(readLanguages());
  const english = known.get(defaultLanguage) as MessageCatalog;
  const wanted = requested ?? detectLanguage(process.env);
  const messages = known.get(wanted);
  if (messages && wanted !== defaultLanguage) return new Translations(wanted, messages, english);
  if (requested !== undefined && requested !== defaultLanguage)
    throw new Error(
      `unsupported language ${JSON.stringify(requested)}. Available languages: ${availableLanguages().join(', ')}`,
    );
  return new Translations(defaultLanguage, english);
}
