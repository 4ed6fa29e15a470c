// The definition of a drill: one small timed task that is graded after every command.
import type { ProfileName } from '#cluster/profiles/names.ts';
import type { CheckSpec } from '../checks/kind.ts';
import type { ProofExemption } from '../exemptions.ts';
import type { Lab, ValueLists } from '../lab.ts';
import type { VersionedContent } from '../versionedContent.ts';
import { type DrillEdits, replaceEditorCommands } from './edits.ts';

export const drillGroups = {
  pods: 'Pods',
  deployments: 'Deployments',
  rollouts: 'Rollouts',
  services: 'Services',
  config: 'ConfigMaps and Secrets',
  rbac: 'RBAC',
  scheduling: 'Scheduling and nodes',
  jobs: 'Jobs',
  storage: 'Storage',
  generate: 'Generate, edit, apply',
  editing: 'YAML editing',
  vim: 'vim for YAML',
  queries: 'Queries and output',
  jsonpath: 'JSONPath',
  explain: 'kubectl explain',
  verify: 'Inspect and verify',
  extensions: 'CRDs and Kustomize',
  machines: 'Node tools',
  cluster: 'Cluster maintenance',
  helm: 'Helm',
  gateways: 'Gateways and Ingresses',
  context: 'Contexts, certificates, patches',
  lookup: 'Find examples on kubernetes.io',
} as const;

export type DrillGroup = keyof typeof drillGroups;

/** Lookup drills need a browser and the internet, so no other round includes them, and skipping one is no miss. */
export const worksOffline = ({ group }: { group: DrillGroup }): boolean => group !== 'lookup';

export interface Drill extends VersionedContent, DrillEdits {
  id: string;
  group: DrillGroup;
  /** A short label that names the command, such as `run --expose`. */
  title: string;
  /** The IDs of the skills that the drill trains, main skill first. */
  skills: readonly string[];
  /** The target time for a practiced user, in seconds. */
  par: number;
  /** Markdown, one or two sentences. */
  goal: string;
  /** Markdown that is shown as the hint, after a wrong answer and with the solution, such as why a flag is needed. */
  tip?: string;
  /** No tutorial or lab teaches the subject of this lookup drill, so the plan offers it first. */
  onlyLesson?: boolean;
  profile: ProfileName;
  /** The setup steps that bring a new cluster into the drill's initial state. */
  prepare: readonly string[];
  /** File contents by name, for `prepare`. Those listed in `given` are copied to the user's home directory. */
  files: Readonly<Record<string, string>>;
  given: readonly string[];
  checks: readonly CheckSpec[];
  /** The commands that reach the goal. */
  solution: readonly string[];
  /** Other correct solutions. */
  also: readonly (readonly string[])[];
  /** Incorrect solutions. */
  wrong: readonly (readonly string[])[];
  exemptions?: readonly ProofExemption[];
  /** Lists of values, by name. Each run draws one entry of each list, which replaces `__NAME__` in the drill. */
  values?: ValueLists;
}

const script = (lines: readonly string[]): string => `${lines.join('\n')}\n`;
const scripts = (solutions: readonly (readonly string[])[]): Record<string, string> =>
  Object.fromEntries(solutions.map((lines, i) => [String(i + 1), script(lines)]));

/** Converts a drill to a lab, so that it can be set up and graded in the same way. */
export const drillToLab = (drill: Drill): Lab => ({
  id: drill.id,
  title: drill.id,
  domain: 'workloads-scheduling',
  competency: drillGroups[drill.group],
  difficulty: 1,
  minutes: 1,
  profile: drill.profile,
  kubernetes: drill.kubernetes,
  task: drill.goal,
  hints: [],
  prepare: drill.prepare,
  given: drill.given,
  checks: drill.checks,
  explanation: drill.tip ?? '',
  files: drill.files,
  solution: script(replaceEditorCommands(drill.solution, drill)),
  also: scripts(drill.also.map((lines) => replaceEditorCommands(lines, drill))),
  wrong: scripts(drill.wrong.map((lines) => replaceEditorCommands(lines, drill))),
  ...(drill.exemptions ? { exemptions: drill.exemptions } : {}),
  ...(drill.values ? { values: drill.values } : {}),
});
