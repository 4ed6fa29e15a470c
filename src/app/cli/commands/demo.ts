// cka-lab demo: shows one lab with a mistake, its Live picture, its diagnosis and its repair, with animated typing. It
// does not touch the user's data.

import { copyClusterState } from '#cluster/copy.ts';
import { parseYamlStrictly } from '#lib/yaml/yaml.ts';
import { diagnose } from '#practice/diagnosis/index.ts';
import { recordScript } from '#practice/diagnosis/scripts.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { maxDiagnosisWork } from '#practice/session/review/diagnosis.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { createClusterState } from '../../cluster/index.ts';
import { readLabs } from '../../content/labs.ts';
import { sleep } from '../../system/sleep.ts';
import { brokenPipeExitStatus, writeOut } from '../../system/stdio.ts';
import { renderConnection } from '../../ui/text/connection.ts';
import { renderDiagnosis } from '../../ui/text/diagnosis.ts';
import { detectOutputStyle, inEnglish, type OutputStyle } from '../text/outputStyle.ts';
import { formatLabScore } from '../text/scoreText.ts';
import { formatLabTask } from '../text/taskText.ts';
import type { AddCommand } from './types.ts';

const lab = 'sn-netpol-single-port';

/** The mistake: the user has kept a port of the example on kubernetes.io. */
const wrongPort = 5978;

const apply = 'kubectl apply -f policy.yaml';

const pace = { read: 1900, key: 11, answer: 300 };

/** Pauses only when the output goes to a terminal. */
function pause(milliseconds: number): void {
  if (process.stdout.isTTY && brokenPipeExitStatus() === undefined) sleep(milliseconds);
}

function typeLine(line: string, { theme }: OutputStyle): void {
  writeOut(theme.quiet('$ '));
  for (const char of line) {
    writeOut(char);
    pause(pace.key);
  }
  writeOut('\n');
  pause(pace.answer);
}

/** Returns the policy that solves the lab, and the values that the lab has drawn for it. */
function readPolicy(solution: string) {
  const manifest = /^apiVersion:.*?\n(?=EOF$)/ms.exec(solution)?.[0] ?? '';
  const { metadata, spec } = parseYamlStrictly(manifest);
  const [{ from, ports }] = spec.ingress;
  return { manifest, namespace: metadata.namespace, client: from[0].podSelector.matchLabels.job, port: ports[0].port };
}

function runDemo(): void {
  const style = inEnglish(detectOutputStyle());
  const store = createMemorySessionStore(
    readLabs(),
    (profile, release) => createClusterState(profile, Date.now(), release),
    Date.now,
  );
  const session = new Session(store);
  const run = (script: string): string => {
    const { stdout, stderr } = store.withCluster((cluster) => runScript(cluster, script));
    return stdout + stderr;
  };
  const type = (line: string): void => {
    typeLine(line, style);
    writeOut(run(line));
  };
  typeLine(`cka-lab start ${lab}`, style);

  const open = session.start(lab);
  writeOut(`${formatLabTask(open, style)}\n`);
  session.taskShown();
  pause(pace.read);

  const start = store.withCluster(({ state }) => copyClusterState(state));
  const { manifest, namespace, client, port } = readPolicy(open.lab.solution);
  const address = run(`kubectl get pod shelf -n ${namespace} -o jsonpath={.status.podIP}`);
  const request = (): void => {
    const pod = `test -n ${namespace} -l job=${client} --image=busybox --rm -iq --restart=Never`;
    type(`kubectl run ${pod} -- wget -qO- -T 2 ${address}:${port}`);
    const trace = store.withCluster(({ state }) => state.lastRequest);
    if (trace) writeOut(`\n${renderConnection(trace, 8, style).join('\n')}\n\n`);
    pause(pace.read);
  };
  const write = `cat > policy.yaml <<'EOF'\n${manifest.replace(`port: ${port}`, `port: ${wrongPort}`)}EOF`;
  run(write);
  type(apply);
  request();
  typeLine('cka-lab check', style);

  // The demo records no attempt, so the diagnosis gets the mistake as a script.
  const task = { lab: open.lab, start, before: store.readProgress().opened?.before ?? { objects: {}, files: {} } };
  const work = recordScript(task, `${write}\n${apply}`);
  const { results, points } = session.check();
  const { diagnosis } = diagnose(task, work, results, { maxWork: maxDiagnosisWork.patient });
  writeOut(
    `${[style.translations.format('check.total', { points }), ...renderDiagnosis(diagnosis, style)].join('\n')}\n\n`,
  );

  pause(pace.read);
  type(`sed -i s/${wrongPort}/${port}/ policy.yaml && ${apply}`);
  request();
  typeLine('cka-lab check', style);

  const score = session.check();
  writeOut(formatLabScore(score, session.opened(), style));
  process.exitCode = score.passed ? 0 : 1;
}

export const demo: AddCommand = (program) => {
  program.command('demo').description('watch a short demo of a mistake being found and fixed').action(runDemo);
};
