// Visits the objects that the builder resolved. Mirrors resource.Result and its visitors, including how errors are
// nested, which affects how they are printed.

import { parseSelector } from '#kubernetes/apimachinery/labels.ts';
import { errorMessage, toError } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Program } from '#lib/sim/index.ts';
import { aggregateErrors, CommandError } from '../errors.ts';
import {
  buildListItemInfo,
  nameAndNamespaceOf,
  type ResourceBuilderContext,
  type ResourceSourceItem,
} from './infos.ts';
import { isList, itemsOf } from './lists.ts';
import { fetchObject, type ResourceSource, withNamespace } from './sources.ts';
import type { GatheredResources, ResourceBuilderOptions, ResourceInfo, ResourceResult } from './types.ts';

export interface ResourceVisitPlan {
  sources: ResourceSource[];
  /** The sources are files, so their objects may be refetched and are filtered by label client-side. */
  fromFiles: boolean;
  namespace: string;
  enforceNamespace: boolean;
  singleItemImplied: boolean;
}

export class VisitorResult implements ResourceResult {
  readonly singleItemImplied: boolean;

  constructor(
    private readonly context: ResourceBuilderContext,
    private readonly options: ResourceBuilderOptions,
    private readonly plan: ResourceVisitPlan,
  ) {
    this.singleItemImplied = plan.singleItemImplied;
  }

  // biome-ignore lint/suspicious/noConfusingVoidType: a visitor may be a program or a plain function
  *visit(each: (info: ResourceInfo) => Program<unknown> | void): Program<void> {
    const { continueOnError } = this.options;
    // Each object error is reported separately; source errors are aggregated into one, which comes last.
    const objectErrors: Error[] = [];
    const sourceErrors: Error[] = [];
    for (const step of this.steps()) {
      if ('error' in step) {
        if (!continueOnError) throw step.error;
        sourceErrors.push(step.error);
        continue;
      }
      try {
        this.complete(step.info);
        const program = each(step.info);
        if (program) yield* program;
      } catch (error) {
        if (!continueOnError) throw error;
        objectErrors.push(toError(error));
      }
    }
    const failed = aggregateErrors([
      ...objectErrors,
      ...(sourceErrors.length > 0 ? [new AggregateError(sourceErrors)] : []),
    ]);
    if (failed) throw failed;
  }

  gather(): GatheredResources {
    const infos: ResourceInfo[] = [];
    try {
      // This visitor never yields, so the program finishes in its first step.
      this.visit((info) => {
        infos.push(info);
      }).next();
      return { infos, error: undefined };
    } catch (error) {
      return { infos, error: toError(error) };
    }
  }

  infos(): ResourceInfo[] {
    const { infos, error } = this.gather();
    if (error) throw error;
    return infos;
  }

  private *steps(): Generator<ResourceSourceItem> {
    const matches = this.labelFilter();
    const placed = (info: ResourceInfo): ResourceSourceItem[] => {
      const step = this.plan.fromFiles && this.options.latest ? this.renewed(info) : { info };
      return 'error' in step || matches(step.info) ? [step] : [];
    };
    for (const source of this.plan.sources) {
      for (const step of source()) {
        if ('error' in step) yield step;
        else if (this.options.flatten && isList(step.info.object)) yield* this.items(step.info, placed);
        else yield* placed(step.info);
      }
    }
  }

  /** Filters objects from files by label. The server filters all others. */
  private labelFilter(): (info: ResourceInfo) => boolean {
    const text = this.options.labelSelector;
    if (!this.plan.fromFiles || !text) return () => true;
    try {
      const selector = parseSelector(text);
      return (info) => selector.matches(info.object?.metadata?.labels ?? {});
    } catch (error) {
      throw new CommandError(`the provided selector ${goQuote(text)} is not valid: ${errorMessage(error)}`);
    }
  }

  /** Flattens a list, which must not contain other lists. Item errors are aggregated into one. */
  private *items(
    list: ResourceInfo,
    placed: (info: ResourceInfo) => ResourceSourceItem[],
  ): Generator<ResourceSourceItem> {
    const errors: Error[] = [];
    const { mapping, source } = list;
    const items = itemsOf(list.object);
    if (items.some(isList)) {
      yield { error: new CommandError('*unstructured.Unstructured is not a list: no Items field in this object') };
      return;
    }
    for (const item of items) {
      const isOfList = item.kind === mapping.kind && mapping.verbs.length > 0;
      for (const step of this.attempt(
        () =>
          isOfList
            ? { ...list, ...nameAndNamespaceOf(item), object: item }
            : buildListItemInfo(this.context, this.options, item, source),
        placed,
      )) {
        if ('error' in step) errors.push(step.error);
        else yield step;
      }
    }
    if (errors.length > 0) yield { error: new AggregateError(errors) };
  }

  private attempt(
    make: () => ResourceInfo,
    placed: (info: ResourceInfo) => ResourceSourceItem[],
  ): ResourceSourceItem[] {
    try {
      return placed(make());
    } catch (error) {
      return [{ error: toError(error) }];
    }
  }

  /**
   * Fetches the current version of an object from a file, in the namespace that the file specifies. The namespace is
   * enforced only afterward.
   */
  private renewed(info: ResourceInfo): ResourceSourceItem {
    try {
      this.setNamespace(info);
      if (info.name !== '') info.object = fetchObject(this.context, this.options, info);
      return { info };
    } catch (error) {
      return { error: toError(error) };
    }
  }

  private complete(info: ResourceInfo): void {
    if (!this.options.local) this.placeInNamespace(info);
    if (info.object === undefined && this.options.requireObject !== false)
      info.object = fetchObject(this.context, this.options, info);
  }

  /** Applies upstream's SetNamespace, RequireNamespace and FilterNamespace, in that order. */
  private placeInNamespace(info: ResourceInfo): void {
    const { namespace } = this.plan;
    if (!info.mapping.namespaced) {
      if (info.namespace) this.move(info, '');
      return;
    }
    this.setNamespace(info);
    if (this.plan.enforceNamespace && info.namespace !== '' && info.namespace !== namespace) {
      throw new CommandError(
        `the namespace from the provided object ${goQuote(info.namespace)} does not match the namespace ${goQuote(namespace)}. You must pass '--namespace=${info.namespace}' to perform this operation.`,
      );
    }
  }

  private setNamespace(info: ResourceInfo): void {
    if (info.mapping.namespaced && info.namespace === '' && this.options.defaultNamespace !== false)
      this.move(info, this.plan.namespace);
  }

  private move(info: ResourceInfo, namespace: string): void {
    if (info.namespace === namespace) return;
    info.namespace = namespace;
    info.object = withNamespace(info.object, namespace);
  }
}
