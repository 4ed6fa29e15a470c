// --applyset (alpha, enabled by KUBECTL_APPLYSET): a parent object tracks which objects were applied together, so that
// those removed from the files can be pruned.

import { createHash } from 'node:crypto';
import { ApiError, isReason } from '#kubernetes/apimachinery/status.ts';
import { formatGroupVersion } from '#kubernetes/apis/resources.ts';
import { errorMessage } from '#lib/errors.ts';
import { byCodePoint, goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall } from '../../call.ts';
import { formatGroupKind } from '../../discovery/mapping.ts';
import { clientVersionOf } from '../../environment.ts';
import { aggregateErrors } from '../../errors.ts';
import { buildResourcePath, type RestMapping } from '../../factory.ts';
import { logLine } from '../../log.ts';
import { getDryRunStrategy } from '../../printers/index.ts';
import type { ResourceInfo } from '../../resources/index.ts';
import { patchInfo, writeQuery } from '../write.ts';
import { listMembers, pruneOne } from './prune.ts';

const prefix = 'applyset.kubernetes.io';
const tooling = `${prefix}/tooling`;
const kindsAnnotation = `${prefix}/contains-group-kinds`;
const namespacesAnnotation = `${prefix}/additional-namespaces`;
const idLabel = `${prefix}/id`;
const partOf = `${prefix}/part-of`;
const parentType = `${prefix}/is-parent-type`;

const tool = 'kubectl';
const manager = `${tool}-applyset`;

/** The built-in resources that can be ApplySet parents. Custom resources must opt in. */
const parents = new Set(['secrets', 'configmaps']);

interface ApplySetScope {
  kinds: Map<string, RestMapping>;
  namespaces: Set<string>;
}

const wrapError = (action: string, error: unknown): CommandError =>
  new CommandError(`${action}: ${errorMessage(error)}`);

const unionOfScopes = (a: ApplySetScope, b: ApplySetScope): ApplySetScope => ({
  kinds: new Map([...a.kinds, ...b.kinds]),
  namespaces: new Set([...a.namespaces, ...b.namespaces]),
});

/** Parses `[RESOURCE][.GROUP]/NAME`. A bare name refers to a Secret. */
function parseParentReference(call: KubectlCall, reference: string): { mapping: RestMapping; name: string } {
  const slash = reference.indexOf('/');
  const [resource, name] = slash < 0 ? ['secrets', reference] : [reference.slice(0, slash), reference.slice(slash + 1)];
  const refuse = (reason: string): CommandError =>
    new CommandError(`invalid parent reference ${goQuote(reference)}: ${reason}`);
  if (name === '') throw refuse('name cannot be blank');

  const mapping = call.factory.mapper().find(resource, { kinds: false });
  if (mapping) return { mapping, name };

  const dot = resource.indexOf('.');
  throw refuse(
    `no matches for ${dot < 0 ? '' : resource.slice(dot + 1)}/, Resource=${dot < 0 ? resource : resource.slice(0, dot)}`,
  );
}

export class ApplySet {
  private readonly mapping: RestMapping;
  private readonly name: string;
  private readonly namespace: string;
  private before: ApplySetScope = { kinds: new Map(), namespaces: new Set() };
  private after: ApplySetScope = { kinds: new Map(), namespaces: new Set() };

  constructor(
    private readonly call: KubectlCall,
    reference: string,
  ) {
    const { mapping, name } = parseParentReference(call, reference);
    this.mapping = mapping;
    this.name = name;
    // Only an explicitly specified namespace is used.
    const { namespace, explicit } = call.factory.namespace();
    this.namespace = explicit && mapping.namespaced ? namespace : '';
  }

  private get text(): string {
    return `${this.mapping.resource}.${this.mapping.group}/${this.name}`;
  }

  private get isBuiltIn(): boolean {
    return this.mapping.group === '' && this.mapping.version === 'v1' && parents.has(this.mapping.resource);
  }

  /** The ApplySet ID used in labels: a hash of the parent's identity. */
  private get id(): string {
    const { kind, group } = this.mapping;
    return `applyset-${createHash('sha256').update([this.name, this.namespace, kind, group].join('.')).digest('base64url')}-v1`;
  }

  validate(): void {
    const problems: CommandError[] = [];
    if (this.mapping.namespaced && this.namespace === '')
      problems.push(new CommandError('namespace is required to use namespace-scoped ApplySet'));
    if (!this.isBuiltIn && !this.allowed().includes(`${this.mapping.resource}.${this.mapping.group}`)) {
      const { group, version, resource } = this.mapping;
      problems.push(
        new CommandError(
          `resource ${goQuote(`${group}/${version}, Resource=${resource}`)} is not permitted as an ApplySet parent`,
        ),
      );
    }
    const error = aggregateErrors(problems);
    if (error) throw error;
  }

  /** Returns the custom resources whose CRDs allow them to be ApplySet parents. */
  private allowed(): string[] {
    const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
    return this.call.factory
      .request('GET', path, { query: { labelSelector: parentType } })
      .items.map(({ metadata }: Json) => metadata.name);
  }

  /** Returns the object with the ApplySet's membership label. */
  labelled(object: Json): Json {
    const labels = object.metadata?.labels ?? {};
    if (labels[partOf] !== undefined)
      throw new CommandError(`ApplySet label ${goQuote(partOf)} already set in input data`);
    return { ...object, metadata: { ...object.metadata, labels: { ...labels, [partOf]: this.id } } };
  }

