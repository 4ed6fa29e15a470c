// Tests that invisible characters are shown in a finding, and kept in prose.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { renderLabeled } from '#app/ui/screens/pager/checks.ts';
import { wrapText } from '#app/ui/text/textStyle.ts';
import { themeFromEnv } from '#app/ui/text/theme.ts';
import { stripStyles } from '#app/ui/text/width.ts';

it.each([
  ['"rye\u00a0"', '"rye\\u00a0"'],
  ['\ufeffr\u200by\u00ade\u3000\t', '\\ufeffr\\u200by\\u00ade\\u3000\\t'],
  ['호밀 and café', '호밀 and café'],
])('a finding shows %j as %s', (found, shown) => {
  const style = { width: 80, theme: themeFromEnv({}), translations: loadTranslations('en') };
  expect(renderLabeled('check.found', found, style).map(stripStyles)).toEqual([`  Found     ${shown}`]);
});

it('prose keeps no-break spaces, and does not wrap at them', () => {
  expect(wrapText('The\u00a0sluice is\u00a0open. \u00a0Go', 14)).toEqual(['The\u00a0sluice', 'is\u00a0open. \u00a0Go']);
});
