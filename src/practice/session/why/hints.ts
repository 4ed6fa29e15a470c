// Hints that start from the present state: the links of the chain for the first requirement that is not met.
import { workHostOf } from '#cluster/state.ts';
import { printable } from '#lib/formats/printable.ts';
import { runCancelable } from '#lib/sim/index.ts';
import type { Translations } from '../../i18n/index.ts';
import { type CheckResult, checkStatusOf, type Lab, type Opened } from '../../labs/index.ts';
import { formatSentence, formatWhere } from '../../why/format.ts';
import type { Chain } from '../../why/types.ts';
import { scoreLab } from '../labs/score.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { mayHaveCause } from './awaited.ts';
import { createCheckContext, explainCheck } from './checks.ts';
import { explainSymptoms } from './explain.ts';

/** Hints are Markdown, and names and messages from the cluster must stay text. */
const escapeText = (text: string): string => printable(text).replace(/[\\*_[\]<>&~]/g, '\\$&');

/** Returns one hint for each link, and one for the cause. */
function formatLinks({ steps, cause }: Chain, base: string, words: Translations): string[] {
  const links = steps
    .filter(({ text }) => text !== cause?.text)
    .map(({ text, host, command }) => {
      const key = host === 'base' || host === base ? 'why.hints.link' : 'why.hints.linkOnHost';
      return `${words.format(key, { text: escapeText(formatSentence(text, words)), host })}\n\n\`\`\`\n${printable(command)}\n\`\`\``;
    });
  if (!cause) return links;
  const [text, where] = [escapeText(formatSentence(cause.text, words)), escapeText(formatWhere(cause.where, words))];
  return [...links, words.format('why.hints.cause', { text, where })];
}

function formatRequirement({ title, findings: [finding], why }: CheckResult, words: Translations): string {
  const { expected = '', found = '' } = finding ?? {};
  const params = { title: escapeText(title), expected: escapeText(expected), found: escapeText(found) };
  return [words.format('why.hints.requirement', params), why && escapeText(why)].filter(Boolean).join(' ');
}

/** Whether the user has changed the cluster in this attempt, or continues from a state of an earlier one. */
function hasStarted({ attempts }: SessionStore, { attempt, retry }: Opened): boolean {
  try {
    return (
      retry !== undefined ||
      (attempt !== undefined && attempts?.read(attempt).events.some(({ type }) => type === 'change')) === true
    );
  } catch (error) {
    if (error instanceof SessionError) return false;
    throw error;
  }
}

/** Returns the hints for the present state, in order. They are the fixed ones if the work has not started. */
export function listCurrentHints(store: SessionStore, lab: Lab, opened: Opened): readonly string[] {
  const words = opened.real || lab.steps ? undefined : store.translations?.();
  if (!words || !hasStarted(store, opened)) return lab.hints;
  const readFile = (path: string): string | undefined => store.readFile(lab.id, path);
  return store.withCluster((cluster) => {
    const { results, points } = scoreLab(lab, cluster, opened.before, readFile);
    const result = results.find((each) => checkStatusOf(each) === 'failed');
    const spec = lab.checks.find(({ id }) => id === result?.id);
    if (!result || !spec) return lab.hints;
    const explain = (): Chain | undefined => explainCheck(spec, result, lab, createCheckContext(cluster.state));
    const chain = mayHaveCause(spec, result) ? runCancelable(explain) : undefined;
    if (chain) return formatLinks(chain, workHostOf(cluster.state).name, words);
    // The fixed hints start with work that may be done.
    return points > 0 ? [formatRequirement(result, words), ...lab.hints] : lab.hints;
  });
}

/** For an incident whose own faults are gone: the chain of whatever is still unhealthy. */
export function listSymptomHints(store: SessionStore): string[] {
  const words = store.translations?.();
  if (!words) return [];
  return store.withCluster(({ state }) => {
    const chain = runCancelable(() => explainSymptoms(state));
    return chain.cause ? formatLinks(chain, workHostOf(state).name, words) : [];
  });
}
