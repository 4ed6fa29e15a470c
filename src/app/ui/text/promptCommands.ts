// The commands of cka-lab that the app's prompt accepts, and the errors that name another one.
import { errorMessage } from '#lib/errors.ts';
import type { Translations } from '#practice/i18n/index.ts';
import { translateSentence } from './titles.ts';

export const promptCommands = ['check', 'submit', 'hint', 'task', 'next', 'reset', 'review', 'why'] as const;

export type PromptCommand = (typeof promptCommands)[number];

export const isPromptCommand = (name: string): name is PromptCommand => promptCommands.some((known) => known === name);

/** `cka-lab review` has subcommands that the prompt lacks. */
export const namesOutsideCommand = (text: string): boolean =>
  [...text.matchAll(/`cka-lab ([a-z]+)( [a-z])?/g)].some(
    ([, name = '', argument]) => !isPromptCommand(name) || (name === 'review' && argument !== undefined),
  );

/** The session words its errors for the command line, so the app says where their commands work. */
export function describeError(translations: Translations, error: unknown): string {
  const text = translateSentence(translations, errorMessage(error));
  const note = translations.format('lab.commands.outside');
  return namesOutsideCommand(text) ? `${text} ${note}` : text;
}
