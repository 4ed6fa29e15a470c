// How Go serializes empty fields. This comes from the Kubernetes Go types, because the OpenAPI document does not
// specify it.

import { getOwn } from '#lib/json.ts';
import fields from './facts/emptyFields.json' with { type: 'json' };
import { mayBeNil } from './protobuf.ts';
import { withTypeChanges } from './typeChanges.ts';

type Fields = Readonly<Record<string, string>>;
type FieldsByType = Map<string, readonly string[]>;

const split = (of: Fields): FieldsByType =>
  new Map(Object.entries(of).map(([type, names]) => [type, names.split(' ')]));
const nulls: FieldsByType = new Map();
const omittedFields = split(fields['left out']);
const pointers = split(fields.pointers);
const none: readonly string[] = [];

/** The fields of a type that serialize as null when empty: lists, maps, pointers and timestamps without omitempty. */
export function nullFields(typeName = ''): readonly string[] {
  return nulls.getOrInsertComputed(
    typeName,
    () => withTypeChanges(getOwn<string>(fields.null, typeName), typeName, 'nullFields')?.split(' ') ?? none,
  );
}

/** Whether an empty field is omitted even though the OpenAPI document gives it a zero default. */
export const isOmittedWhenEmpty = (typeName: string | undefined, field: string): boolean =>
  omittedFields.get(typeName ?? '')?.includes(field) ?? false;

/**
 * Whether the field is not a pointer, so that omitempty drops its zero value. For a pointer, false, 0 and "" are
 * serialized.
 */
export function isNonPointerField(typeName = '', field: string): boolean {
  const message = typeName.split('.').slice(-3).join('.');
  return !(mayBeNil(message, field) ?? pointers.get(typeName)?.includes(field));
}
