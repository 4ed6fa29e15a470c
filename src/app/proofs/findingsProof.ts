// Proves that the findings of each wrong answer name a key or a value in which its end state differs from the solution's.
import type { ClusterState } from '#cluster/index.ts';
import { isObject, type Json, mapValues } from '#lib/json.ts';
import { type FieldDifference, listDifferences } from '#practice/labs/checks/differences.ts';
import type { Finding } from '#practice/labs/index.ts';
import type { ProofRun, ProofRuns } from './runs.ts';
import { isScriptExempt, reportUnneededExemptions } from './scriptExemptions.ts';
import {
  ensureScriptRun,
  type LabProofResult,
  type ProofOptions,
  quickChecksOf,
  scriptsOf,
  solutionOf,
} from './scriptProof.ts';

/** `owner` is the name of the object that has the field. */
type StateDifference = FieldDifference & { owner?: string };

/** These differ between any two runs. */
const volatileKey = /^\/registry\/(events|leases|masterleases|ranges)\//;
const volatilePath =
  /(uid|resourceVersion|[gG]eneration|Time|Timestamp|At|containerID)$|last-applied-configuration|\/var\/log\/(pods|containers)\//;

/** These occur in findings as ordinary words. */
const commonWords = new Set([
  'name',
  'namespace',
  'spec',
  'metadata',
  'kind',
  'status',
  'type',
  'value',
  'the',
  'is',
  'a',
]);

function readObjects({ etcd }: ClusterState): Record<string, Json> {
  const entries = Object.values(etcd.keys).filter(({ key }) => !volatileKey.test(key));
  return Object.fromEntries(
    entries.map(({ key, value }) => [
      key,
      isObject(value) ? { ...value, metadata: { ...value.metadata, managedFields: undefined } } : value,
    ]),
  );
}

const readHosts = ({ base, hosts }: ClusterState): Record<string, Json> =>
  Object.fromEntries(
    [base, ...hosts].map(({ name, files, units, kernel, packages, processes }) => [
      name,
      {
        files: mapValues(files, ({ text, mode, owner }) => ({ text, mode, owner })),
        units,
        kernel,
        packages,
        processes,
      },
    ]),
  );

const listWords = (value: Json): string[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, inner]) => [...(Array.isArray(value) ? [] : [key]), ...listWords(inner)])
    : (String(value ?? '').match(/\w+([.-]\w+)*/g) ?? []);

const listExclusive = (a: readonly string[], b: readonly string[]): string[] => {
  const inA = new Set(a);
  const inB = new Set(b);
  return [...inA, ...inB].filter((item) => inA.has(item) !== inB.has(item));
};

/** The words of the lines that only one text has. If only their order differs, all words count. */
function listTextWords(old: string, current: string): string[] {
  const lines = listExclusive(old.split('\n'), current.split('\n'));
  return listWords(lines.length > 0 ? lines : current);
}

/** The last two keys of the path, and the words of both values. */
function listDifferingWords({ path, old, current }: FieldDifference): string[] {
  const keys = (path.replace(/\[\d+\]/g, '').match(/"[^"]+"|[\w-]+/g) ?? []).slice(-2);
  const names = keys.map((key) => key.replace(/^"(.*\/)?|"$/g, ''));
  const areTexts = typeof old === 'string' && typeof current === 'string';
  return [...names, ...(areTexts ? listTextWords(old, current) : listExclusive(listWords(old), listWords(current)))];
}

/** An object that was created, deleted or recreated in only one state counts with its kind and its name. */
function listStateDifferences(start: ClusterState, solved: ClusterState, wrong: ClusterState): StateDifference[] {
  const initial = readObjects(start);
  const old = readObjects(solved);
  const current = readObjects(wrong);
  const ofObjects = Object.keys({ ...old, ...current }).flatMap((key) => {
    const lifeOf = (object: Json): string =>
      !object || object.metadata?.deletionTimestamp
        ? 'gone'
        : object.metadata?.uid === initial[key]?.metadata?.uid
          ? 'original'
          : 'new';
    const identity = { path: '', old: [(old[key] ?? current[key]).kind, key.split('/').at(-1)], current: undefined };
    return [
      ...(lifeOf(old[key]) === lifeOf(current[key]) ? [] : [identity]),
      ...(old[key] && current[key] ? listDifferences(old[key], current[key]) : []).map((each) => ({
        ...each,
        owner: current[key].metadata?.name,
      })),
    ];
  });
  return [...ofObjects, ...listDifferences(readHosts(solved), readHosts(wrong))].filter(
    ({ path }) => !volatilePath.test(path),
  );
}

/** Makes `volumeMode` equal to "volume mode", and `replicas` to "replica". */
const normalizeWords = (text: string): string =>
  ` ${text
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/[^a-z\d]+/g, ' ')
    .trim()} `.replace(/(?<=[a-z]{2})s /g, ' ');

function namesDifference(findings: readonly Finding[], differences: readonly StateDifference[]): boolean {
  const found = normalizeWords(findings.map((finding) => finding.found).join(' '));
  const expected = normalizeWords(findings.map((finding) => finding.expected).join(' '));
  // Expected names the objects of the task anyway, so only a further object counts.
  const isSingledOut = (name: string): boolean => found.includes(name) && !expected.includes(name);
  return (
    differences.some(({ owner }) => owner && isSingledOut(normalizeWords(owner))) ||
    differences
      .flatMap(listDifferingWords)
      .some((word) => !commonWords.has(word) && (expected + found).includes(normalizeWords(word)))
  );
}

/** Returns the findings of a run if they name no difference. It grades the slow checks only if it must. */
function findVagueFindings({ lab, start }: ProofRuns, solved: ProofRun, run: ProofRun): readonly Finding[] {
  const differences = listStateDifferences(start.state, solved.cluster.state, run.cluster.state);
  if (namesDifference(run.listFindings(quickChecksOf(lab.checks)), differences)) return [];
  // A script check explains itself with its output.
  if (run.listFailures().some(({ kind }) => kind === 'script')) return [];
  return namesDifference(run.listFindings(), differences) ? [] : run.listFindings();
}

export function* proveFindings(runs: ProofRuns, options: ProofOptions): Generator<LabProofResult> {
  const { lab } = runs;
  const scripts = scriptsOf(lab).filter(({ kind }) => kind === 'wrong');
  if (scripts.length === 0) return;

  const solved = ensureScriptRun(runs, solutionOf(lab), options);
  const vague = scripts.flatMap((script) => {
    const [finding] = findVagueFindings(runs, solved, ensureScriptRun(runs, script, options));
    return finding ? { name: script.name, finding } : [];
  });
  const details = vague
    .filter(({ name }) => !isScriptExempt(lab, 'findings', name))
    .map(
      ({ name, finding }) =>
        `no finding of ${name} names a key or a value that differs from the solution: Expected: ${finding.expected}. Found: ${finding.found}`,
    );
  const expected = 'the findings name what differs';
  yield { name: 'findings', isAdvisory: true, passed: details.length === 0, note: expected, expected, details };

  const names = vague.map(({ name }) => name);
  yield* reportUnneededExemptions(lab, 'findings', names);
}
