// Compares the files, packages, kernel settings and units of a host in two states.
import { deepEqual, withoutField } from '#lib/json.ts';
import { emptyFilter, type FilterRule } from '#linux/host/filterRules.ts';
import { fileAt, type HostState } from '#linux/host/index.ts';
import { findHost, hadFile, isAnswerFile, isEditable, isKubeconfig, parseDocument } from '../files.ts';
import type { DiagnosedTask } from '../types.ts';
import { compareBootstrap } from './bootstrap.ts';
import { joinCredentials } from './credentials.ts';
import type { Difference } from './difference.ts';
import { adoptVolumeNames } from './freeNames.ts';
import { compareLines, compareValues } from './values.ts';

/** Programs write these files all the time. */
const volatilePaths =
  /^\/(var\/log|var\/lib\/(kubelet\/(pods|plugins|pki)|containerd|cni|calico|apt|dpkg)|var\/cache|run|proc|sys)\b|\/\.(cache|bash_history|viminfo|kube\/cache|ssh)/;

/** Pairs each new file of the reference whose name the task leaves open with a new one of the user's next to it. */
function pairFiles(task: DiagnosedTask, mine: HostState, reference: HostState): Map<string, string> {
  const listOwn = (one: HostState, other: HostState): string[] =>
    Object.keys(one.files).filter(
      (path) => path.startsWith('/etc/') && !fileAt(other, path) && !hadFile(task, one.name, path),
    );
  const patternOf = (path: string): string => path.replace(/[^/]+?(\.\w+)?$/, '*$1');
  const own = listOwn(mine, reference);
  const pairs = new Map<string, string>();
  for (const path of listOwn(reference, mine).filter((each) => /\/(manifests|[\w.-]+\.d)\/[^/]+$/.test(each))) {
    const twin = own.find((each) => patternOf(each) === patternOf(path) && !pairs.has(each));
    if (twin && !task.lab.task.includes(path.slice(path.lastIndexOf('/') + 1))) pairs.set(twin, path);
  }
  return pairs;
}

function compareFiles(task: DiagnosedTask, mine: HostState, reference: HostState): Difference[] {
  const paths = new Set([mine, reference].flatMap(({ files, gone = [] }) => [...Object.keys(files), ...gone]));
  const pairs = pairFiles(task, mine, reference);
  for (const path of pairs.values()) paths.delete(path);
  return [...paths].flatMap((subject): Difference[] => {
    if (volatilePaths.test(subject)) return [];
    const counterpart = pairs.get(subject);
    const [own, other] = [fileAt(mine, subject), fileAt(reference, counterpart ?? subject)].map(
      (file) => file && withoutField(withoutField(file, 'at'), 'isOpen'),
    );
    if (deepEqual(own, other)) return [];

    const place = { host: mine.name, subject, counterpart };
    const isAnswer = isAnswerFile(task, place);
    if (isAnswer && own?.text === other?.text) return [];
    if (!own || !other || own.text === other.text || isAnswer || !isEditable(subject, own.text + other.text))
      return [{ type: 'file', ...place, mine: own, reference: other }];

    // The layout of a manifest that the user wrote is their own, so its lines cannot be compared.
    const isOwnLayout =
      !hadFile(task, mine.name, subject) || subject.endsWith('/kustomization.yaml') || isKubeconfig(own.text);
    const [first, second] = isOwnLayout ? [own, other].map(({ text }) => parseDocument(subject, text)) : [];
    if (first && second) {
      const fields = compareValues(first, adoptVolumeNames(task, first, second));
      return (isKubeconfig(own.text) ? joinCredentials(first, fields) : fields).map((each) => ({ ...place, ...each }));
    }

    return compareLines(own.text, other.text).map((hunk) => ({ type: 'lines', path: [], ...place, ...hunk }));
  });
}

function compareUnits(start: HostState | undefined, mine: HostState, reference: HostState): Difference[] {
  return Object.keys({ ...mine.units, ...reference.units }).flatMap((subject): Difference[] => {
    const [first, own, other] = [start, mine, reference].map((host) => host?.units[subject]);
    const wasRestarted = other?.since !== first?.since || own?.since !== first?.since;
    const isActive = own?.active === 'active';
    const shouldBeActive = other?.active === 'active';
    const place = { host: mine.name, subject };
    if (isActive !== shouldBeActive) return [{ type: 'unit', ...place, mine: isActive, reference: shouldBeActive }];
    return isActive && wasRestarted ? [{ type: 'restart', method: 'unit', ...place }] : [];
  });
}

/** A firewall without rules may not be stored, and traffic changes its counters. */
export function readKernelSettings({ kernel }: HostState): object {
  const { first, last, chains, policies } = kernel?.filter ?? emptyFilter();
  const omitCounters = (rules: readonly FilterRule[]) => rules.map((rule) => withoutField(rule, 'counter'));
  return { ...kernel, filter: { first: omitCounters(first), last: omitCounters(last), chains, policies } };
}

export function compareHosts(task: DiagnosedTask, mine: HostState, reference: HostState): Difference[] {
  const host = mine.name;
  const bootstrap = compareBootstrap(task, mine, reference);
  if (bootstrap) return [bootstrap];
  const packages = Object.keys({ ...mine.packages, ...reference.packages }).flatMap((subject): Difference[] => {
    const [own, other] = [mine, reference].map(({ packages }) => packages?.[subject]);
    return deepEqual(own, other) ? [] : [{ type: 'package', host, subject, mine: own, reference: other }];
  });
  const kernel = compareValues(readKernelSettings(mine), readKernelSettings(reference)).map(
    (field): Difference => ({
      ...field,
      type: 'kernel',
      host,
      subject: String(field.path[field.path[0] === 'parameters' ? 1 : 0]),
    }),
  );
  return [
    ...compareFiles(task, mine, reference),
    ...packages,
    ...kernel,
    ...compareUnits(findHost(task.start, host), mine, reference),
  ];
}
