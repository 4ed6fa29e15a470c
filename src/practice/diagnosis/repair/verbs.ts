// The edits for which kubectl has a verb of its own.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { isObject } from '#lib/json.ts';
import { kubectlCommand } from '../../why/steps.ts';
import { keyOf, type PartDifference } from '../compare/difference.ts';
import { valueAt } from '../compare/values.ts';

const formatTaint = ({ key, value, effect }: Record<string, unknown>): string =>
  `${key}${value ? `=${value}` : ''}:${effect}`;

function formatContainerVerb(object: KubeObject, edit: PartDifference): string | undefined {
  const { path, reference } = edit;
  if (!path.join('.').startsWith('spec.template.spec.containers.') || typeof reference !== 'string') return undefined;

  const container = valueAt(object, [...path.slice(0, 5), 'name']);
  const field = path.slice(5).join('.');
  const assign = (name: unknown): string => quoteWord(`${name}=${reference}`);
  if (field === 'image') return kubectlCommand('set image', object, assign(container));
  if (/^resources\.(requests|limits)\./.test(field))
    return kubectlCommand('set resources', object, `-c ${container} --${path[6]}=${assign(keyOf(edit))}`);
  if (!/^env\.\d+\.value$/.test(field)) return undefined;

  return kubectlCommand('set env', object, `-c ${container} ${assign(valueAt(object, path.with(-1, 'name')))}`);
}

export function formatVerb(object: KubeObject, edit: PartDifference): string | undefined {
  if (edit.type !== 'field') return undefined;
  const { path, mine, reference } = edit;
  const field = path.join('.');
  const parent = path.slice(0, -1).join('.');
  const key = keyOf(edit);
  if (field === 'spec.unschedulable') return `kubectl ${reference ? 'cordon' : 'uncordon'} ${object.metadata.name}`;
  if (field === 'spec.replicas' && object.apiVersion === 'apps/v1')
    return kubectlCommand('scale', object, `--replicas=${reference}`);
  if (field === 'spec.paused') return kubectlCommand(reference ? 'rollout pause' : 'rollout resume', object);
  if (field === 'spec.template.spec.serviceAccountName')
    return kubectlCommand('set serviceaccount', object, String(reference ?? 'default'));
  if (parent === 'metadata.labels' || parent === 'metadata.annotations') {
    const change = quoteWord(reference === undefined ? `${key}-` : `${key}=${reference}`);
    const flag = mine !== undefined && reference !== undefined ? ' --overwrite' : '';
    return kubectlCommand(path[1] === 'labels' ? 'label' : 'annotate', object, change + flag);
  }

  const taint = mine ?? reference;
  if (parent === 'spec.taints' && isObject(taint))
    return kubectlCommand('taint', object, formatTaint(taint) + (mine ? '-' : ''));

  // In an editor, the value would have to be encoded.
  if (object.kind === 'Secret' && parent === 'data' && typeof reference === 'string' && !reference.includes('\n'))
    return kubectlCommand('patch', object, `-p ${quoteWord(JSON.stringify({ stringData: { [key]: reference } }))}`);
  return formatContainerVerb(object, edit);
}
