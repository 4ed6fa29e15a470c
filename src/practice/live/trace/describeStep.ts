// Describes a trace step to the user: its actor, action and reason.
import type { MessageParams, Translations } from '../../i18n/index.ts';
import { abbreviateObjectName, type TraceStep } from './steps.ts';

const placeholdersOf = ({ resource, change: { object }, actor, params }: TraceStep): MessageParams => ({
  // A request for a whole collection has no object name, so the plural is used.
  kind: (object.metadata.name && resource.singular) || resource.resource,
  name: abbreviateObjectName(object),
  node: object.spec?.nodeName ?? actor.name,
  controller: actor.name,
  ...params,
});

export function describeStepActor({ actor: { component, name } }: TraceStep, translations: Translations): string {
  if (component === 'you')
    return name === '' ? translations.format('parts.who.you') : translations.format('parts.who.person', { name });
  if (component === 'kube-apiserver') return translations.format('parts.who.server');
  if (component === 'kube-scheduler') return translations.format('parts.who.scheduler');
  return component.startsWith('kubelet/') ? translations.format('parts.who.kubelet', { name }) : name;
}

export const describeStepAction = (step: TraceStep, translations: Translations): string =>
  translations.format(`parts.what.${step.kind}`, placeholdersOf(step)).trim();

export const describeStepReason = (step: TraceStep, translations: Translations): string =>
  translations.format(`parts.why.${step.why}`, placeholdersOf(step));
