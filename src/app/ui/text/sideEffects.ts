// Renders what a solved task has left broken, each with the command that shows it.
import type { Translations } from '#practice/i18n/index.ts';
import { printable } from '#practice/session/index.ts';
import type { SideEffect } from '#practice/sideEffects/types.ts';
import { renderCommand } from './commands.ts';
import { type TextStyle, wrapText } from './textStyle.ts';

function describeSideEffect({ kind, params, isLatent }: SideEffect, translations: Translations): string {
  const text = printable(translations.format(`sideEffects.kinds.${kind}`, params));
  return isLatent ? translations.format('sideEffects.latent', { text }) : text;
}

export function renderSideEffects(effects: readonly SideEffect[] | undefined, style: TextStyle): string[] {
  const { translations, theme, width } = style;
  return (effects ?? []).flatMap((effect, i) => {
    const sentence = translations.format(i === 0 ? 'sideEffects.first' : 'sideEffects.further', {
      text: describeSideEffect(effect, translations),
    });
    return [
      ...wrapText(sentence, width).map((line) => theme.warning(line)),
      ...renderCommand(printable(effect.command), { ...style, width: width - 2 }).map((line) => `  ${line}`),
    ];
  });
}

/** The field `sideEffects` of `--json` (docs/scripting.md). */
export const sideEffectFields = (
  effects: readonly SideEffect[] | undefined,
  translations: Translations,
): { sideEffects: object[] } => ({
  sideEffects: (effects ?? []).map((effect) => ({
    kind: effect.kind,
    text: describeSideEffect(effect, translations),
    command: effect.command,
  })),
});
