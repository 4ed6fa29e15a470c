// The annotation in which `kubectl apply` stores the last applied configuration.

import { parseJson, stringifyJson } from '#lib/go/int64.ts';
import { escapeJsonForHtml } from '#lib/go/json.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import { sortedKeys } from '../printers/index.ts';

export const lastAppliedAnnotation = 'kubectl.kubernetes.io/last-applied-configuration';

export const compactJson = (value: Json): string => escapeJsonForHtml(stringifyJson(value));

/** Serializes an object for the annotation: without the annotation itself, and with a trailing newline. */
function lastAppliedText(object: Json): string {
  const copy = deepCopy(object);
  delete copy.metadata?.annotations?.[lastAppliedAnnotation];
  return `${compactJson(copy)}\n`;
}

const annotated = (object: Json, text: string): Json => {
  const copy = deepCopy(object);
  copy.metadata = { ...copy.metadata, annotations: { ...copy.metadata?.annotations, [lastAppliedAnnotation]: text } };
  return copy;
};

/** Adds the last-applied annotation to a generated object, keeping its key order. */
export const withLastApplied = (object: Json): Json => annotated(object, lastAppliedText(object));

/** The annotation value for an object read from a file, with sorted keys. */
export const configurationText = (object: Json): string => lastAppliedText(sortedKeys(object));

/** Adds the last-applied annotation to an object read from a file. The value includes `annotations` even if empty. */
export const withConfiguration = (object: Json): Json =>
  annotated(
    object,
    configurationText({ ...object, metadata: { ...object.metadata, annotations: object.metadata?.annotations ?? {} } }),
  );

/** Returns the last applied configuration, if any. */
export const lastAppliedOf = (object: Json): Json | undefined => {
  const text = object?.metadata?.annotations?.[lastAppliedAnnotation];
  return text === undefined ? undefined : parseJson(text);
};
