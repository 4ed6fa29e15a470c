// Proves that the hints for a mistake can be followed, and describes them for the saved diagnoses.
import { expect } from 'vitest';
import { readPages } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { WorkBudget } from '#lib/sim/index.ts';
import { hidesFault } from '#practice/diagnosis/hidden.ts';
import { findHintSteps } from '#practice/session/hints/choose.ts';
import { orderHints } from '#practice/session/hints/order.ts';
import { listPassagesOf } from '#practice/session/hints/text.ts';
import type { Hint, HintContext } from '#practice/session/hints/types.ts';
import { maxHintWork } from '#practice/session/review/diagnosis.ts';
import type { DiagnosedScript } from '../../diagnosis/scripts.ts';
import { listHints } from './growth.ts';

/** Returns the hints that follow a check. They are the fewest, because they do not repeat it. */
function listHintsAfterCheck({ diagnosis, work, task, results }: DiagnosedScript): readonly Hint[] {
  const { lab, before } = task;
  const found = { diagnosis, hasStarted: true, isComplete: true };
  if (hidesFault(lab))
    return listHints(lab, { state: work.state, before }, () => found, diagnosis.isHidden ? undefined : diagnosis);

  // Other hints need only the failed checks, which saves grading the state again.
  const context: HintContext = {
    ...{ lab, results, diagnosis, hasStarted: true, isChecked: true },
    opened: { before, diagnosisShown: diagnosis.key },
    pages: readPages(),
    words: loadTranslations('en'),
    withState: (use) => use(work.state),
    budget: new WorkBudget(maxHintWork),
    loadWork: () => ({ task, work }),
  };
  return orderHints(context, findHintSteps(context) ?? expect.unreachable()).hints;
}

function expectMistakeToBeTaught({ name, diagnosis, task }: DiagnosedScript, hints: readonly Hint[]): void {
  const { kind, gap, slip, repair } = diagnosis;
  const { lab } = task;
  const [first] = hints;
  const last = hints.at(-1);

  // A backup among the static Pod manifests has a hint of its own, which moves it.
  if (repair.length === 0 && first?.repair) return;

  if (kind === 'irreversible') expect(repair, `${name} has the offer to go back`).not.toEqual([]);
  if (repair.length > 0) expect(last?.repair?.length, `${name} ends with a repair`).toBeGreaterThan(0);
  else expect(last?.solution, `${name} ends by naming the solution`).toBeDefined();
  if (!gap) return;

  expect(slip, `${name} is no slip`).toBeUndefined();
  if (hidesFault(lab))
    expect([...gap.rule, ...gap.details], `${name} keeps the fault secret`).not.toContain(lab.hints.at(-1));
  if (kind !== 'mistake') return;

  expect(first?.passage, `${name} names a passage`).toBeDefined();
  // Without a rule, a first hint could only repeat the place that the check has named.
  if (gap.rule.length === 0) return;

  expect(first?.text, `${name} begins with a hint`).toMatch(/\w/);
  expect(first?.repair, `${name} does not begin with its repair`).toBeUndefined();
}

/** Such as `rule (why, hint 2, taints#overview)`. `why` is that of a failed check, and a `*` marks a part of a text. */
function describeHint({ task: { lab }, results }: DiagnosedScript, hint: Hint): string {
  const { topic = 'way', text, revealsFault, solution } = hint;
  const paragraphs = text.split('\n\n').filter(Boolean);
  const cite = (label: string, source = ''): string[] => {
    if (source !== '' && text.includes(source)) return [label];
    return paragraphs.some((paragraph) => source.startsWith(paragraph)) ? [`${label}*`] : [];
  };

  const parts = new Set([
    ...results.flatMap(({ why }) => cite('why', why)),
    ...lab.hints.flatMap((source, i) => cite(`hint ${i + 1}`, source)),
    ...listPassagesOf(hint).map(({ page, section }) => `${page.id}#${section.id}`),
    ...(revealsFault ? ['ends the secret'] : []),
    ...(solution ? ['solution'] : []),
  ]);
  return parts.size > 0 ? `${topic} (${[...parts].join(', ')})` : topic;
}

/** Returns the line of a saved diagnosis. */
export function proveHintsOfScript(script: DiagnosedScript): string {
  const hints = listHintsAfterCheck(script);
  expectMistakeToBeTaught(script, hints);
  return `Hints: ${hints.map((hint) => describeHint(script, hint)).join('; ')}`;
}
