// The page for a failed step of a lab's setup. The status line is too short for a command and its output.
import { printable } from '#lib/formats/printable.ts';
import type { Translations } from '#practice/i18n/index.ts';
import type { PreparationError } from '#practice/labs/index.ts';
import type { PagerPage } from '../../context.ts';
import { wrapIndented } from '../../text/textStyle.ts';

export const createSetupErrorPage = ({ line, reason }: PreparationError, translations: Translations): PagerPage => ({
  title: translations.format('lab.setupFailed'),
  lines: (width) => wrapIndented(printable(`\n$ ${line}\n${reason}`).split('\n'), width),
});
