// Verifies `check`, `why` and the hints in a half-repaired incident: they start from what still fails.
import { loadTranslations } from '#app/content/translations.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import { commandOnHost } from '#practice/diagnosis/why/context.ts';
import { loadIncidentBaseline } from '#practice/labs/incidents/health/baseline.ts';
import { listFields, podSpecOf } from '#practice/labs/incidents/health/workarounds/fields.ts';
import { findSameObject } from '#practice/labs/incidents/health/workarounds/objects.ts';
import type { PreparedLabCluster } from '#practice/runner/prepare.ts';
import { chooseHints } from '#practice/session/hints/choose.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import type { SessionStore } from '#practice/session/sessionStore.ts';
import { explainForUser, type WhyReport } from '#practice/session/why/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { ScriptedTask } from '../../diagnosis/scripts.ts';
import { formatWholeHint } from '../../session/hints/format.ts';
import { initialClusterState } from '../learner.ts';
import { grade, type Incident, listGoals } from './proof.ts';

export function runRepair({ state }: PreparedLabCluster, script: string): Cluster {
  const cluster = new Cluster(copyClusterState(state), false);
  runScript(cluster, `${script}\nsleep 60`);
  return cluster;
}

function openIncident(lab: Incident, { state, before }: PreparedLabCluster): SessionStore {
  const store = createMemorySessionStore([lab], initialClusterState, () => state.sim.now);
  store.enter(copyClusterState(state));
  store.changeProgress((draft) => {
    draft.opened = { lab: lab.id, before, hints: 0 };
  });
  return store;
}

/** Returns the hints that apply if there is no diagnosis. */
export function readIncidentHints(lab: Incident, present: PreparedLabCluster): { key: string; hints: string[] } {
  const words = loadTranslations('en');
  const reviews = {
    mayHaveStarted: () => true,
    load: () => undefined,
    isChecked: () => true,
    diagnose: () => ({ diagnosis: undefined, hasStarted: true, isComplete: true }),
  };
  const opened = { lab: lab.id, before: present.before, hints: 0 };
  const { key = '', hints = [] } = chooseHints(openIncident(lab, present), reviews, lab, opened, words) ?? {};
  return { key, hints: hints.map(formatWholeHint) };
}

export function askIncidentWhy(lab: Incident, present: PreparedLabCluster): WhyReport {
  const caller = {
    command: (argv: readonly string[]) => commandOnHost('base', argv.join(' ')),
    readFailure: () => undefined,
  };
  return explainForUser(openIncident(lab, present), undefined, caller, true) as WhyReport;
}

/** Lists each field that a fault has set, as a finding would state it. */
function listFaultyValues({ before }: PreparedLabCluster): string[] {
  const { healthy, broken } = loadIncidentBaseline(before) ?? {};
  const [original = [], faulty = []] = [healthy?.application, broken?.application];
  return faulty.flatMap((object) => {
    const name = podSpecOf(object)?.containers[0]?.name ?? '';
    const known = listFields(findSameObject(original, object) ?? object, original, name);
    return [...listFields(object, faulty, name)]
      .filter(([field, value]) => known.get(field) !== value)
      .map(([field, value]) => `${object.name}, the ${field} is ${value}:`);
  });
}

/** Lists the Pods with which a hint's commands or sentences deal, and that neither exist nor are created there. */
export function listPhantoms(hints: readonly string[], state: ClusterState): string[] {
  const text = hints.join(' ');
  const names = new Set(listStoredObjects(state).map(({ metadata }) => metadata.name));
  return [...text.matchAll(/\bPod ([a-z\d]+-[a-z\d-]+)/g)]
    .map(([, name = '']) => name)
    .filter((name) => !names.has(name) && !text.includes(`kubectl run ${name}`));
}

/** Returns the problems of the help after `script`. It must remove the symptom, or else nothing is verified. */
export function proveHelp(lab: Incident, start: PreparedLabCluster, script: string): string[] {
  const cluster = runRepair(start, script);
  const { points, findings } = grade(lab, cluster);
  const fails = (id: string): boolean => findings.some((finding) => finding.startsWith(`${id}: `));
  const problems = listFaultyValues(start)
    .filter((value) => findings.some((finding) => finding.includes(value)))
    .map((value) => `a check expects ${value}`);
  if (listGoals(lab).some(({ id }) => fails(id))) return problems;

  const present = { ...start, state: cluster.state };
  const { subject = '', others = [], state } = askIncidentWhy(lab, present);
  if (!fails('jobs') && [subject, ...others].some((each) => each.startsWith('cronjob/')))
    problems.push('why names a Job from before the repair');
  if (points === 100) return problems;
  if (state === 'healthy') problems.push('why finds no failure');

  const { key, hints } = readIncidentHints(lab, present);
  problems.push(...listPhantoms(hints, cluster.state).map((name) => `a hint names the Pod ${name}`));
  const isFallback = key.startsWith('check ') && hints.length < 2;
  if (isFallback && !new ScriptedTask(lab, start).diagnoseScript(`${script}\nsleep 60`).diagnosis)
    problems.push(`no hint leads to ${findings[0]}`);

  cluster.advance(cluster.now + 47_000);
  const later = readIncidentHints(lab, present).key;
  if (later !== key) problems.push(`the hints change from ${key} to ${later}`);
  return problems.map((problem) => `${problem}, after: ${script.slice(0, 200)}`);
}
