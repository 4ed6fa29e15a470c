// The table of common traps. Each row selects, by field and by value, a sentence that explains the rule behind a mistake.
import type { Origin } from '../blame/index.ts';
import { type Difference, isExtra, isMissing, isRestart, pathOf } from '../compare/difference.ts';
import { parseObjectId } from '../compare/objects.ts';
import { subtract } from '../compare/values.ts';
import { hasKind, isEnablement } from '../files.ts';
import { phrase } from '../phrases.ts';
import type { Phrase } from '../types.ts';
import { findReleaseChange, formatValue } from './states.ts';

interface TrapFacts {
  edit: Difference;
  origin: Origin;
  /** The two values in YAML's flow style, or empty if there is none. */
  mine: string;
  reference: string;
}

/** `place` is matched against the type of an edit, its kind or path, and its field: `field Service spec.ports.port`. */
type Trap = readonly [place: RegExp, applies?: (facts: TrapFacts) => boolean];

const isLeftOut = ({ edit }: TrapFacts): boolean => isMissing(edit);

const isMerged = ({ edit }: TrapFacts): boolean =>
  edit.type === 'field' &&
  Array.isArray(edit.mine) &&
  Array.isArray(edit.reference) &&
  edit.mine.length > edit.reference.length;

/** Whether the first item has several words. In `args`, it may be the script of a shell that `command` starts. */
function joinsWords({ edit }: TrapFacts): boolean {
  if (edit.type !== 'field' || Number(edit.path.at(-1)) > 0) return false;
  const [own, wanted] = [edit.mine, edit.reference].map((value) => String([value].flat()[0] ?? '').trim());
  return own?.includes(' ') === true && (edit.path.includes('command') || /^\S+$/.test(wanted ?? ''));
}

const hasOtherUnit = ({ mine, reference }: TrapFacts): boolean =>
  Number.parseFloat(mine) === Number.parseFloat(reference);

const hasArgument = ({ step }: Origin, word: string): boolean =>
  step?.effects?.programs.some(({ argv }) => argv.includes(word)) ?? false;

const losesValues = ({ edit, origin }: TrapFacts): boolean =>
  edit.type === 'release' &&
  findReleaseChange(edit)?.mine === undefined &&
  hasArgument(origin, 'upgrade') &&
  !hasArgument(origin, '--reuse-values');

/** Whether the first line that the user's command has saved is the header of a table, which the answer does not have. */
function hasHeader({ edit, origin }: TrapFacts): boolean {
  const printsTable = origin.step?.effects?.kubectl.some(({ verb }) => /^(get|top|api-resources)/.test(verb));
  const lines = edit.type === 'file' ? [edit.mine, edit.reference].map((file) => file?.text.split('\n')) : [];
  const [own = [], wanted = []] = edit.type === 'lines' && edit.line === 0 ? [edit.mine, edit.reference] : lines;
  const [first = ''] = subtract(own.slice(0, 1), wanted);
  return printsTable === true && !hasArgument(origin, '--no-headers') && isHeader(first) && !wanted.some(isHeader);
}

const isHeader = (line: string): boolean => /^[A-Z][A-Z_-]+(\(\w+\)| |$)[^a-z]*(\(\w+\)[^a-z]*)*$/.test(line);

const followsChangeOf =
  (subject: RegExp) =>
  ({ origin }: TrapFacts): boolean =>
    origin.kind === 'reconfigured' && subject.test(origin.configuration.subject);

const isInDefault = ({ edit, origin }: TrapFacts): boolean =>
  origin.kind === 'misplaced' &&
  !hasArgument(origin, 'default') &&
  origin.actual.subject.includes('/default/') &&
  (parseObjectId(edit.subject).namespace || 'default') !== 'default';

