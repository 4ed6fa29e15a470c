// Tests the inline code in descriptions of mistakes.
import { expect, it } from 'vitest';
import { inEnglish } from '#app/cli/text/outputStyle.ts';
import { renderLikelyMistake } from '#app/ui/screens/pager/checks.ts';
import { createTheme } from '#app/ui/text/theme.ts';

it.each([
  [true, 'You did not set `readOnly`.', 'You did not set [readOnly].'],
  [false, 'You did not set `readOnly`.', 'You did not set `readOnly`.'],
  [true, 'You granted *.* to <all> with one `.', 'You granted *.* to <all> with one `.'],
])('with hasColor %s, renders the mistake %j', (hasColor, likelyMistake, expected) => {
  const theme = { ...createTheme(0), hasColor, strong: (text: string) => text, code: (text: string) => `[${text}]` };
  expect(renderLikelyMistake({ likelyMistake }, inEnglish({ theme, width: 80 }))).toEqual([
    `Likely mistake: ${expected}`,
  ]);
});
