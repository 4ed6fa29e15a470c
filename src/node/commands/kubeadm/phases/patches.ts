// Applies the user's patches to the objects that kubeadm generates. A patch's file name determines its target and type.

import { mergePatch } from '#kubernetes/apimachinery/jsonMerge.ts';
import { applyJsonPatch } from '#kubernetes/apimachinery/jsonPatch.ts';
import { strategicMergePatch } from '#kubernetes/apimachinery/strategicMerge.ts';
import { patchLookupForKind } from '#kubernetes/apis/schema.ts';
import { parseWith, wrapError } from '#kubernetes/componentconfig/errors.ts';
import { errorMessage } from '#lib/errors.ts';
import { goQuote, goValue } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { parseYaml, splitYamlDocuments } from '#lib/yaml/yaml.ts';
import type { Release } from '#releases/index.ts';

const commonTargets = [
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'kubeletconfiguration',
] as const;
export type KubeadmPatchTarget = (typeof commonTargets)[number] | 'corednsdeployment' | 'kubeproxydaemonset';

/** The MIME type and implementation of each patch type. */
const patchTypes = {
  json: { mime: 'application/json-patch+json', apply: applyJsonPatch },
  merge: { mime: 'application/merge-patch+json', apply: mergePatch },
  strategic: {
    mime: 'application/strategic-merge-patch+json',
    apply: (value: Json, patch: Json): Json =>
      strategicMergePatch(value, patch ?? {}, patchLookupForKind(value.apiVersion, value.kind)),
  },
} as const;

type PatchKind = keyof typeof patchTypes;

export interface KubeadmPatchFile {
  target: KubeadmPatchTarget;
  kind: PatchKind;
  patches: readonly Json[];
}

/** Thrown when a file name has an unknown patch type or a patch cannot be applied. */
export class KubeadmPatchError extends Error {}

/**
 * Parses a file name such as `kube-apiserver0+merge.yaml` into its target and patch type, or returns the reason why the
 * file is ignored.
 */
export function parsePatchFileName(
  name: string,
  { tools }: Release,
): Pick<KubeadmPatchFile, 'target' | 'kind'> | { ignored: string } {
  if (!/.\.(json|yaml)$/.test(name)) return { ignored: 'the file extension must be one of [json yaml]' };
  const known = Object.keys(patchTypes);
  const targets = [...commonTargets, ...tools.kubeadm.addOnPatchTargets];
  const [, target, , plus, kind] =
    new RegExp(`^(${targets.join('|')})([^.+\\n]*)?(\\+)?(${known.join('|')})?`).exec(name) ?? [];
  if (target === undefined) return { ignored: `unknown target, must be one of ${goValue(targets)}` };
  if (plus && !kind)
    throw new KubeadmPatchError(`unknown or missing patch type after '+', must be one of ${goValue(known)}`);
  return { target: target as KubeadmPatchTarget, kind: (kind as PatchKind | undefined) ?? 'strategic' };
}

/** Throws a ConfigFileError if the text is not valid YAML. */
export const parsePatches = (text: string): Json[] =>
  wrapError(`could not split patches for data:\n${text}\n`, () => parseWith(splitYamlDocuments, text)).map((document) =>
    wrapError(`could not convert patch to JSON:\n${document}\n`, () => parseWith(parseYaml, document)),
  );

/** Applies all patches of a file. `onApplied` receives a message for each one. */
export function applyPatchFile(
  value: Json,
  { target, kind, patches }: KubeadmPatchFile,
  onApplied: (message: string) => void,
): Json {
  const { mime, apply } = patchTypes[kind];
  return patches.reduce((before, patch) => {
    let after: Json;
    try {
      after = apply(before, patch);
    } catch (error) {
      throw new KubeadmPatchError(
        `could not apply the following patch of type ${goQuote(mime)} to target ${goQuote(target)}:\n${JSON.stringify(patch)}\n: ${errorMessage(error)}`,
      );
    }
    onApplied(`Applied patch of type ${goQuote(mime)} to target ${goQuote(target)}`);
    return after;
  }, value);
}
