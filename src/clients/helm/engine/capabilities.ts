// The .Capabilities template object: the cluster's version and APIs, and the Helm version.
import { goQuote } from '#lib/go/goFormat.ts';
import { goFunction } from '#lib/go/goFunctions.ts';
import { type GoType, withGoType } from '#lib/go/goValues.ts';
import type { Json } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';

export interface KubeVersion {
  /** As the API server reports it: `v1.2.3`. */
  Version: string;
  Major: string;
  Minor: string;
}

export interface HelmCapabilities {
  helmVersion: Release['tools']['helm']['build'];
  kubeVersion: KubeVersion;
  /** Group versions such as `apps/v1`. When read from a cluster, also kinds such as `apps/v1/Deployment`. */
  apiVersions: readonly string[];
}

const groups: Readonly<Record<string, string>> = {
  'admissionregistration.k8s.io': 'v1 v1alpha1 v1beta1',
  'internal.apiserver.k8s.io': 'v1alpha1',
  apps: 'v1 v1beta1 v1beta2',
  'authentication.k8s.io': 'v1 v1alpha1 v1beta1',
  'authorization.k8s.io': 'v1 v1beta1',
  autoscaling: 'v1 v2',
  batch: 'v1 v1beta1',
  'certificates.k8s.io': 'v1 v1beta1 v1alpha1',
  'coordination.k8s.io': 'v1alpha2 v1beta1 v1',
  'discovery.k8s.io': 'v1 v1beta1',
  'events.k8s.io': 'v1 v1beta1',
  extensions: 'v1beta1',
  'flowcontrol.apiserver.k8s.io': 'v1 v1beta1 v1beta2 v1beta3',
  'networking.k8s.io': 'v1 v1beta1',
  'node.k8s.io': 'v1 v1alpha1 v1beta1',
  policy: 'v1 v1beta1',
  'rbac.authorization.k8s.io': 'v1 v1beta1 v1alpha1',
  'resource.k8s.io': 'v1 v1beta2 v1beta1 v1alpha3',
  'scheduling.k8s.io': 'v1alpha2 v1beta1 v1',
  'storage.k8s.io': 'v1beta1 v1 v1alpha1',
  'storagemigration.k8s.io': 'v1beta1',
  'apiextensions.k8s.io': 'v1beta1 v1',
};

/** The capabilities that Helm assumes when it does not query a cluster. */
export const defaultCapabilitiesOf = ({ tools: { helm } }: Release): HelmCapabilities => ({
  helmVersion: helm.build,
  kubeVersion: parseKubeVersion(`${helm.build.KubeClientVersion}.0`),
  apiVersions: [
    'v1',
    ...Object.entries({ ...groups, ...helm.apiGroups }).flatMap(([group, versions]) =>
      versions.split(' ').map((version) => `${group}/${version}`),
    ),
  ],
});

/** Parses the value of --kube-version. */
export function parseKubeVersion(text: string): KubeVersion {
  const match = /^\s*v?(\d+)\.(\d+)(?:\.\d+)*([^\d.].*)?\s*$/.exec(text);
  if (!match) throw new Error(`invalid kube version '${text}': could not parse ${goQuote(text)} as version`);
  const [, Major = '', Minor = ''] = match;
  return { Version: text.startsWith('v') ? text : `v${text}`, Major, Minor };
}

/** Strips the distribution suffix: `v1.33.4-gke.1` becomes `v1.33.4`. */
export const normalizeKubeVersion = ({ Version }: KubeVersion): string => {
  const [, major = '0', minor = '0', patch = '0'] = /^v?(\d+)\.(\d+)(?:\.(\d+))?/.exec(Version) ?? [];
  return `v${major}.${minor}.${patch}`;
};

const versionType: GoType = {
  name: 'common.KubeVersion',
  kind: 'struct',
  text: normalizeKubeVersion,
  methods: {
    String: goFunction('', normalizeKubeVersion),
    GitVersion: goFunction('', ({ Version }: KubeVersion) => Version),
  },
};
const versionsType: GoType = {
  name: 'common.VersionSet',
  kind: 'slice',
  zero: '',
  methods: { Has: goFunction('string', (versions: readonly string[], version: string) => versions.includes(version)) },
};
const capabilitiesType: GoType = { name: '*common.Capabilities', kind: 'ptr' };
const buildType: GoType = { name: 'version.BuildInfo', kind: 'struct' };

/** Returns the `.Capabilities` object for templates. */
export const toTemplateCapabilities = ({ helmVersion, kubeVersion, apiVersions }: HelmCapabilities): Json =>
  withGoType(
    {
      KubeVersion: withGoType({ ...kubeVersion }, versionType),
      APIVersions: withGoType([...apiVersions], versionsType),
      HelmVersion: withGoType({ ...helmVersion }, buildType),
    },
    capabilitiesType,
  );
