// Shell variables: strings, indexed arrays and associative arrays, which can be exported, read-only or local to a
// function.
import { ShellError } from './flow.ts';

export type ShellValue = string | string[] | Map<string, string>;

export interface ShellVariable {
  value: ShellValue | undefined;
  exported?: boolean;
  readonly?: boolean;
  integer?: boolean;
  /** The case conversion applied on assignment. */
  letters?: 'upper' | 'lower';
}

/** Returns the `declare` flag letters for a variable's attributes. */
export const declareFlagsOf = ({ value, integer, letters, readonly, exported }: ShellVariable): string =>
  [
    Array.isArray(value) && 'a',
    value instanceof Map && 'A',
    integer && 'i',
    letters === 'lower' && 'l',
    readonly && 'r',
    letters === 'upper' && 'u',
    exported && 'x',
  ]
    .filter(Boolean)
    .join('');

/** A forbidden assignment. The message is the one that the shell prints. */
export class AssignmentError extends ShellError {}

const first = (value: ShellValue | undefined): string | undefined =>
  value instanceof Map ? value.get('0') : Array.isArray(value) ? value[0] : value;

export class ShellVariables {
  private readonly all = new Map<string, ShellVariable>();
  /** Variables shadowed by locals, one map per function call, innermost last. */
  private readonly hidden: Map<string, ShellVariable | undefined>[] = [];
  /** `set -a`: every assigned variable is exported. */
  exportsAll = false;

  static from(environment: Readonly<Record<string, string>>): ShellVariables {
    const variables = new ShellVariables();
    for (const [name, value] of Object.entries(environment)) variables.all.set(name, { value, exported: true });
    return variables;
  }

  /** Returns a deep copy for a subshell, so that its changes do not affect the parent. */
  copy(): ShellVariables {
    const copy = new ShellVariables();
    copy.exportsAll = this.exportsAll;
    for (const [name, variable] of this.all) {
      const { value } = variable;
      copy.all.set(name, {
        ...variable,
        value: Array.isArray(value) ? [...value] : value instanceof Map ? new Map(value) : value,
      });
    }
    return copy;
  }

  /** Sets a variable with the value and attributes that it had in another shell. */
  put(name: string, variable: ShellVariable): void {
    this.all.set(name, variable);
  }

  find(name: string): ShellVariable | undefined {
    return this.all.get(name);
  }

  get(name: string): string | undefined {
    return first(this.all.get(name)?.value);
  }

  set(name: string, given: ShellValue): void {
    const variable = this.all.get(name);
    const value =
      typeof given !== 'string' || !variable?.letters
        ? given
        : variable.letters === 'upper'
          ? given.toUpperCase()
          : given.toLowerCase();
    if (variable?.readonly) throw new AssignmentError(`${name}: readonly variable`);
    if (variable && Array.isArray(variable.value) && typeof value === 'string') variable.value[0] = value;
    else if (variable?.value instanceof Map && typeof value === 'string') variable.value.set('0', value);
    else if (variable) variable.value = value;
    else this.all.set(name, { value });
    if (this.exportsAll) this.mark(name, { exported: true });
  }

  /** Assigns an array element: `a[1]=x` or `m[key]=x`. */
  setElement(name: string, index: string, number: () => number, value: string): void {
    const variable = this.all.get(name) ?? { value: undefined };
    if (variable.readonly) throw new AssignmentError(`${name}: readonly variable`);

    this.all.set(name, variable);
    if (variable.value instanceof Map) {
      variable.value.set(index, value);
      return;
    }

    const list = Array.isArray(variable.value) ? variable.value : variable.value === undefined ? [] : [variable.value];
    const at = number();
    list[at < 0 ? list.length + at : at] = value;
    variable.value = list;
  }

  mark(name: string, marks: Omit<ShellVariable, 'value'>): void {
    const variable = this.all.get(name) ?? { value: undefined };
    this.all.set(name, Object.assign(variable, marks));
  }

  unset(name: string): void {
    if (this.all.get(name)?.readonly) throw new AssignmentError(`${name}: cannot unset: readonly variable`);
    this.all.delete(name);
  }

  /** Returns a function that restores these variables to their current state. */
  remember(names: readonly string[]): () => void {
    const before = names
      .map((name) => [name, this.all.get(name)] as const)
      .map(([name, variable]) => [name, variable && { ...variable }] as const);
    return () => {
      for (const [name, variable] of before) {
        if (variable) this.all.set(name, variable);
        else this.all.delete(name);
      }
    };
  }

  names(): string[] {
    return [...this.all.keys()].sort();
  }

  /** Returns the exported variables, as passed to child processes. */
  environment(): Record<string, string> {
    const out: Record<string, string> = {};
    for (const [name, { value, exported }] of this.all)
      if (exported && value !== undefined) out[name] = first(value) ?? '';
    return out;
  }

  enterFunction(): void {
    this.hidden.push(new Map());
  }

  leaveFunction(): void {
    for (const [name, variable] of this.hidden.pop() ?? []) {
      if (variable) this.all.set(name, variable);
      else this.all.delete(name);
    }
  }

  /** Returns false outside a function. */
  makeLocal(name: string): boolean {
    const scope = this.hidden.at(-1);
    if (!scope) return false;
    if (!scope.has(name)) {
      scope.set(name, this.all.get(name));
      this.all.delete(name);
    }
    return true;
  }
}
