// Explains the first failing check of the open lab or tutorial step.

import type { Cluster, ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { findVisibleFault } from '../../diagnosis/incident/evidence.ts';
import { mayHaveCause } from '../../diagnosis/why/awaited.ts';
import { createCheckContext, explainCheck } from '../../diagnosis/why/checks.ts';
import { copyCluster, createWhyContext } from '../../diagnosis/why/context.ts';
import { verifySteps } from '../../diagnosis/why/evidence.ts';
import type { Explanation } from '../../diagnosis/why/explain.ts';
import { conditionNotMet } from '../../labs/checks/condition.ts';
import type { ConvergeSpec } from '../../labs/checks/converge.ts';
import type { FileSpec } from '../../labs/checks/file.ts';
import { isInWorkingDirectory } from '../../labs/checks/file.ts';
import type { CheckSpec, Finding } from '../../labs/checks/kind.ts';
import { type CheckTarget, kindOfResource } from '../../labs/checks/target.ts';
import { isSymptomAspect } from '../../labs/incidents/health/examination.ts';
import {
  type CheckResult,
  isCrossed,
  type Lab,
  labAtPage,
  type Tutorial,
  type TutorialStep,
  tutorialStepAt,
} from '../../labs/index.ts';
import { type Opened, tutorialPositionOf, tutorialStateOf } from '../../progress/index.ts';
import { scoreLab } from '../../runner/score.ts';
import { createAnswerFileReader, findAnswerFile, type WorkFileReader } from '../../runner/userFiles.ts';
import { findFileError } from '../../why/input/manifest.ts';
import { explainMissingObject, joinSentences } from '../../why/objects.ts';
import { demonstrate, namespaceFlag, resourceArgument, sentence, stepWithAlternatives } from '../../why/steps.ts';
import type { Demonstration, Location, Sentence, Step, WhyContext } from '../../why/types.ts';
import { fillOpenedLab } from '../labs/selection.ts';
import { checkTutorialStep, maxWaitOf, readUserFile } from '../labs/stepTracker.ts';
import type { SessionStore } from '../sessionStore.ts';

/** The fields that tell what a check of any kind reads. */
type CheckSubject = CheckSpec &
  Partial<CheckTarget & Pick<FileSpec, 'path' | 'host' | 'as'> & Pick<ConvergeSpec, 'first'>>;

export interface TaskExplanation extends Explanation {
  /** What the failing check reads. */
  check?: CheckSubject;
}

export interface OpenTutorialStep {
  tutorial: Tutorial;
  step: TutorialStep;
  isDone: boolean;
}

/** Whether an unhealthy object is the one that the check reads, or has its cause in that object or on that host. */
export function isRelatedToCheck({ resource, name, namespace, host }: CheckSubject, symptom: Explanation): boolean {
  const kind = resource && kindOfResource(resource);
  const isRead = (place: Location): boolean =>
    'host' in place
      ? place.host === host
      : 'kind' in place && place.kind === kind && place.name === name && place.namespace === namespace;
  return (
    (kind && symptom.subject === `${resourceArgument(kind)}/${name}${namespaceFlag(namespace)}`) ||
    symptom.cause?.where.some(isRead) === true
  );
}

const conclude = (state: Explanation['state'], verdict: Sentence, steps: readonly Step[] = []): Explanation => ({
  steps,
  cause: undefined,
  state,
  verdict,
});

/** A file may need root, and a relative path may be in the home directory of the task's host. */
function listFileCommands(path: string, host: string | undefined, taskHost: string | undefined): Demonstration[] {
  const file = quoteWord(path);
  const cat = demonstrate(`cat ${file}`, '', host);
  return [
    host ? cat : { ...cat, file: path },
    demonstrate(`sudo cat ${file}`, '', host),
    ...(host || !taskHost ? [] : [{ ...cat, host: taskHost }]),
    demonstrate(cat.command, 'No such file', host),
    demonstrate(`sudo cat ${file}`, 'No such file', host),
  ];
}

/** Returns the commands that show what the check reads, and what they show if that is a missing object. */
function findEvidence(
  { spec, lab, state, readLocalFile }: FailedCheck,
  context: WhyContext,
): { commands: Demonstration[]; absence?: Sentence } {
  const { resource, namespace, name, selector, path, host } = spec;
  const copy = path && isInWorkingDirectory(spec) ? findAnswerFile(lab, state, readLocalFile, path) : undefined;
  // A relative path would show the copy of the user's shell, which may not be the one that counts.
  if (copy?.isAmbiguous) return { commands: copy.host ? listFileCommands(copy.path, copy.host, undefined) : [] };
  if (path !== undefined) return { commands: listFileCommands(path, host, lab.host) };
  if (!resource || !context.cluster.transport || !context.cluster.server.resourceNamed(resource))
    return { commands: [] };
  const kind = kindOfResource(resource);
  if (name === undefined || context.client.find(resource, name, namespace)) {
    const objects = name ?? (selector && `-l ${quoteWord(selector)}`);
    const flags = `${namespaceFlag(namespace)}${objects ? ' -o yaml' : ''}`;
    const command = `kubectl get ${resourceArgument(kind)}${objects ? ` ${objects}` : ''}${flags}`;
    return { commands: [demonstrate(command, '', host)] };
  }
  const { steps, cause } = explainMissingObject({ kind, resource, name, namespace }, { kind, name }, context);
  return {
    commands: steps.map(({ command, evidence }) => demonstrate(command, evidence, host)),
    ...(cause && { absence: sentence('checks.absent', { found: cause.text }) }),
  };
}

/** A check, with the state and the files that it has read. */
interface FailedCheck {
  spec: CheckSubject;
  lab: Lab;
  state: ClusterState;
  readLocalFile: WorkFileReader;
}

/** `heading` names the check, and `advice` closes the answer. */
function explainFinding(
  check: FailedCheck,
  { expected, found }: Finding,
  [heading, advice]: readonly [Sentence, Sentence],
  context: WhyContext,
): Explanation {
  const { spec, state, readLocalFile } = check;
  const { commands, absence } = findEvidence(check, context);
  const trim = (text: string): string =>
    text
      .trim()
      .replace(/\.$/, '')
      .replace(/\s*\n\s*/g, '; ');
  const actual = absence ?? (found === conditionNotMet ? undefined : sentence('checks.found', { found: trim(found) }));
  const text = joinSentences(joinSentences(heading, sentence('checks.expected', { expected: trim(expected) })), actual);
  // What a check has found after it changed its copy is not on the user's cluster.
  const steps = spec.first ? [] : verifySteps(state, stepWithAlternatives(text, commands), { readLocalFile });
  return conclude('failing', steps.length > 0 ? advice : joinSentences(text, advice), steps);
}

/** Continues `first` with the chain of a check that waits for something to work. */
function followCheck(
  first: Explanation,
  heading: Sentence,
  { spec, result, lab }: { spec: CheckSpec; result: CheckResult; lab: Lab },
  { state }: Cluster,
): TaskExplanation {
  const chain = mayHaveCause(spec, result) && explainCheck(spec, result, lab, createCheckContext(state));
  if (!chain) return { ...first, check: spec };
  // The first link of the chain shows the evidence of a check that has no command.
  const [link, ...rest] = chain.steps;
  if (first.steps.length > 0) return { ...chain, steps: [...first.steps, ...chain.steps] };
  if (!link)
    return { ...chain, cause: chain.cause && { ...chain.cause, text: joinSentences(heading, chain.cause.text) } };
  return { ...chain, steps: [{ ...link, text: joinSentences(heading, link.text) }, ...rest] };
}

function explainLab(store: SessionStore, cluster: Cluster, lab: Lab, opened: Opened): TaskExplanation | undefined {
  if (lab.checks.length === 0) return undefined;
  const { state } = cluster;
  const readLocalFile: WorkFileReader = (path, until) => store.readFile(lab.id, path, until);
  const { results } = scoreLab(lab, cluster, opened.before, readLocalFile);
  const result = results.find(isCrossed);
  const spec = lab.checks.find(({ id }) => id === result?.id);
  if (!result || !spec) return conclude('healthy', sentence('checks.allPass'));

  const { title, findings } = result;
  const [finding = { expected: title, found: conditionNotMet }] = findings;
  const texts = [sentence('checks.fails', { title }), sentence('checks.checkAgain')] as const;
  const first = explainFinding({ spec, lab, state, readLocalFile }, finding, texts, createWhyContext(state));
  return followCheck(first, texts[0], { spec, result, lab }, cluster);
}

function completesOverTime({ state }: Cluster, { tutorial, step: current }: OpenTutorialStep): boolean {
  const future = copyCluster(state);
  const end = future.now + maxWaitOf(current);
  // A condition can be true only for a while, such as between two restarts of a container.
  while (future.now < end) {
    future.advance(future.now + 15_000);
    if (!checkTutorialStep(future, tutorial, current)) return true;
  }
  return false;
}

function explainTutorial(store: SessionStore, cluster: Cluster, open: OpenTutorialStep): TaskExplanation {
  const { tutorial, step: current, isDone } = open;
  const words = store.translations?.();
  const translate = (path: string, english: string): string =>
    words?.has(`tutorialText.${tutorial.id}.${path}`) ? words.format(`tutorialText.${tutorial.id}.${path}`) : english;
  const params = { title: translate(`steps.${current.id}.title`, current.title) };
  const unmet = isDone ? undefined : checkTutorialStep(cluster, tutorial, current);
  if (!unmet && !isDone && current.output) return conclude('failing', sentence('checks.noOutput', params));
  if (!unmet) return conclude('healthy', sentence('checks.stepDone', params));

  const { expectation, isPending, remove, instead } = unmet;
  const expected = translate(`expectations.${expectation}`, tutorial.expectations?.[expectation] ?? expectation);
  const { results } = scoreLab(
    { ...tutorial, checks: current.checks },
    cluster,
    { objects: {}, files: {} },
    readUserFile,
  );
  const index = results.findIndex(({ passed }) => !passed);
  const spec: CheckSubject | undefined = current.checks[index];
  const result = results[index];
  if (!spec || !result || (isPending && completesOverTime(cluster, open)))
    return conclude('starting', sentence('checks.pending', { ...params, expected }));

  const context = createWhyContext(cluster.state);
  const command = instead ?? remove;
  const advice = command
    ? sentence(instead ? 'checks.instead' : 'checks.remove', { command })
    : sentence('checks.hint');
  const finding = { expected, found: result.findings[0]?.found ?? conditionNotMet };
  const heading = sentence('checks.stepFails', params);
  const check = { spec, lab: tutorial, state: cluster.state, readLocalFile: readUserFile };
  const first = explainFinding(check, finding, [heading, advice], context);
  const read = createAnswerFileReader(tutorial, cluster.state, readUserFile);
  const invalid = spec.path && spec.as === 'yaml' && !spec.host && findFileError(spec.path, read(spec.path), context);
  if (invalid)
    return {
      steps: [...first.steps, ...verifySteps(cluster.state, invalid.steps, check)],
      cause: invalid.cause,
      state: 'failing',
    };

  return followCheck(first, heading, { spec, result, lab: tutorial }, cluster);
}

/** Returns undefined unless a tutorial is in progress on this cluster. */
export function findOpenTutorialStep(store: SessionStore): OpenTutorialStep | undefined {
  const progress = store.readProgress();
  const { opened, walk, tutorialCluster } = progress;
  if (opened || !walk || tutorialStateOf(progress, walk.walk) !== 'started') return undefined;
  const tutorial = store.tutorials().find(({ id }) => id === walk.walk);
  if (!tutorial || tutorialCluster?.id !== (tutorial.hasOwnCluster && tutorial.id)) return undefined;
  const { page, done } = tutorialPositionOf(progress, tutorial);
  return { tutorial, step: tutorialStepAt(tutorial, page), isDone: done !== undefined };
}

/** Returns undefined if no lab or tutorial is open on this cluster. */
export function explainOpenTask(store: SessionStore, cluster: Cluster): TaskExplanation | undefined {
  const { opened } = store.readProgress();
  if (opened) {
    const template = store.labInUse(opened.lab);
    const lab = template && fillOpenedLab(template, opened);
    return lab && explainLab(store, cluster, opened.position ? labAtPage(lab, opened.position.page) : lab, opened);
  }
  const open = findOpenTutorialStep(store);
  return open && explainTutorial(store, cluster, open);
}

/** Explains the failed check of an incident whose symptoms are gone. What is still unhealthy is then unrelated. */
export function explainWorkaround(store: SessionStore, cluster: Cluster): TaskExplanation | undefined {
  const { opened } = store.readProgress();
  const template = opened && store.labInUse(opened.lab);
  const plan = template && fillOpenedLab(template, opened).incident;
  if (!plan || findVisibleFault(copyCluster(cluster.state), plan, workHostOf(cluster.state).name)) return undefined;

  const found = explainOpenTask(store, cluster);
  return found?.check && !isSymptomAspect(found.check.id) ? found : undefined;
}
