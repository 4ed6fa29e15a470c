// Implements `npm run control-plane -- [--seeds 1-50] [FAMILY...]`: runs the setup and the solution of generated tasks on
// the simulator and, with the real bash and kubectl, on a real control plane, and compares the two after each.
import { execFile } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs, promisify } from 'node:util';
import { copyClusterState } from '#cluster/copy.ts';
import { Cluster } from '#cluster/index.ts';
import { errorMessage } from '#lib/errors.ts';
import { splitCommandLine } from '#lib/formats/shellWords.ts';
import { splitScript } from '#practice/diagnosis/scripts.ts';
import type { GeneratedOptions } from '#practice/families/id.ts';
import { generateTask } from '#practice/families/index.ts';
import { drawValues, type Lab, withValues } from '#practice/labs/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { prepareLabCluster } from '#practice/session/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { settledClusterState } from '../initialClusters.ts';
import { tasksOfSeeds } from '../practice/families/seeds.ts';
import { type ClusterApi, RealApi, readSetting, simulatedApi } from './api.ts';
import { type Facts, listRbacObjects, listReviews, observeFeasibleNodes, observeState } from './observe.ts';
import { awaitQuiet, copyCluster, readStore, restoreStore, runStandIns } from './realCluster.ts';

/** Their scripts only use the API. Those of other families could change this computer. */
const supportedFamilies = ['gen-rbac', 'gen-scheduling', 'gen-storage'];
const convergenceMs = 15_000;

function readArguments(): { families: string[]; first: number; last: number } {
  const { values, positionals } = parseArgs({ options: { seeds: { type: 'string' } }, allowPositionals: true });
  const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(values.seeds ?? '1-50') ?? [];
  if (!(Number(first) <= Number(last))) throw new Error('--seeds must be a range such as 1-50.');
  const unknown = positionals.find((name) => !supportedFamilies.includes(name));
  if (unknown) throw new Error(`${unknown} is not one of ${supportedFamilies.join(', ')}.`);
  return {
    families: positionals.length > 0 ? positionals : supportedFamilies,
    first: Number(first),
    last: Number(last),
  };
}

const createState = () => settledClusterState('standard', '2026-03-02T10:00:00Z');
const apiOf = (cluster: Cluster): ClusterApi => simulatedApi(createLabWorld(cluster));

/** Solutions verify their result in containers, which only a kubelet could run. */
const omitContainerCommands = (script: string): string =>
  splitScript(script)
    .filter((command) => !/^kubectl (exec|logs) /.test(command))
    .join('\n');

