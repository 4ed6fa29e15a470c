// The Markdown extensions of a lab's pages.
import { describe, expect, it } from 'vitest';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { renderMarkdown } from '#app/ui/text/markdown.ts';
import { parsePage, renderPage } from '#practice/labs/index.ts';

const show = (text: string, unfolded = 0): string =>
  renderMarkdown(renderPage(parsePage(text), unfolded, '(folded)', true).markdown, 60, plainTheme).join('\n');

const blocksOf = (text: string): string[] =>
  renderPage(parsePage(text), 9, '').blocks.map(({ action, code }) => `${action}: ${code}`);

describe('markers after code', () => {
  it('number the blocks, and are not shown', () => {
    const text =
      '`ls`{{exec}}, `a`{{}}, `b`{{copy}}\n\n```sh\npwd\n```{{execute T1}}\n```\nid\nw\n```{{exec interrupt}}';
    expect(show(text)).toBe('`ls` [►1], `a`, `b` [►2]\n\n  pwd [►3]\n\n[►4]\n  id\n  w');
    expect(blocksOf(text)).toEqual(['exec: ls', 'copy: b', 'exec: pwd', 'interrupt: id\nw']);
  });

  it('work in lists, in quotes, and on the last line of the code', () => {
    expect(
      blocksOf('1. Run:\n   ```\n   if a; then\n     b\n   fi\n   ```{{exec}}\n> ```\n> c\n> ```{{exec}}'),
    ).toEqual(['exec: if a; then\n  b\nfi', 'exec: c']);
    expect(blocksOf('```\na\nb```{{exec}}\n```c```{{exec}}')).toEqual(['exec: a\nb', 'exec: c']);
  });

  it('leave templates and tags in code alone', () => {
    expect(show('```\n{{ .Name }} <details>\n```\n`<br>` and {{ .Values }}')).toBe(
      '  {{ .Name }} <details>\n\n`<br>` and {{ .Values }}',
    );
  });
});

describe('folded sections', () => {
  const text = `Start.
<details><summary><strong>Tip</strong></summary>
<br>Look closely.
<details><summary>More</summary>Closer.</details>
</details>
<details>
\`ls\`{{exec}}
</details>
End.`;

  it('open one after another', () => {
    expect(show(text)).toBe('Start.\n\n▸ Tip (folded)\n\n▸ Details\n\nEnd.');
    expect(show(text, 1)).toBe('Start.\n\n▾ Tip\n\nLook closely.\n\nMore\nCloser.\n\n▸ Details (folded)\n\nEnd.');
  });
});

describe('HTML', () => {
  it('becomes text, and a placeholder in angle brackets stays', () => {
    expect(
      show('<br>\n<pod-name> is <b>new</b><!-- hidden -->. <a href="http://a/">See</a>\n<img src="a.png" alt="plan">'),
    ).toBe('<pod-name> is new. See (http://a/) (Image: plan)');
  });
});

it.each(['>', '- ', '*a ', '`', '<a ', '[', '<br> ', '| '])('a page that repeats %j endlessly is shown', (part) => {
  expect(show(`${part.repeat(5_000)}x\n\nEnd.`)).toContain('End.');
});

it('renders a long quote whose lines alternately omit the marker in parts, and loses no word', () => {
  const lines = renderMarkdown('> a\nb\n'.repeat(40), 100, plainTheme);
  const part = `│ ${'a b '.repeat(20).trim()}`;
  expect(lines).toEqual([part, '', part]);
});
