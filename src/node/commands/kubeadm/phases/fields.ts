// Checks the fields of a kubeadm configuration document against the Go types of its kind.

import { unmarshalConfig } from '#kubernetes/componentconfig/decode.ts';
import { type Unmarshaled, unmarshalStruct } from '#kubernetes/componentconfig/structs.ts';
import { type Json, mapValues } from '#lib/json.ts';
import facts from './facts/fields.json' with { type: 'json' };

/** Throws a ConfigFileError for a value of the wrong type. */
export function unmarshalDocument(document: Json, kind: string): Unmarshaled {
  if (kind === 'KubeletConfiguration' || kind === 'KubeProxyConfiguration') return unmarshalConfig(document, kind);
  return unmarshalStruct(document, kind, facts);
}

/** Like `unmarshalDocument` for v1beta3, in which extra arguments are maps. */
export function unmarshalV1beta3Document(document: Json, kind: string): Unmarshaled {
  const toV1beta3 = (type: string): string =>
    type === '[]v1beta4.Arg' ? 'map[string]string' : type.replace('v1beta4.', 'v1beta3.');
  const structs = mapValues<Record<string, string>, Record<string, string>>(facts, (fields) =>
    mapValues(fields, toV1beta3),
  );
  return unmarshalStruct(document, kind, structs);
}
