// Drafts the commands with which a user changes a file, a unit or the kernel of a host.
import type { ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { listResetCommands } from '../compare/bootstrap.ts';
import {
  type Difference,
  type FileDifference,
  isPart,
  keyOf,
  type PartDifference,
  type Place,
} from '../compare/difference.ts';
import { listScalars, subtract } from '../compare/values.ts';
import { baseNameOf, isEnablement, shortenPath } from '../files.ts';
import { phrase } from '../phrases.ts';
import { formatFilterRule } from '../text/states.ts';
import { editText, listStaticReaders } from '../trial.ts';
import type { DraftStep } from '../typing.ts';
import { isSameChange } from '../verifier.ts';
import { asWholeValue } from '../words.ts';

export function runOnHost(state: ClusterState, { host, subject }: Place, line: string, ssh = 'ssh'): DraftStep {
  const command = subject.startsWith('/home/') ? line : `sudo ${line}`;
  if (host === workHostOf(state).name) return { command };
  return { command: `${ssh} ${host} ${/[$']/.test(command) ? quoteWord(command) : command}` };
}

export const quotePath = (state: ClusterState, file: Place): string => quoteWord(shortenPath(state, file));

export const openEditor = (state: ClusterState, file: Place, change: (text: string) => string): DraftStep => ({
  ...runOnHost(state, file, `vim ${quotePath(state, file)}`, 'ssh -t'),
  change,
});

/** Replaces single values in the user's own layout. Returns undefined unless each has one certain place in the text. */
export function replaceValues(text: string, edits: readonly PartDifference[]): string | undefined {
  let result = text;
  for (const edit of edits) {
    const own = [edit.mine].flat();
    const wanted = [edit.reference].flat();
    const [from, to, ...others] = [...subtract(own, wanted), ...subtract(wanted, own)];
    const arePlain = [from, to].every((value) => value !== undefined && /^[\w./:-]+$/.test(String(value)));
    if (!arePlain || others.length > 0 || own.length !== wanted.length) return undefined;
    const value = asWholeValue(String(from));
    const pattern = new RegExp(
      Array.isArray(edit.mine) ? value : `(?<=${asWholeValue(keyOf(edit))}"?: *["']?)${value}`,
      'g',
    );
    const twins = edits.filter((other) => keyOf(other) === keyOf(edit) && isSameChange(edit, other));
    if (text.match(pattern)?.length !== twins.length) return undefined;
    const isMode = /^(defaultMode|mode)$/.test(keyOf(edit)) && typeof to === 'number';
    const needsQuotes = typeof from === 'number' && typeof to === 'string' && /^[\d.]+$/.test(to);
    const plain = isMode ? `0${to.toString(8)}` : String(to);
    result = result.replace(pattern, needsQuotes ? `"${to}"` : plain);
  }
  return result;
}

function editFile(state: ClusterState, first: PartDifference, edits: readonly PartDifference[]): DraftStep[] {
  return [
    openEditor(state, first, (text) => (first.type === 'field' && replaceValues(text, edits)) || editText(text, edits)),
    ...listStaticReaders(state, first).map((name) => ({
      text: phrase('repair.restart', { name }),
      ...runOnHost(state, first, `crictl stop $(sudo crictl ps -q --name ${name})`),
    })),
  ];
}

function listFileCommands(state: ClusterState, edit: FileDifference): string[] {
  const { mine, reference } = edit;
  const path = quotePath(state, edit);
  if (!reference && mine?.link === '/dev/null' && edit.subject.includes('/systemd/'))
    return [`systemctl unmask ${quoteWord(baseNameOf(edit.subject))}`];
  if (!mine && isEnablement(edit)) return [`systemctl enable ${quoteWord(baseNameOf(edit.subject))}`];
  if (!reference) return [mine?.link || mine?.size ? `rm ${path}` : `mv ${path} /tmp/`];
  if (mine?.text !== reference.text) return [];
  return [
    ...(mine.owner === reference.owner ? [] : [`chown ${reference.owner} ${path}`]),
    ...(mine.mode === reference.mode ? [] : [`chmod ${reference.mode.toString(8)} ${path}`]),
  ];
}

export function replacePackage(state: ClusterState, edit: Difference & { type: 'package' }): DraftStep[] {
  const { subject, mine, reference } = edit;
  const flags = '-y --allow-downgrades --allow-change-held-packages';
  const install = ['apt-get update', `apt-get install ${flags} ${subject}=${reference?.version}`];
  const lines = reference
    ? [
        ...(mine?.version === reference.version ? [] : install),
        `apt-mark ${reference.held ? 'hold' : 'unhold'} ${subject}`,
      ]
    : [`apt-get remove -y ${subject}`];
  return lines.map((line) => runOnHost(state, edit, line));
}

function listKernelCommands({ path, subject, mine, reference }: Difference & { type: 'kernel' }): string[] {
  if (path[0] === 'parameters') return reference ? [`sysctl -w ${subject}=${reference}`] : [];
  if (subject === 'swaps')
    return subtract(listScalars(mine), listScalars(reference)).map((area) => `swapoff ${quoteWord(area)}`);

  const restoring = path[1] === 'first' ? '-I' : '-A';
  const rule =
    mine === undefined
      ? formatFilterRule(reference, restoring)
      : reference === undefined && formatFilterRule(mine, '-D');
  return rule ? [`iptables ${rule}`] : [];
}

/** `edits` have the same type and subject as `first`. Returns no steps if only the solution knows a command. */
export function changeHost(state: ClusterState, first: Difference, edits: readonly Difference[]): DraftStep[] {
  const run = (...lines: string[]): DraftStep[] => lines.map((line) => runOnHost(state, first, line));
  const restart = run('systemctl daemon-reload', `systemctl restart ${first.subject}`);
  switch (first.type) {
    case 'field':
    case 'lines':
      return editFile(state, first, edits.filter(isPart));
    case 'file':
      return run(...listFileCommands(state, first));
    case 'bootstrap':
      return listResetCommands(state, first).map((command) => ({ command }));
    case 'restart':
      return restart;
    case 'unit':
      return first.reference ? restart : run(`systemctl stop ${first.subject}`);
    case 'kernel':
      return run(...edits.flatMap((edit) => (edit.type === 'kernel' ? listKernelCommands(edit) : [])));
    default:
      return [];
  }
}