/** Runs the setup or the solution on the real control plane, in a temporary home directory. */
function createRealRunner({ files, prepare, solution }: Lab) {
  const cwd = mkdtempSync(join(readSetting('DIRECTORY'), 'task-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const run = (program: string, args: string[]) =>
    promisify(execFile)(program, args, { cwd, env: { ...process.env, HOME: cwd } });
  return {
    async setup(): Promise<void> {
      for (const [program, ...args] of prepare.map(splitCommandLine)) {
        if (program === 'kubectl') await run(program, args);
        else if (program !== 'ssh') await awaitQuiet(500);
      }
    },
    solution: () => run('bash', ['-e', '-c', omitContainerCommands(solution)]),
  };
}

const listDifferences = (ours: Facts, real: Facts): string[] =>
  [...new Set([...ours.keys(), ...real.keys()])]
    .filter((key) => ours.get(key) !== real.get(key))
    .map((key) => `${key}\n    simulator: ${ours.get(key)}\n    real:      ${real.get(key)}`);

interface Comparison {
  facts: [string, string][];
  differences: string[];
}

/** Real controllers are asynchronous, so the real state may take some time to become the simulated one. */
async function compareStage(
  lab: Lab,
  simulated: ClusterApi,
  real: RealApi,
  observe: (api: ClusterApi) => Promise<Facts>,
): Promise<Comparison> {
  const ours = await observe(simulated);
  let differences: string[] = [];
  for (const deadline = Date.now() + convergenceMs; Date.now() < deadline; await sleep(300)) {
    await awaitQuiet();
    differences = listDifferences(ours, await observe(real));
    if (differences.length === 0) break;
  }
  const target = lab.checks.find(
    (check) => 'resource' in check && check.resource === 'deployments.apps' && 'name' in check,
  );
  if (!(target && 'name' in target && lab.namespace)) return { facts: [...ours], differences };
  const nodes = await observeFeasibleNodes(simulated, lab.namespace, String(target.name));
  const realNodes = await observeFeasibleNodes(real, lab.namespace, String(target.name));
  return { facts: [...ours, ...nodes], differences: [...differences, ...listDifferences(nodes, realNodes)] };
}

async function compareTask(
  options: GeneratedOptions,
  real: RealApi,
  builtIn: ReadonlySet<string>,
): Promise<Comparison[]> {
  const template = generateTask(options);
  const lab = withValues(template, drawValues(template, 0));
  const { state } = prepareLabCluster(lab, createState());
  const solvedCluster = new Cluster(copyClusterState(state), false);
  runScript(solvedCluster, lab.solution);
  createLabWorld(solvedCluster).settle(solvedCluster.now + 60_000);
  const start = apiOf(new Cluster(state, false));
  const solved = apiOf(solvedCluster);
  const isOwn = ({ metadata }: { metadata: { name: string } }): boolean => !builtIn.has(metadata.name);
  const namespaces = (await start.list('namespaces')).filter(isOwn).map(({ metadata }) => metadata.name);
  const reviews = listReviews(
    lab.id,
    [...(await listRbacObjects(start)), ...(await listRbacObjects(solved))].filter(isOwn),
    namespaces,
  );
  const observe = (api: ClusterApi) => observeState(api, namespaces, reviews);
  const runner = createRealRunner(lab);
  await runner.setup();
  const before = await compareStage(lab, start, real, observe);
  // There are no hosts to connect to.
  if (/\bssh\b/.test(lab.solution)) return [before];
  await runner.solution();
  return [before, await compareStage(lab, solved, real, observe)];
}

function summarize(family: string, tasks: readonly Comparison[][], failed: number): string {
  const facts = tasks.flat().flatMap((stage) => stage.facts);
  const count = (category: string, value?: string): number =>
    facts.filter(([key, actual]) => key.startsWith(category) && actual === (value ?? actual)).length;
  return [
    `${family}: ${tasks.length - failed} of ${tasks.length} tasks agree (${tasks.filter((stages) => stages.length === 1).length} only at the start).`,
    `${count('access')} access decisions (${count('access', 'allowed')} allowed), ${count('nodes')} node decisions (${count('nodes', 'feasible')} feasible),`,
    `${count('pods')} sets of Pods, ${count('volume')} volume states.`,
  ].join(' ');
}

async function compareFamilies(
  real: RealApi,
  { families, first, last }: ReturnType<typeof readArguments>,
): Promise<void> {
  const fresh = apiOf(new Cluster(createState(), false));
  const builtIn = new Set(
    [...(await listRbacObjects(fresh)), ...(await fresh.list('namespaces'))].map(({ metadata }) => metadata.name),
  );
  await copyCluster(fresh, real);
  await awaitQuiet(2000);
  const saved = await readStore();
  console.log(`Kubernetes ${(await real.send('GET', '/version')).gitVersion}, seeds ${first} to ${last}`);
  for (const family of families) {
    const tasks: Comparison[][] = [];
    let failed = 0;
    for (const options of tasksOfSeeds(family, first, last)) {
      const stages = await compareTask(options, real, builtIn).catch((error) => [
        { facts: [], differences: [errorMessage(error)] },
      ]);
      const lines = stages.flatMap(({ differences }, i) =>
        differences.map((text) => `  ${i === 0 ? 'at the start' : 'when solved'}: ${text}`),
      );
      console.log(
        [
          `${family}-${options.level}-${options.seed} ${lines.length > 0 ? 'DIFFERS' : 'agrees'}`,
          ...lines.slice(0, 5),
        ].join('\n'),
      );
      if (lines.length > 0) failed++;
      tasks.push(stages);
      await restoreStore(saved);
    }
    console.log(summarize(family, tasks, failed));
    if (failed > 0) process.exitCode = 1;
  }
}

const done = new AbortController();
try {
  const selection = readArguments();
  const real = new RealApi(join(readSetting('DIRECTORY'), 'admin.conf'));
  await Promise.all([runStandIns(real, done.signal), compareFamilies(real, selection).finally(() => done.abort())]);
} catch (error) {
  console.error(errorMessage(error));
  process.exit(2);
}
