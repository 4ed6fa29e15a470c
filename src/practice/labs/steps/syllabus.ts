// Compares a solution with what the user has typed and read in tutorials, so that nothing is required before it is taught.
import { builtInResources } from '#kubernetes/apis/resources.ts';
import { extractCommands } from '../drills/commands.ts';
import type { Drill } from '../drills/drill.ts';
import type { Lab } from '../lab.ts';
import { applyEdit } from './edit.ts';
import { extractFields } from './fields.ts';
import { commandsOf, type Tutorial, type TutorialStep } from './tutorial.ts';

const clusterTools = 'k|kubectl|helm|kubeadm|crictl|etcdctl|etcdutl|systemctl|journalctl|openssl|ss|apt[\\w-]*';
/** Tools such as `awk` and `cut` are left out, because a user can read the value that they pick and type it. */
const textTools = 'grep|head|tail|sort|uniq|xargs|base64';
const programs = new RegExp(`^(${clusterTools}|${textTools})$`);

/** These flags mean the same in every command of a program. */
const globalFlag = /^(-[nlAc]|-o:.*|--(dry-run|no-headers|as|kubeconfig|context|cacert|cert|key|endpoints))$/;

/** Syntax inside an argument or a value. */
const operators = Object.entries({
  'selector !=': /(-l|--selector)\b.*!=/,
  'selector in': /(-l|--selector)\b.*\b(not)?in \(/,
  'named port': /(\b(targetPort|port): |--target-port[ =])[a-z]/,
  'empty storageClassName': /storageClassName: (""|'')/,
  'JSONPath range': /\{range /,
  'JSONPath filter': /\[\?\(/,
});

const extractOperators = (text: string): string[] =>
  operators.flatMap(([name, pattern]) => (pattern.test(text) ? name : []));

/** Returns the program of a command, and its flags as `COMMAND FLAG`. Each output format counts as a flag. */
function extractFlags(line: string): string[] {
  const words = line
    .replace(/(^|\s)(?:-o|--output)[ =]?(?=[a-z])/g, '$1-o:')
    .replace(/--namespace\b/g, '-n')
    .replace(/\b(head|tail) -n/, '$1')
    .split(/[\s'"(]+/);
  const start = words.findIndex((word) => programs.test(word));
  const program = words[start]?.replace(/^k$/, 'kubectl');
  if (!program) return [];
  const [command = program] = listCommands(line);
  const flags = words.slice(start + 1).flatMap((word) => {
    if (/^-[a-zA-Z]{2,4}$/.test(word) && program !== 'openssl') return [...word.slice(1)].map((one) => `-${one}`);
    return /^--?[a-zA-Z][\w:-]*/.exec(word) ?? [];
  });
  return [program, ...flags.map((flag) => `${globalFlag.test(flag) ? program : command} ${flag}`)];
}

let kinds: ReadonlyMap<string, string> | undefined;

function findKind(type: string): string | undefined {
  kinds ??= new Map(
    builtInResources.flatMap(({ resource, singular, shortNames, kind }) =>
      [resource, singular, ...shortNames].map((name) => [name, kind]),
    ),
  );
  return kinds.get(type);
}

/** Spells the type in `kubectl create cm` and `kubectl create configmap` alike. */
const listCommands = (script: string): string[] =>
  [...extractCommands(script.replace(/\bhttps?:/g, '/'))].map((name) =>
    name.replace(/(?<=^\w+ \w+ )\w+$/, (type) => findKind(type) ?? type),
  );

const typeArgument = /\bk(?:ubectl)? +(?:-n +\S+ +)?(?:rollout +|set +)?[a-z-]+ +(?:-n +\S+ +)?([a-z,]+)\b(?!-)/g;
const substitution = /\$\(([^()]*)\)/g;

const extractManifestKinds = (text: string): string[] =>
  [...text.matchAll(/^kind: (\w+)$/gm)].map(([, kind = '']) => kind);

/** Returns the commands, flags and kinds in a script. */
function extractSyntax(script: string): string[] {
  const code = script.replace(/^\s*#.*$/gm, '').replaceAll('\\\n', ' ');
  const types = [...code.matchAll(typeArgument)].flatMap(([, names = '']) => names.split(','));
  const lines = [code.replace(substitution, 'value'), ...[...code.matchAll(substitution)].map(([, inner]) => inner)];
  return [
    ...listCommands(code),
    ...lines
      .join('\n')
      .split(/[|;&\n]| -- /)
      .flatMap(extractFlags),
    ...extractOperators(code),
    ...types.flatMap((type) => findKind(type) ?? []),
    ...extractManifestKinds(code),
    ...(/\b(vim|sed -i|yq -i)\b/.test(code) ? ['vim'] : []),
  ];
}

const concepts = ['init container', 'sidecar', 'downward API', 'headless', 'TLS', 'directive'];
let termPattern: RegExp | undefined;

/** Returns the kinds and concepts that a text names. A task can need one that its solution does not show. */
function extractTerms(text: string): string[] {
  termPattern ??= new RegExp(
    `\\b(${[...builtInResources.map(({ kind }) => kind), ...concepts].join('|')})(?=(e?s)?\\b)`,
    'g',
  );
  return (text.match(termPattern) ?? []).map((term) => `"${term}"`);
}

/** A line that only reads, and saves nothing. */
const inspection =
  /^(\w+=\$\()?(ssh \S+ ["']?)?(sudo )?(kubectl (-n \S+ )?(get|describe|logs|explain|top|events|auth can-i|rollout history)|helm (list|history|status|get|show|search)|grep|cat|head|tail|journalctl|systemctl (status|cat))\b(?!.*(\s>|<<|\| (xargs|kubectl|tee))).*$/gm;

/** A worked solution shows one way to investigate and to verify, and the task requires neither. */
export function selectChanges(solution: string): string {
  const end = solution.search(/^# Verify\b/m);
  return end < 0 ? solution : solution.slice(0, end).replaceAll('\\\n', ' ').replace(inspection, '');
}

/** A script cannot open an editor or watch the cluster. A user replaces these commands with an editor, or just waits. */
function withoutScripting(script: string): string {
  return script
    .replace(/\bkubectl patch .*--local\b.*/g, 'vim')
    .replace(/\bkubectl (-n \S+ )?(wait|rollout status) .*/g, '')
    .replace(/\bkubectl (-n \S+ )?patch (-n \S+ )?(\S+)(?:.*( --subresource))?.*/g, 'kubectl edit $3$4');
}

/** The fields that a command writes with `--dry-run=client -o yaml`, so that the user does not have to know them. */
const generatedFields: Readonly<Record<string, string>> = {
  'kubectl create Deployment': `.apiVersion .kind .metadata .spec metadata.name metadata.namespace metadata.labels
    spec.replicas spec.strategy spec.selector selector.matchLabels spec.template template.metadata template.spec spec.containers
    containers.name containers.image`,
  'kubectl expose': 'spec.ports ports.port ports.targetPort ports.protocol',
  'kubectl create CronJob': 'spec.schedule spec.jobTemplate jobTemplate.spec',
  'kubectl autoscale': `spec.scaleTargetRef scaleTargetRef.apiVersion scaleTargetRef.kind scaleTargetRef.name
    spec.minReplicas spec.maxReplicas spec.metrics metrics.type metrics.resource resource.name resource.target
    target.type target.averageUtilization`,
  'kubectl create Role': '.rules rules.apiGroups rules.resources rules.verbs',
  'kubectl create RoleBinding': `.roleRef roleRef.apiGroup roleRef.kind roleRef.name
    .subjects subjects.apiGroup subjects.kind subjects.name subjects.namespace`,
};

/** A known field also satisfies a fragment that does not show its parent. */
const withFragments = (fields: readonly string[]): string[] =>
  fields.flatMap((field) => [field, field.slice(field.indexOf('.'))]);

/** Returns the provided files that the commands name, or that are in a directory that they name. */
function listNamedFiles({ files }: Tutorial, commands: readonly string[]): string[] {
  const names = commands.flatMap((line) => line.match(/[\w-]+\/[\w./-]+/g) ?? []);
  return Object.entries(files).flatMap(([path, text]) => (names.some((name) => path.startsWith(name)) ? text : []));
}

/** Returns the manifests that a step prints or edits. A manifest that is only applied teaches no field. */
function listShownManifests(tutorial: Tutorial, { solution, edit }: TutorialStep): string[] {
  const viewing = commandsOf(solution).filter((line) => /^(cat|head|tail|vim) /.test(line));
  const files = listNamedFiles(tutorial, viewing);
  return edit ? [edit.replace(/^./gm, ''), ...files.map((text) => applyEdit(text, edit))] : files;
}

/** The study model is rebuilt for every screen. */
const lessons = new WeakMap<Tutorial | Lab, string[]>();

function listTaught(tutorial: Tutorial): string[] {
  const known = lessons.get(tutorial);
  if (known) return known;

  const { steps } = tutorial;
  const commands = steps.flatMap(({ solution }) => commandsOf(solution));
  const syntax = extractSyntax(commands.join('\n'));
  const manifests = steps.flatMap((step) => listShownManifests(tutorial, step));
  const taught = [
    ...syntax,
    ...manifests.flatMap(extractOperators),
    ...[...listNamedFiles(tutorial, commands), ...manifests].flatMap(extractManifestKinds),
    ...withFragments([...commands, ...manifests].flatMap(extractFields).map(({ name }) => name)),
    ...withFragments(syntax.flatMap((name) => generatedFields[name]?.split(/\s+/) ?? [])),
    ...steps.flatMap(({ text, explanation }) => extractTerms(`${text} ${explanation}`)),
  ];
  lessons.set(tutorial, taught);
  return taught;
}

/** A solved lab has taught what it needs. */
function listPracticed(lab: Lab): string[] {
  const known = lessons.get(lab);
  if (known) return known;

  const practiced = [
    ...extractSyntax(withoutScripting(lab.solution)),
    ...extractTerms(lab.task),
    ...withFragments(extractFields(selectChanges(lab.solution)).map(({ name }) => name)),
  ];
  lessons.set(lab, practiced);
  return practiced;
}

type Setup = Pick<Lab, 'files' | 'prepare'>;

export class Syllabus {
  private readonly taught: ReadonlySet<string>;

  constructor(tutorials: readonly Tutorial[], solvedLabs: readonly Lab[] = []) {
    this.taught = new Set([...tutorials.flatMap(listTaught), ...solvedLabs.flatMap(listPracticed)]);
  }

  private listNew(needed: readonly string[]): string[] {
    return [...new Set(needed)].filter((one) => !this.taught.has(one));
  }

  /** The user does not have to know a field that the setup already has in the same place. */
  private listNewFields(written: readonly string[], { files, prepare }: Setup): string[] {
    const fields = written.flatMap(extractFields).filter(({ name }) => !this.taught.has(name));
    const supplied = fields.length > 0 ? [...Object.values(files), ...prepare].flatMap(extractFields) : [];
    const missing = fields.filter(({ path }) => !supplied.some((other) => other.path.endsWith(path)));
    return [...new Set(missing.map(({ name }) => name))];
  }

  /** A drill leaves the choice of commands to the user, so the solution that needs the least counts. */
  findDrillGaps(drill: Setup & Pick<Drill, 'goal' | 'solution' | 'also' | 'edited'>): string[] {
    const { goal, solution, also, edited = {} } = drill;
    const gaps = [solution, ...also].map((lines) => [
      ...this.listNew([...extractSyntax(lines.join('\n')), ...extractTerms(goal)]),
      ...this.listNewFields([...lines, ...Object.values(edited)], drill),
    ]);
    return gaps.sort((a, b) => a.length - b.length)[0] ?? [];
  }

  /** Only the main solution of a lab counts, because its hints and its explanation lead to that one. */
  findLabGaps(lab: Setup & Pick<Lab, 'task' | 'solution'>): string[] {
    const changes = selectChanges(lab.solution);
    return [
      ...this.listNew([...extractSyntax(withoutScripting(changes)), ...extractTerms(lab.task)]),
      ...this.listNewFields([changes], lab),
    ];
  }
}