/** The first row that applies is used. */
const traps: Readonly<Record<string, Trap>> = {
  octalMode: [/\.(defaultMode|mode)$/, ({ mine, reference }) => Number.parseInt(mine, 8) === Number(reference)],
  quotedTag: [/ images\.newTag$/, ({ edit }) => edit.type === 'field' && typeof edit.mine === 'number'],
  peers: [/ NetworkPolicy .*\.(from|to)$/, isMerged],
  dash: [/^field /, (facts) => isMerged(facts) && facts.mine.startsWith('[{')],
  commandWords: [/\.(command|args)$/, joinsWords],
  policyTypes: [/ NetworkPolicy spec\.policyTypes$/],
  peerNamespace: [/ NetworkPolicy .*\.namespaceSelector$/, isLeftOut],
  newline: [/ Secret data\./, ({ mine, reference }) => mine === JSON.stringify(`${reference}\n`)],
  encodedTwice: [/ Secret data\./, ({ mine, reference }) => mine === Buffer.from(reference).toString('base64')],
  chartVersion: [
    /^release /,
    ({ edit }) => edit.type === 'release' && findReleaseChange(edit)?.path[0] === 'chartVersion',
  ],
  helmValues: [/^release /, losesValues],
  helmHistory: [
    /^release /,
    ({ edit }) => edit.type === 'release' && !edit.mine && edit.reference?.status === 'uninstalled',
  ],
  memoryUnit: [/\.(memory|storage)$/, hasOtherUnit],
  cpuUnit: [/\.cpu$/, hasOtherUnit],
  targetPort: [/ Service spec\.ports\.targetPort$/],
  selector: [/ Service spec\.selector/],
  backendPort: [/\.(backend\.service\.port\.number|backendRefs\.port)$/],
  pathType: [/ Ingress .*\.pathType$/],
  apiGroup: [/Role rules\.apiGroups$/],
  subject: [/RoleBinding subjects\.(namespace|kind)$/],
  storageClass: [/ PersistentVolumeClaim spec\.storageClassName$/],
  accessModes: [/ PersistentVolume(Claim)? spec\.accessModes$/],
  toleration: [/\.tolerations(\.(effect|value))?$/],
  providers: [/ resources\.providers$/],
  namespace: [/^(object|release) /, isInDefault],
  enable: [/^restart /, ({ origin }) => origin.kind === 'reconfigured' && isEnablement(origin.configuration)],
  daemonReload: [/^restart /, followsChangeOf(/\/systemd\//)],
  environment: [
    /^restart /,
    (facts) =>
      !(isRestart(facts.edit) && facts.edit.method === 'rescale') && followsChangeOf(/^(ConfigMap|Secret)\//)(facts),
  ],
  manifestCopy: [/^file \/etc\/kubernetes\/manifests\//, ({ edit }) => isExtra(edit)],
  header: [/^(file|lines) /, hasHeader],
  standardError: [
    /^file /,
    ({ edit, origin }) =>
      edit.type === 'file' && edit.mine?.text === '' && hasArgument(origin, 'crictl') && hasArgument(origin, 'logs'),
  ],
};

/** For a missing static Pod, if the user has added a file to the default directory, which this kubelet does not read. */
export function findStaticPodLesson(edit: Difference, differences: readonly Difference[]): Phrase | undefined {
  const isInDefaultDirectory = ({ subject }: Difference): boolean => subject.startsWith('/etc/kubernetes/manifests/');
  const isMissingPod = edit.type === 'file' && isMissing(edit) && hasKind(edit.reference?.text ?? '', 'Pod');
  const hasAdded = differences.some((own) => own.host === edit.host && isExtra(own) && isInDefaultDirectory(own));
  return isMissingPod && hasAdded && !isInDefaultDirectory(edit) ? phrase('lesson.staticPodPath') : undefined;
}

export function findLesson(edit: Difference, origin: Origin): Phrase | undefined {
  const field = pathOf(edit).filter((key) => typeof key === 'string');
  const place = `${edit.type} ${edit.host ? edit.subject : parseObjectId(edit.subject).kind} ${field.join('.')}`;
  const values = edit.type === 'field' ? [edit.mine, edit.reference] : [];
  const [mine = '', reference = ''] = values.map((value) => (value === undefined ? '' : formatValue(value)));
  const [name] =
    Object.entries(traps).find(
      ([, [pattern, applies]]) => pattern.test(place) && (applies?.({ edit, origin, mine, reference }) ?? true),
    ) ?? [];
  return name === undefined ? undefined : phrase(`lesson.${name}`);
}
