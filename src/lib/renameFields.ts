// Renames the fields of saved data, for migrations.

/** Changes `value` in place. `names` maps each old name to the new one, and a field that is missing stays missing. */
export function renameFields(value: object, names: Readonly<Record<string, string>>): void {
  for (const [old, name] of Object.entries(names)) {
    if (!Object.hasOwn(value, old)) continue;
    Reflect.set(value, name, Reflect.get(value, old));
    Reflect.deleteProperty(value, old);
  }
}
