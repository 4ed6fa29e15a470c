// Tests that a sentence names a command only for the part that it has changed, without a search.
import { expect, it } from 'vitest';
import { copyClusterState } from '#cluster/copy.ts';
import type { ClusterState } from '#cluster/index.ts';
import type { HostState } from '#linux/host/state.ts';
import { findWriter } from '#practice/diagnosis/blame/writers.ts';
import { listStateDifferences } from '#practice/diagnosis/compare/index.ts';
import { judgeEdit } from '#practice/diagnosis/text/verdicts.ts';
import type { DiagnosedTask, Work } from '#practice/diagnosis/types.ts';
import type { Necessary } from '#practice/diagnosis/verifier.ts';
import type { Lab } from '#practice/labs/index.ts';
import { reviewLabs } from '../../app/store/attempts/reviewLab.ts';
import { initialClusterState } from '../labs/learner.ts';

type HostChange = (host: HostState) => void;

function changeHost(state: ClusterState, change: HostChange): ClusterState {
  const copy = copyClusterState(state);
  change(copy.hosts[0] ?? expect.unreachable());
  return copy;
}

/** Each step is named after its key. */
function compare(start: ClusterState, solution: HostChange, changes: Record<string, HostChange>) {
  const task = { lab: reviewLabs[0] as Lab, start } as DiagnosedTask;
  let work: Work = { steps: [], state: start };
  for (const [line, change] of Object.entries(changes)) {
    const { steps, state } = work;
    const step = { kind: 'command', line, hasFailed: false, at: 0, loadBefore: () => state } as const;
    work = { steps: [...steps, step], state: changeHost(state, change) };
  }
  const [edit = expect.unreachable()] = listStateDifferences(task, work.state, changeHost(start, solution));
  return { task, work, edit };
}

const install =
  (version: string, held: boolean): HostChange =>
  (host) => {
    host.packages = { ...host.packages, tool: { version, ...(held && { held }) } };
  };
const write =
  (text: string, mode = 0o644): HostChange =>
  (host) => {
    host.files['/etc/tool.conf'] = { text, mode, owner: 'root:root' };
  };

it.each([
  ['version', install('2', true), { install: install('1', false), hold: install('1', true) }, 'install'],
  ['hold', install('2', false), { hold: install('1', true), upgrade: install('2', true) }, 'hold'],
  ['mode', write('b'), { chmod: write('a', 0o600), edit: write('b', 0o600) }, 'chmod'],
])('names the command that has changed the %s', (_, solution, changes, line) => {
  const { work, edit } = compare(initialClusterState('standard'), solution, changes);
  expect(findWriter(work, edit)?.line).toBe(line);
});

it.each([
  ['file: ca.cert', '# file: ca.cert', 'change'],
  ['file: ca.pem', 'file: ca.cert', 'typo'],
])('judges the change of "%s" to "%s" as %s', (given, written, kind) => {
  const start = changeHost(initialClusterState('standard'), write(given));
  const { task, work, edit } = compare(start, write('file: ca.crt'), { sed: write(written) });
  const necessary = { edit, check: { id: 'works' } } as Necessary;

  expect(judgeEdit({ task, state: work.state, results: [] }, necessary, edit, true).kind).toBe(kind);
});
