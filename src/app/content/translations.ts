// Loads the translations for the user's language from the package directory.
import { join } from 'node:path';
import { memoizeByText } from '#lib/memoize.ts';
import {
  defaultLanguage,
  detectLanguage,
  type MessageCatalog,
  parseMessageCatalog,
  Translations,
} from '#practice/i18n/index.ts';
import { listKeyNames } from '../system/keyNames.ts';
import { createContentReader, getPrebuiltContent, packageDirectory } from './packageFolder.ts';
import { readSources } from './scenarioDirectory.ts';

const translationsDirectory = (): string => join(packageDirectory(), 'locales');

/**
 * Loads the messages of every language from `LANGUAGE.yaml` and `LANGUAGE/live.yaml`, its text for skills, exams and advice from
 * `LANGUAGE/content.yaml`, its tutorials from `LANGUAGE/tutorials/ID.yaml`, and the sentences of a diagnosis and of `why`
 * from `LANGUAGE/diagnosis.yaml` and `LANGUAGE/why/TOPIC.yaml`.
 */
export function loadLanguages(): readonly (readonly [name: string, sentences: MessageCatalog])[] {
  const languages = new Map<string, MessageCatalog>();
  for (const [path, text] of readSources(translationsDirectory(), '.yaml')) {
    const [, name, section, tutorial] =
      /^([^/]+?)(?:\/(content|diagnosis|live|why\/[^/]+)|\/tutorials\/([^/]+))?\.yaml$/.exec(path) ?? [];
    if (name === undefined) throw new Error(`locales/${path}: expected LANGUAGE.yaml or LANGUAGE/tutorials/ID.yaml`);
    const prefix = section === 'live' ? '' : section?.replace('/', '.');
    const messages = parseMessageCatalog(text, tutorial ? `tutorialText.${tutorial}` : prefix);
    languages.set(name, { ...languages.get(name), ...messages });
  }
  return [...languages];
}

const readLanguages = createContentReader('locales', translationsDirectory, loadLanguages);

export const availableLanguages = (): string[] => readLanguages().map(([name]) => name);

/** Parses only this language if the prebuilt content is current. */
const readMessages = memoizeByText((language: string): MessageCatalog | undefined => {
  const built = getPrebuiltContent('locales');
  const languages: ReturnType<typeof loadLanguages> = built?.isStill(translationsDirectory())
    ? built.findLines(`[${JSON.stringify(language)},{`).map((line) => JSON.parse(line))
    : readLanguages();
  return new Map(languages).get(language);
});

/**
 * Returns the translations for the requested language, or else for the system language with English as the fallback.
 * Throws if a requested language is unsupported.
 */
export function loadTranslations(requested?: string): Translations {
  const english = readMessages(defaultLanguage) as MessageCatalog;
  const wanted = requested ?? detectLanguage(process.env);
  const messages = readMessages(wanted);
  if (messages && wanted !== defaultLanguage) return new Translations(wanted, messages, english, listKeyNames());
  if (requested !== undefined && requested !== defaultLanguage)
    throw new Error(
      `unsupported language ${JSON.stringify(requested)}. Available languages: ${availableLanguages().join(', ')}`,
    );
  return new Translations(defaultLanguage, english, {}, listKeyNames());
}
