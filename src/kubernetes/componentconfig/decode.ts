// Decodes a versioned configuration file like the UniversalDecoder of k8s.io/apimachinery, with the same errors.
import { goQuote } from '#lib/go/goFormat.ts';
import { jsonKind } from '#lib/go/goJson.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import { memoizeByText } from '#lib/memoize.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { ConfigFileError, parseWith, tryLoad } from './errors.ts';
import types from './facts/types.json' with { type: 'json' };
import { strictDecodingError, type Unmarshaled, unmarshalStruct } from './structs.ts';

export type ConfigKind = keyof typeof types;

export interface TypeMeta {
  apiVersion: string;
  kind: string;
}

interface Codec {
  apiVersions: readonly string[];
  /** The name of the runtime.Scheme, a Go source location, as in the error "no kind ... is registered in scheme". */
  scheme: string;
  /** Unknown fields are ignored instead of rejected. */
  isLenient?: true;
  /** `apiVersion` and `kind` may be omitted. */
  hasDefaultType?: true;
}

const apiserverVersions = (...versions: string[]): string[] =>
  versions.map((version) => `apiserver.config.k8s.io/${version}`);
const allApiserverVersions = apiserverVersions('v1', 'v1beta1', 'v1alpha1');

const codecs: Readonly<Record<ConfigKind, Codec>> = {
  AdmissionConfiguration: {
    apiVersions: [...apiserverVersions('v1'), 'apiserver.k8s.io/v1alpha1'],
    scheme: 'k8s.io/apiserver/pkg/server/options/admission.go:51',
  },
  AuthenticationConfiguration: {
    apiVersions: allApiserverVersions,
    scheme: 'pkg/kubeapiserver/options/authentication.go:879',
  },
  AuthorizationConfiguration: {
    apiVersions: allApiserverVersions,
    scheme: 'k8s.io/apiserver/pkg/apis/apiserver/load/load.go:32',
  },
  Config: {
    apiVersions: ['v1'],
    scheme: 'k8s.io/client-go/tools/clientcmd/api/latest/latest.go:50',
    isLenient: true,
    hasDefaultType: true,
  },
  EgressSelectorConfiguration: {
    apiVersions: ['apiserver.k8s.io/v1beta1', 'apiserver.k8s.io/v1alpha1'],
    scheme: 'k8s.io/apiserver/pkg/server/egressselector/config.go:33',
  },
  EncryptionConfiguration: {
    apiVersions: apiserverVersions('v1'),
    scheme: 'k8s.io/apiserver/pkg/server/options/encryptionconfig/config.go:142',
  },
  KubeletConfiguration: {
    apiVersions: ['kubelet.config.k8s.io/v1beta1'],
    scheme: 'pkg/kubelet/apis/config/scheme/scheme.go:33',
    isLenient: true,
  },
  KubeProxyConfiguration: {
    apiVersions: ['kubeproxy.config.k8s.io/v1alpha1'],
    scheme: 'pkg/proxy/apis/config/scheme/scheme.go:29',
    isLenient: true,
  },
  KubeSchedulerConfiguration: {
    apiVersions: ['kubescheduler.config.k8s.io/v1'],
    scheme: 'pkg/scheduler/apis/config/scheme/scheme.go:29',
  },
  PodSecurityConfiguration: {
    apiVersions: ['v1', 'v1beta1', 'v1alpha1'].map((version) => `pod-security.admission.config.k8s.io/${version}`),
    scheme: 'k8s.io/pod-security-admission/admission/api/scheme/scheme.go:31',
  },
  Policy: { apiVersions: ['audit.k8s.io/v1'], scheme: 'k8s.io/apiserver/pkg/audit/scheme.go:30', isLenient: true },
  TracingConfiguration: {
    apiVersions: allApiserverVersions,
    scheme: 'k8s.io/apiserver/pkg/server/options/tracing.go:49',
  },
};

const typeMetaStruct = String.raw`struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" }`;

/** Returns `apiVersion` and `kind`, which are empty if they are missing. */
export function readTypeMeta(document: Json): TypeMeta {
  const fail = (value: Json, target: string): Error =>
    new ConfigFileError(
      `couldn't get version/kind; json parse error: json: cannot unmarshal ${jsonKind(value)} into Go ${target}`,
    );
  if (document !== null && jsonKind(document) !== 'object') throw fail(document, `value of type ${typeMetaStruct}`);
  const meta = { apiVersion: document?.apiVersion ?? '', kind: document?.kind ?? '' };
  for (const [name, value] of Object.entries(meta))
    if (typeof value !== 'string') throw fail(value, `struct field .${name} of type string`);
  return meta;
}

/** The error messages quote `source`, the text that was decoded. */
export function requireTypeMeta(document: Json, source: string): TypeMeta {
  const meta = readTypeMeta(document);
  if (!meta.kind) throw new ConfigFileError(`Object 'Kind' is missing in '${source}'`);
  if (!meta.apiVersion) throw new ConfigFileError(`Object 'apiVersion' is missing in '${source}'`);
  return meta;
}

export const notRegistered = ({ apiVersion, kind }: TypeMeta, scheme: string): Error =>
  new ConfigFileError(
    `no kind ${goQuote(kind)} is registered for version ${goQuote(apiVersion)} in scheme ${goQuote(scheme)}`,
  );

/** Checks the fields of a document whose `apiVersion` and `kind` the caller has checked. */
export const unmarshalConfig = (document: Json, kind: ConfigKind): Unmarshaled =>
  unmarshalStruct(document ?? {}, kind, types[kind]);

/** Cached, because the start of a component is replayed for every probe and connection. */
const decodeShared = memoizeByText((text: string, kind: ConfigKind): Unmarshaled => {
  const { apiVersions, scheme, isLenient, hasDefaultType } = codecs[kind];
  const document = parseWith(parseYaml, text);
  const given = hasDefaultType ? readTypeMeta(document) : requireTypeMeta(document, text);
  const meta = { apiVersion: given.apiVersion || (apiVersions[0] as string), kind: given.kind || kind };
  if (meta.kind !== kind || !apiVersions.includes(meta.apiVersion)) throw notRegistered(meta, scheme);

  const { value, unknownFields } = unmarshalConfig(document, kind);
  if (unknownFields.length > 0 && !isLenient) throw new ConfigFileError(strictDecodingError(unknownFields));

  return { value, unknownFields };
});

/** Returns the fields of a configuration file, without null fields. Throws a ConfigFileError. */
export const decodeConfig = (text: string, kind: ConfigKind): Json => deepCopy(decodeShared(text, kind).value);

/** Returns the error that a component logs before it decodes a valid file again, ignoring unknown fields. */
export function findStrictDecodingError(text: string, kind: ConfigKind): string | undefined {
  const fields = tryLoad(() => decodeShared(text, kind)).value?.unknownFields ?? [];
  return fields.length > 0 ? strictDecodingError(fields) : undefined;
}
