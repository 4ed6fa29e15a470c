// Suggests shorter commands that have the same effect as the user's, and the drills that teach them.

import type { ClusterState } from '#cluster/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { builtInResources } from '#kubernetes/apis/resources.ts';
import type { CommandEffects, WriteRequest } from '#lib/effects.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import type { Drill } from '../labs/index.ts';
import type { TimelineStep } from './timeline.ts';
import type { ShorterCommand } from './types.ts';

/** The keystrokes that a suggestion must save, besides those of the alias `k`. */
const minSaving = 6;
const maxAbbreviations = 3;

/** `taught` is the start of the command, as it appears in a drill's solution. */
interface Suggestion {
  taught: string;
  rest: string;
}

const isPlainWord = (text: Json): boolean => typeof text === 'string' && /^[\w./:@-]+$/.test(text);

/** The parts of an object that the user sets. */
function withoutBookkeeping({ metadata, status: _, ...rest }: KubeObject): Json {
  const annotations = Object.entries(metadata.annotations ?? {}).filter(
    ([key]) => !/^(kubectl\.kubernetes\.io\/last-applied|deployment\.kubernetes\.io\/revision)/.test(key),
  );
  const { labels = {}, finalizers, ownerReferences } = metadata;
  return structuredClone({ ...rest, metadata: { labels, annotations, finalizers, ownerReferences } });
}

function suggestForWorkload(before: KubeObject, after: KubeObject, target: string): Suggestion | undefined {
  const { name } = after.metadata;
  const isOnlyChange = (apply: (spec: Json) => void): boolean => {
    const changed = withoutBookkeeping(before);
    apply(changed.spec);
    return deepEqual(changed, withoutBookkeeping(after));
  };
  if (isOnlyChange(() => {})) return undefined;
  const { replicas, template } = after.spec;
  if (isOnlyChange((spec) => Object.assign(spec, { replicas })))
    return { taught: `scale ${target}`, rest: `${name} --replicas=${replicas}` };
  for (const [i, { name: container, image }] of template.spec.containers.entries())
    if (isPlainWord(image) && isOnlyChange((spec) => Object.assign(spec.template.spec.containers[i] ?? {}, { image })))
      return { taught: `set image ${target}`, rest: `${name} ${container}=${image}` };
  return undefined;
}

function suggestForConfigMap(created: KubeObject): Suggestion | undefined {
  const { apiVersion: _, kind: __, metadata, data = {}, ...others } = withoutBookkeeping(created);
  const entries = Object.entries(data);
  const isPlain = Object.keys({ ...others, ...metadata.labels, ...metadata.annotations }).length === 0;
  if (!isPlain || metadata.finalizers || metadata.ownerReferences) return undefined;
  if (entries.length > 3 || !entries.flat().every(isPlainWord)) return undefined;
  const flags = entries.map(([key, value]) => ` --from-literal=${key}=${value}`);
  return { taught: 'create cm', rest: created.metadata.name + flags.join('') };
}

const workloadShortNames: Readonly<Record<string, string>> = { deployments: 'deploy', statefulsets: 'sts' };

const declarativeVerbs = ['edit', 'patch', 'apply', 'replace', 'create'];

/** Returns the only write of a line that ran one kubectl command with a manifest, a patch or an editor. */
function findDeclarativeWrite({ kubectl, writes }: CommandEffects): WriteRequest | undefined {
  const isDeclarative = kubectl.length === 1 && declarativeVerbs.includes(kubectl[0]?.verb ?? '');
  return isDeclarative && writes.length === 1 ? writes[0] : undefined;
}

/** Finds an imperative command for a declarative change. */
function suggestImperative(
  { kind, name }: WriteRequest,
  states: () => readonly ClusterState[],
): Suggestion | undefined {
  if (!['Deployment', 'StatefulSet', 'ConfigMap'].includes(kind)) return undefined;
  const singular = kind.toLowerCase();
  const [before, after] = states().map(({ etcd }) => etcd.keys);
  if (!before || !after) return undefined;

  const [key, ambiguous] = Object.keys(after).filter(
    (each) =>
      each.startsWith(`/registry/${singular}s/`) &&
      each.endsWith(`/${name}`) &&
      after[each]?.modRevision !== before[each]?.modRevision,
  );
  if (key === undefined || ambiguous !== undefined) return undefined;

  const [old, current] = [before, after].map((keys) => keys[key]?.value as KubeObject | undefined);
  // An encrypted value has no fields.
  if (!current?.metadata || (old && !old.metadata)) return undefined;

  const target = workloadShortNames[`${singular}s`];
  const found = target ? old && suggestForWorkload(old, current, target) : !old && suggestForConfigMap(current);
  return found ? { ...found, rest: `${found.rest} -n ${current.metadata.namespace}` } : undefined;
}

/** Rewrites a kubectl command with the short name of its resource and the short forms of common flags. */
function abbreviate(line: string): Suggestion | undefined {
  const [, verb, word, rest = ''] = /^(?:k|kubectl) ((?:set |rollout )?[a-z]+) ([a-z]+)(?: (.*))?$/.exec(line) ?? [];
  if (verb === undefined || /[|;&]| -- /.test(line)) return undefined;
  const resource = builtInResources.find(({ resource, singular }) => word === resource || word === singular);
  const taught = `${verb} ${resource?.shortNames[0] ?? word}`;
  const shorter = rest
    .replace(/(?<=^| )--all-namespaces(?= |$)/, '-A')
    .replace(/(?<=^| )--(namespace|output)[ =]/g, (_, flag: string) => `-${flag[0]} `);
  return `${verb} ${word} ${rest}`.length - `${taught} ${shorter}`.length >= minSaving
    ? { taught, rest: shorter }
    : undefined;
}

/** `statesAround` loads the states before and after a step. It returns none if they are not available. */
export function suggestShorterCommands(
  steps: readonly TimelineStep[],
  drills: readonly Drill[],
  statesAround: (index: number) => readonly ClusterState[],
): ShorterCommand[] {
  const found: ShorterCommand[] = [];
  const abbreviated = new Set<string>();
  for (const [i, { kind, line, end, change, effects }] of steps.entries()) {
    // A manifest on a pipe may already come from an imperative command.
    if (kind !== 'command' || end?.status !== 0 || (line.endsWith(' -') && steps[i - 1]?.line.includes('--dry-run')))
      continue;
    const write = change && effects && findDeclarativeWrite(effects);
    const imperative = write && suggestImperative(write, () => statesAround(i));
    const suggestion = imperative ?? abbreviate(line.trim());
    const drill = drills.find(({ solution }) =>
      solution.some((one) => one.startsWith(`kubectl ${suggestion?.taught} `)),
    );
    if (!suggestion || !drill) continue;
    const shorter = `k ${suggestion.taught} ${suggestion.rest}`.trim();
    if (imperative) {
      // A manifest or an editor takes more typing than the command line shows.
      if (/^\S+ patch /.test(line) && line.length - shorter.length < minSaving) continue;
    } else if (abbreviated.size === maxAbbreviations || abbreviated.has(drill.id)) continue;
    else abbreviated.add(drill.id);
    found.push({ command: i + 1, line: shorter, drill: drill.id });
  }
  return found;
}
