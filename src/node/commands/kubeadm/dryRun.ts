// kubeadm --dry-run: prints the files and API objects that would be written.

import { CobraError } from '#clients/cobra/index.ts';
import type { KubeList, KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiError, type GroupResource, notFound } from '#kubernetes/apimachinery/status.ts';
import type {
  Client,
  ClientDeleteOptions,
  ListOptions,
  ObjectFor,
  ObjectOf,
  ResourceName,
} from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { kubeletDir, printLines, tryReadHostFile } from './host.ts';
import { controlPlaneComponentNames, staticPodManifestDirectory } from './phases/manifests.ts';
import type { KubeadmWriteContext } from './writeContext.ts';

/** Prints the temporary file `written`; `path` is where a real run would write it. */
export function printDryRunFile(call: CommandCall, written: string, path: string): void {
  call.out.push(`[dryrun] Would write file "${path}" with content:\n${tryReadHostFile(call, written) ?? ''}`);
}

export const printDryRunManifests = (call: CommandCall, directory: string): void => {
  for (const program of controlPlaneComponentNames)
    printDryRunFile(call, `${directory}/${program}.yaml`, `${staticPodManifestDirectory}/${program}.yaml`);
};

/**
 * Prints the files that the host would get. Certificates and kubeconfigs are sensitive and are only left in the dry-run
 * directory.
 */
export function printDryRunFiles(
  { call, directories: { manifests: directory } }: KubeadmWriteContext,
  isControlPlane: boolean,
): void {
  printLines(
    call,
    `[dryrun] Wrote certificates${isControlPlane ? ', kubeconfig files and control plane manifests' : ' and kubeconfig files'} to the "${directory}" directory`,
    '[dryrun] The certificates or kubeconfig files would not be printed due to their sensitive nature',
    `[dryrun] Please examine the "${directory}" directory for details about what would be written`,
  );
  if (isControlPlane) printDryRunManifests(call, directory);
  for (const name of ['config.yaml', 'kubeadm-flags.env'])
    printDryRunFile(call, `${directory}/${name}`, `${kubeletDir}/${name}`);
}

/** A placeholder for a Node that has not registered yet. */
const placeholderNode = (name: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { labels: { 'kubernetes.io/hostname': name }, name },
  spec: {},
  status: {
    daemonEndpoints: { kubeletEndpoint: { Port: 0 } },
    nodeInfo: Object.fromEntries(
      [
        'architecture',
        'bootID',
        'containerRuntimeVersion',
        'kernelVersion',
        'kubeProxyVersion',
        'kubeletVersion',
        'machineID',
        'operatingSystem',
        'osImage',
        'systemUUID',
      ].map((field) => [field, '']),
    ),
  },
});

const parseGroupResource = (resource: string): GroupResource => ({
  resource: resource.replace(/\..*$/, ''),
  group: /\.(.*)$/.exec(resource)?.[1] ?? '',
});

/** An API client that prints each request. It reads from the real cluster if there is one, and never writes. */
export class DryRunClient implements Client {
  /** The objects that would have been created so far. */
  private readonly created = new Map<string, KubeObject>();

  constructor(
    private readonly call: CommandCall,
    private readonly real: Client,
    /** True for a new cluster, where no Node has registered yet. */
    private readonly isNew = false,
  ) {}

  private logAction(verb: string, resource: string, name?: string, namespace = ''): void {
    const { resource: plural, group } = parseGroupResource(resource);
    printLines(
      this.call,
      `[dryrun] Would perform action ${verb} on resource "${plural}" in API group "${group || 'core'}/v1"`,
    );
    if (name !== undefined) printLines(this.call, `[dryrun] Resource name "${name}", namespace "${namespace}"`);
  }

  private attach<T extends object>(object: T): T {
    printLines(this.call, '[dryrun] Attached object:', toYaml(object));
    return object;
  }

  /** Tries a read against the real cluster. Returns undefined if the object or the cluster does not exist. */
  private attempt<T>(verb: string, read: () => T | undefined): T | undefined {
    let found: T | undefined;
    try {
      found = read();
    } catch (error) {
      if (!(error instanceof ApiError || error instanceof CobraError)) throw error;
    }
    if (found === undefined)
      printLines(
        this.call,
        `[dryrun] Real object does not exist. Attempting to ${verb} from followup reactors or from the fake client tracker`,
      );
    return found;
  }

  find<R extends string>(resource: ResourceName<R>, name: string, namespace?: string): ObjectOf<R> | undefined {
    this.logAction('GET', resource, name, namespace);
    const isNode = resource === 'nodes';
    const existing =
      isNode && this.isNew ? undefined : this.attempt('GET', () => this.real.find<R>(resource, name, namespace));
    const found = existing ?? (isNode ? (placeholderNode(name) as ObjectOf<R>) : undefined);
    return found
      ? this.attach(found)
      : (this.created.get(`${resource} ${namespace} ${name}`) as ObjectOf<R> | undefined);
  }

  get<R extends string>(resource: ResourceName<R>, name: string, namespace?: string): ObjectOf<R> {
    const found = this.find<R>(resource, name, namespace);
    if (found) return found;
    throw notFound(parseGroupResource(resource), name);
  }

  listWithMeta<R extends string>(resource: ResourceName<R>, options?: ListOptions): KubeList<ObjectOf<R>> {
    this.logAction('LIST', resource);
    const found = this.attempt('LIST', () => this.real.listWithMeta<R>(resource, options));
    return found ? this.attach(found) : ({ items: [], metadata: {} } as unknown as KubeList<ObjectOf<R>>);
  }

  list<R extends string>(resource: ResourceName<R>, options?: ListOptions): ObjectOf<R>[] {
    return this.listWithMeta<R>(resource, options).items;
  }

  create<R extends string>(resource: ResourceName<R>, object: Json): ObjectOf<R> {
    this.logAction('CREATE', resource);
    this.created.set(`${resource} ${object.metadata.namespace} ${object.metadata.name}`, object);
    return this.attach(object);
  }

  replace<R extends string>(resource: ResourceName<R>, object: Json): ObjectOf<R> {
    this.logAction('UPDATE', resource);
    return this.attach(object);
  }

  update<R extends string, T extends ObjectFor<R>>(resource: ResourceName<R>, object: T): T {
    return this.patch<string>(resource, object.metadata.name, object.metadata.namespace) as T;
  }

  updateStatus<R extends string, T extends ObjectFor<R>>(resource: ResourceName<R>, object: T): T {
    return this.update<R, T>(resource, object);
  }

  patch<R extends string>(resource: ResourceName<R>, name: string, namespace: string | undefined): ObjectOf<R> {
    this.logAction('PATCH', resource, name, namespace);
    return this.attach(placeholderNode(name) as ObjectOf<R>);
  }

  delete<R extends string>(
    resource: ResourceName<R>,
    name: string,
    namespace?: string,
    _options?: ClientDeleteOptions,
  ): void {
    this.logAction('DELETE', resource, name, namespace);
  }
}
