// Compares each workload of the application as a whole. A field may have its healthy value or the one that the faults
// left, so that either side of a mismatch can be repaired. Any other value must be allowed here or by a fault.
import type { Finding } from '../../../checks/kind.ts';
import type { FieldRule } from '../../types.ts';
import { toExcerpt } from '../errors.ts';
import type { HealthTarget } from '../target.ts';
import { listFields, podSpecOf } from './fields.ts';
import { type ApplicationObject, type ApplicationVersions, findSameObject } from './objects.ts';

const startsWithAny = (names: string): RegExp => new RegExp(`^(${names.trim().split(/\s+/).join('|')})\\b`);

/** The fields that tune a workload without changing what it does. The safeguards set bounds for some of them. */
const tunableFields = [
  startsWithAny(`replicas selector strategy updateStrategy paused minReadySeconds progressDeadlineSeconds
    revisionHistoryLimit podManagementPolicy persistentVolumeClaimRetentionPolicy volumeClaimTemplates`),
  startsWithAny(`suspend concurrencyPolicy startingDeadlineSeconds successfulJobsHistoryLimit failedJobsHistoryLimit
    backoffLimit activeDeadlineSeconds ttlSecondsAfterFinished`),
  startsWithAny(`affinity nodeSelector topologySpreadConstraints restartPolicy terminationGracePeriodSeconds
    automountServiceAccountToken enableServiceLinks imagePullSecrets`),
  startsWithAny(`resources readinessProbe livenessProbe startupProbe imagePullPolicy terminationMessagePath
    terminationMessagePolicy`),
  /^securityContext\.(?!capabilities\.add)/,
  /^directive (listen|\w+_log|\w+_timeout|\w+_temp_path) /,
];

/** The fields that may be added, but not changed or removed. */
const addableFields = /^(variable|volume at|nodeAffinity|persistentVolumeReclaimPolicy)\b/;

const matchesRule = (rules: readonly FieldRule[] | undefined, title: string, name: string, value = ''): boolean =>
  rules?.some(
    ({ object, field, to = '' }) => object === title && new RegExp(field).test(name) && new RegExp(to).test(value),
  ) ?? false;

function compareObject(
  original: ApplicationObject,
  versions: ApplicationVersions,
  { mayChange, mustKeep }: HealthTarget,
  showsCauses: boolean,
): Finding[] {
  const title = `${original.kind} ${original.name}`;
  const mainName = podSpecOf(original)?.containers[0]?.name ?? '';
  const [healthy, broken = healthy, current] = [versions.healthy, versions.broken, versions.current].map((objects) => {
    const object = findSameObject(objects, original);
    return object && listFields(object, objects, mainName);
  });
  // Other checks report a missing workload.
  if (!healthy || !broken || !current) return [];
  const isAllowed = (name: string): boolean => {
    const before = healthy.get(name);
    const left = broken.get(name);
    const value = current.get(name);
    if (value === left || matchesRule(mayChange, title, name, value)) return true;
    if (matchesRule(mustKeep, title, name)) return false;
    if (value === before || tunableFields.some((pattern) => pattern.test(name))) return true;
    return before === left ? before === undefined && addableFields.test(name) : !showsCauses;
  };
  const name = [...new Set([...broken.keys(), ...current.keys(), ...healthy.keys()])].find((each) => !isAllowed(each));
  if (name === undefined) return [];

  // The value that a fault left may be the fault itself, so it is never quoted.
  const before = healthy.get(name);
  const restored = before ? `in ${title}, the ${name} is ${before}` : `${title} has no ${name}`;
  const found = current.get(name);
  return [
    {
      expected: toExcerpt(matchesRule(mustKeep, title, name) ? `${title} keeps the ${name}` : restored),
      found: found === undefined ? 'it was removed' : toExcerpt(`it is ${found}`),
    },
  ];
}

/** Reports one field of each object. Unless `showsCauses` is set, it omits the fields that a fault changed. */
export const compareApplication = (
  versions: ApplicationVersions,
  target: HealthTarget,
  showsCauses: boolean,
): Finding[] => versions.healthy.flatMap((original) => compareObject(original, versions, target, showsCauses));
