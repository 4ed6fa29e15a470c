// The colors and width of CLI output. Redirected output defaults to plain text at a fixed width.
import { defaultLanguage } from '#practice/i18n/index.ts';
import { loadTranslations } from '../../content/translations.ts';
import { currentRedirect, outputColumns } from '../../system/stdio.ts';
import type { TextStyle } from '../../ui/text/textStyle.ts';
import { type Theme, themeFromEnv } from '../../ui/text/theme.ts';

export interface OutputStyle {
  theme: Theme;
  width: number;
}

/** Lines longer than this are hard to read. */
const maxWidth = 110;

const identity = (text: string): string => text;

/** A theme that applies no styling. */
export const plainTheme: Theme = {
  hasColor: false,
  isAscii: false,
  title: identity,
  strong: identity,
  quiet: identity,
  chosen: identity,
  selected: identity,
  inverse: identity,
  accent: identity,
  key: identity,
  code: identity,
  link: identity,
  emphasis: identity,
  success: identity,
  failure: identity,
  warning: identity,
};

/** Lets a command use a renderer of the app. */
export const inEnglish = (style: OutputStyle): TextStyle => ({
  ...style,
  translations: loadTranslations(defaultLanguage),
});

export function detectOutputStyle(): OutputStyle {
  const theme = themeFromEnv(process.env);
  const isStyled = currentRedirect()?.isOutTerminal ?? (process.stdout.isTTY || theme.hasColor);
  return {
    theme: isStyled ? theme : plainTheme,
    width: Math.min(outputColumns() || maxWidth, maxWidth),
  };
}

/** For output that the app shows too. It is in English unless `--lang` selects another language. */
export const detectTextStyle = (language = defaultLanguage): TextStyle => ({
  ...detectOutputStyle(),
  translations: loadTranslations(language),
});
