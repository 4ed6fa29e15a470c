// Explains a Pod's reference to a ConfigMap or a Secret that the kubelet cannot resolve.
import { describeStep, explainMissingObject, joinSentences, nameOf } from '../objects.ts';
import { locate, sentence } from '../steps.ts';
import type { Answer, Location, WhyContext } from '../types.ts';

export interface ConfigReference {
  resource: 'configmaps' | 'secrets';
  name: string;
  namespace: string | undefined;
  /** The keys that the Pod requires. */
  keys: readonly string[];
}

/** `locateField` locates the field that has the object's name, or the one that has the key. */
export function explainReference(
  { resource, name, namespace, keys }: ConfigReference,
  locateField: (part: 'name' | 'key') => Location,
  context: WhyContext,
): Answer {
  const object = context.client.find(resource, name, namespace);
  const kind = resource === 'secrets' ? 'Secret' : 'ConfigMap';
  if (!object) return explainMissingObject({ kind, resource, name, namespace }, locateField('name'), context);

  const present = Object.keys({ ...object.data, ...('binaryData' in object ? object.binaryData : {}) });
  const key = keys.find((each) => !present.includes(each));
  if (key === undefined) return { steps: [] };

  const text = joinSentences(
    sentence('pods.noKey', { object: nameOf(object), key }),
    present.length > 0 ? sentence('pods.keys', { keys: present.slice(0, 8).join(', ') }) : undefined,
  );
  return {
    steps: [describeStep(text, object, present[0] ?? 'Data')],
    cause: { text, where: [locateField('key'), locate(object, 'data')] },
  };
}
