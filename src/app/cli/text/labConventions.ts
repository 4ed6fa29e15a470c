// The conventions for the text of labs. Built-in labs must follow them, and other labs get warnings.
import { hidesFault } from '#practice/diagnosis/hidden.ts';
import { allLabVariants, type Lab, taskHosts } from '#practice/labs/index.ts';
import { renderMarkdown } from '../../ui/text/markdown.ts';
import { createTheme } from '../../ui/text/theme.ts';

const maxWhyLength = 130;
/** The space for a task on the smallest supported terminal. */
const taskSize = { columns: 80, rows: 18 };

const examDocumentation = /^https:\/\/(kubernetes\.io\/docs|helm\.sh\/docs|gateway-api\.sigs\.k8s\.io)\//;

/** Everyday words that must not replace a standard term, such as "recreate", "fix", "directory" or "DNS server". */
const nonStandardTerms =
  /\b(anew|mend(s|ed)?|whoever|somebody|nobody|anybody|folders?|name servers?|lies in|for ever|practise)\b/gi;

/** Lists the strings at any depth, except IDs. */
function listStrings(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return Object.entries(value ?? {}).flatMap(([key, child]) => (key === 'id' ? [] : listStrings(child)));
}

export const findTermWarnings = (content: unknown): string[] =>
  listStrings(content)
    .flatMap((text) => text.match(nonStandardTerms) ?? [])
    .map((word) => `replace "${word}" with the term that kubernetes.io uses`);

export const findLinkWarnings = (docs: Lab['docs'] = []): string[] =>
  docs.length === 0
    ? ['docs should link to at least one page']
    : docs.filter(({ url }) => !examDocumentation.test(url)).map(({ url }) => `the exam does not allow ${url}`);

function* findTaskWarnings(template: Lab): Generator<string> {
  if (!/^(\*\*Context\*\*\n\n[\s\S]+\n\n)?\*\*Task\*\*\n\n/.test(template.task))
    yield 'the task should have a **Task** heading, preceded only by an optional **Context** section';
  if (/working directory|`ssh /.test(template.task))
    yield 'the task should not mention ssh or the working directory, because its header names the host';
  if (
    /(^|\*\*Task\*\*\s+)(1\. |- )?Fix\b/.test(template.task) &&
    template.hidesFault === undefined &&
    !hidesFault(template)
  )
    yield 'the task begins with "Fix", so set hidesFault: true if finding the cause is part of it, and otherwise false';
  for (const { id, why = '' } of template.checks)
    if (why.length > maxWhyLength || !why.endsWith('.'))
      yield `check ${id} should have a "why" of at most ${maxWhyLength} characters that ends with a period`;
  for (const lab of allLabVariants(template)) {
    if (renderMarkdown(lab.task, taskSize.columns, createTheme(0)).length > taskSize.rows)
      yield `the task should fit in ${taskSize.rows} rows of ${taskSize.columns} columns`;
    for (const [, host = ''] of lab.solution.matchAll(/\bssh (\w+)/g))
      if (!taskHosts(lab).includes(host)) yield `the solution connects to ${host}, so add that host to "hosts"`;
  }
}

/** A lab with steps has no single task, so the conventions for tasks do not apply to it. */
export function findConventionWarnings(lab: Lab): string[] {
  const { title, task, hints, checks, explanation, solution, also, wrong, steps } = lab;
  const scripts = [solution, Object.entries(also), Object.entries(wrong)];
  const warnings = [
    ...(title.includes('__') ? ['the title should not contain a placeholder'] : []),
    ...(steps ? [] : findTaskWarnings(lab)),
    ...(steps && !lab.docs?.length ? [] : findLinkWarnings(lab.docs)),
    ...findTermWarnings([title, task, hints, checks, explanation, scripts, steps]),
  ];
  return [...new Set(warnings)];
}
