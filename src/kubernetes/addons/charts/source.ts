// The short description from which a chart is generated.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';

/** A Service port, with the keys of its port and node port below the component's `service` value. */
export interface ChartServicePort {
  name: string;
  port: number;
  portKey: string;
  nodePortKey: string;
  /** The name of the container port. Defaults to `name`. */
  target?: string;
}

/** A component's data volume. `at` is the full path of its values. */
export interface ChartPersistence {
  at: string;
  volume: string;
  mountPath: string;
  size: string;
}

export interface ChartComponent {
  /** The suffix of the component's object names, after the release name. Omit for the chart's main component. */
  name?: string;
  /** A template for the object names, if they do not follow from `name`. */
  objectName?: string;
  /** The component label. Defaults to `name`. A main component needs one if the chart has other components. */
  label?: string;
  /** The path of the component's values. Defaults to its name, or to the top level if it has no name. */
  at?: string;
  kind?: 'DaemonSet' | 'Deployment' | 'StatefulSet';
  /** Whether the value `kind` can turn the Deployment into a DaemonSet. */
  hasKindValue?: boolean;
  image: string;
  /** Defaults to the chart's appVersion. */
  tag?: string;
  /** The default replica count. `replicasKey` is its key in the values. */
  replicas?: number;
  replicasKey?: 'replicaCount' | 'replicas';
  args?: readonly string[];
  /** The container's environment variables. */
  env?: Readonly<Record<string, string>>;
  /** Environment variables that are set only if a value is, each with the path of that value. */
  optionalEnv?: Readonly<Record<string, string>>;
  /** The key of a list of further environment variables in the component's values. */
  extraEnvKey?: string;
  /** Further template lines for the container and for the Pod spec, without indentation. */
  containerTemplate?: string;
  podTemplate?: string;
  /** Cannot be combined with templates that have volumes of their own. */
  persistence?: ChartPersistence;
  /** The path of a value that overrides the container port. */
  portValue?: string;
  /** The container port. Set `servicePort` if the Service's port differs. */
  port?: number;
  servicePort?: number;
  serviceType?: 'ClusterIP' | 'LoadBalancer' | 'NodePort';
  /** The Service's ports, if they follow neither convention below. */
  servicePorts?: readonly ChartServicePort[];
  /** The path of a value that enables the Service. */
  serviceWhen?: string;
  /** Whether the Service port is `ports.http` in the values, instead of `port`. */
  hasNamedPorts?: boolean;
  /** A second port, `ports.https` in the values. */
  tlsPort?: number;
  /** Makes the component optional, with this default for its `enabled` value. */
  enabled?: boolean;
  /** Additional values of the component. */
  values?: Readonly<Record<string, Json>>;
}

export interface ChartSource {
  name: string;
  description: string;
  keywords?: readonly string[];
  /** Pairs of chart version and app version, such as `4.15.1 1.15.1`, newest first. A public chart also
   * has every version between them. */
  versions: readonly string[];
  parts?: readonly ChartComponent[];
  /** Returns the objects of the project's manifest for an app version. An alternative to `parts`. */
  manifest?: (appVersion: string) => readonly KubeObject[];
  /** Edits the template that is generated for a kind in `manifest`, to make it read values. */
  edits?: Readonly<Record<string, (template: string) => string>>;
  /** Marks a chart that exists only in the lab. All others are stand-ins for public charts. */
  isOriginal?: boolean;
  /** The notice to print on installation, if the chart's controller is not simulated. */
  limit?: string;
  /** The values that accept any key although they have defaults. */
  freeFormValues?: readonly string[];
  /** Additional top-level values. A public chart must not list a value that it ignores. */
  values?: Readonly<Record<string, Json>>;
  /** ClusterRole rules for the chart's ServiceAccount. */
  rules?: readonly Json[];
  /** CRDs. They are installed first, from crds/, or as a template conditional on the value that `when` names. */
  definitions?: {
    documents: readonly Json[] | ((appVersion: string) => readonly Json[]);
    when?: string;
    keepWhen?: string;
  };
  /** Additional templates by file name. */
  templates?: Readonly<Record<string, string>>;
  notes?: string;
}

export const valuesKeyOf = ({ name = '', at = name }: ChartComponent): string => at;

export function servicePortsOf(part: ChartComponent): readonly ChartServicePort[] {
  const { port: containerPort, servicePort: port = containerPort, hasNamedPorts, tlsPort, servicePorts } = part;
  if (servicePorts || port === undefined) return servicePorts ?? [];
  if (!hasNamedPorts) return [{ name: 'http', port, portKey: 'port', nodePortKey: 'nodePort' }];
  return Object.entries({ http: port, ...(tlsPort ? { https: tlsPort } : {}) }).map(([name, number]) => ({
    name,
    port: number,
    portKey: `ports.${name}`,
    nodePortKey: `nodePorts.${name}`,
  }));
}
