// Tests the inline code in descriptions of mistakes.
import { expect, it } from 'vitest';
import { inEnglish } from '#app/cli/text/outputStyle.ts';
import { renderDiagnosis } from '#app/ui/text/diagnosis.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import { sampleDiagnosis } from '../../practice/diagnosis/sample.ts';

it.each([
  [true, 'You did not set `readOnly`.', 'You did not set [readOnly].'],
  [false, 'You did not set `readOnly`.', 'You did not set `readOnly`.'],
  [true, 'You granted *.* to <all> with one `.', 'You granted *.* to <all> with one `.'],
])('with hasColor %s, renders the mistake %j', (hasColor, concept, expected) => {
  const theme = { ...createTheme(0), hasColor, strong: (text: string) => text, code: (text: string) => `[${text}]` };
  expect(renderDiagnosis({ ...sampleDiagnosis, concept }, inEnglish({ theme, width: 80 })).at(-1)).toBe(expected);
});