  /**
   * Reads the parent and extends it to cover both the existing and the new members, so that none are lost if the
   * command exits early.
   */
  begin(infos: readonly ResourceInfo[]): void {
    this.before = this.fetch();
    for (const { mapping, namespace } of infos) {
      this.after.kinds.set(formatGroupKind(mapping), mapping);
      if (mapping.namespaced && namespace) this.after.namespaces.add(namespace);
    }
    this.update(unionOfScopes(this.before, this.after));
  }

  /** Deletes objects that are no longer members, then updates the parent. */
  prune(uids: ReadonlySet<string>): void {
    const scopes = [...this.before.kinds.values()].flatMap((mapping) =>
      (mapping.namespaced ? [...this.before.namespaces] : [undefined]).map((namespace) => ({ mapping, namespace })),
    );
    const removed = scopes.flatMap(({ mapping, namespace }) =>
      listMembers(this.call, mapping, namespace, `${partOf}=${this.id}`)
        .filter((object) => !uids.has(object.metadata.uid))
        .map((object) => ({ mapping, object })),
    );
    for (const { mapping, object } of removed) pruneOne(this.call, mapping, object);
    try {
      this.update(this.after);
    } catch (error) {
      throw wrapError('apply and prune succeeded, but ApplySet update failed', error);
    }
  }

  private fetch(): ApplySetScope {
    const none: ApplySetScope = { kinds: new Map(), namespaces: new Set() };
    let object: Json;
    try {
      object = this.call.factory.request('GET', buildResourcePath(this.mapping, this.namespace, this.name));
    } catch (error) {
      if (!isReason(error, 'NotFound'))
        throw wrapError(`failed to fetch ApplySet parent object ${goQuote(this.text)}`, error);
      if (!this.isBuiltIn) throw new CommandError('custom resource ApplySet parents cannot be created automatically');
      return none;
    }
    const { labels = {}, annotations = {} } = object.metadata;
    this.checkOwner(labels, annotations);
    const namespaces = (annotations[namespacesAnnotation] ?? '').split(',').filter(Boolean);
    return {
      kinds: this.kindsIn(annotations),
      namespaces: new Set(this.mapping.namespaced ? [...namespaces, this.namespace] : namespaces),
    };
  }

  private checkOwner(labels: Json, annotations: Json): void {
    const parent = `ApplySet parent object ${goQuote(this.text)}`;
    const by = annotations[tooling];
    if (by === undefined)
      throw new CommandError(`${parent} already exists and is missing required annotation ${goQuote(tooling)}`);
    const name = by.includes('/') ? by.slice(0, by.lastIndexOf('/')) : by;
    if (name !== tool)
      throw new CommandError(
        `${parent} already exists and is managed by tooling ${goQuote(name)} instead of ${goQuote(tool)}`,
      );
    if (labels[idLabel] === undefined)
      throw new CommandError(`${parent} exists and does not have required label ${idLabel}`);
    if (labels[idLabel] !== this.id)
      throw new CommandError(
        `${parent} exists and has incorrect value for label ${goQuote(idLabel)} (got: ${labels[idLabel]}, want: ${this.id})`,
      );
  }

  private kindsIn(annotations: Json): Map<string, RestMapping> {
    const parsing = `parsing ApplySet annotation on ${goQuote(this.text)}`;
    const text = annotations[kindsAnnotation];
    if (text === undefined)
      throw new CommandError(
        `${parsing}: kubectl requires the ${goQuote(kindsAnnotation)} annotation to be set on all ApplySet parent objects`,
      );
    const all = this.call.factory.mapper().all();
    return new Map(
      text
        .split(',')
        .filter(Boolean)
        .map((kind: string) => {
          const mapping = all.find((each) => formatGroupKind(each) === kind);
          if (mapping) return [kind, mapping];
          const [name, ...group] = kind.split('.');
          throw new CommandError(
            `${parsing}: could not find mapping for kind in ${goQuote(kindsAnnotation)} annotation: no matches for kind ${goQuote(name ?? '')} in group ${goQuote(group.join('.'))}`,
          );
        }),
    );
  }

  private update({ kinds, namespaces }: ApplySetScope): void {
    if (getDryRunStrategy(this.call) === 'client') return;
    const annotations = {
      [tooling]: `${tool}/${clientVersionOf(this.call.environment)}`,
      [kindsAnnotation]: [...kinds.keys()].sort(byCodePoint).join(','),
      [namespacesAnnotation]: [...namespaces]
        .filter((namespace) => namespace !== this.namespace)
        .sort(byCodePoint)
        .join(','),
    };
    const { mapping, name, namespace } = this;
    const metadata = { name, ...(namespace ? { namespace } : {}), labels: { [idLabel]: this.id }, annotations };
    const body = { kind: mapping.kind, apiVersion: formatGroupVersion(mapping), metadata };
    const send = (force: boolean): Json =>
      patchInfo(this.call, { mapping, name, namespace } as ResourceInfo, 'apply', body, {
        query: { ...writeQuery(this.call), fieldManager: manager, force: String(force) },
      });
    try {
      this.sendTwice(send);
    } catch (error) {
      throw wrapError('failed to update ApplySet', error);
    }
  }

  /** On a conflict, retries with force to reclaim the fields from other managers. */
  private sendTwice(send: (force: boolean) => Json): void {
    try {
      send(false);
    } catch (error) {
      if (!(error instanceof ApiError) || error.reason !== 'Conflict') throw error;
      const { environment } = this.call;
      environment.stderr(
        logLine(
          'W',
          environment.now(),
          'applyset.go:447',
          `WARNING: failed to update ApplySet: ${error.message}\nApplySet field manager ${manager} should own these fields. Retrying with conflicts forced.`,
        ),
      );
      send(true);
    }
  }
}
