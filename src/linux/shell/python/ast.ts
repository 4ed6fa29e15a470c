// The syntax tree of a Python script.

export interface PyFormatField {
  value: PyExpression;
  conversion: string | undefined;
  spec: (string | PyFormatField)[];
}

/** A dict entry or keyword argument. Without a key, the value is unpacked with `**`. */
export interface PyEntry<Key> {
  key: Key | undefined;
  value: PyExpression;
}

export interface PyComprehensionClause {
  target: PyExpression;
  iterable: PyExpression;
  tests: PyExpression[];
}

export type PyExpression =
  | { t: 'constant'; value: bigint | number | string | boolean | null; isBytes?: boolean }
  | { t: 'format'; parts: (string | PyFormatField)[] }
  | { t: 'name'; name: string }
  | { t: 'list' | 'tuple' | 'set'; items: PyExpression[] }
  | { t: 'dict'; entries: PyEntry<PyExpression>[] }
  | { t: 'starred' | 'yield'; value: PyExpression }
  | { t: 'named'; name: string; value: PyExpression }
  | { t: 'attribute'; of: PyExpression; name: string }
  | { t: 'index'; of: PyExpression; at: PyExpression }
  | { t: 'slice'; of: PyExpression; bounds: PyExpression[] }
  | { t: 'call'; of: PyExpression; args: PyExpression[]; named: PyEntry<string>[] }
  | { t: 'binary' | 'and' | 'or'; operator: string; left: PyExpression; right: PyExpression }
  | { t: 'unary'; operator: string; value: PyExpression }
  | { t: 'conditional'; test: PyExpression; yes: PyExpression; no: PyExpression }
  | { t: 'lambda'; definition: PyFunctionDefinition }
  | {
      t: 'comprehension';
      result: 'list' | 'set' | 'dict' | 'generator';
      value: PyExpression;
      clauses: PyComprehensionClause[];
    };

export interface PyParameter {
  name: string;
  fallback?: PyExpression;
  /** `*` collects the remaining positional arguments, and `**` the remaining keyword arguments. */
  collects?: '*' | '**';
}

export interface PyFunctionDefinition {
  name: string;
  parameters: PyParameter[];
  body: PyStatement[];
  isGenerator: boolean;
}

export interface PyExceptClause {
  type: PyExpression | undefined;
  name: string | undefined;
  body: PyStatement[];
}

export type PyStatement = { line: number } & (
  | { t: 'expression'; value: PyExpression }
  | { t: 'assign'; targets: PyExpression[]; value: PyExpression }
  | { t: 'augmented'; target: PyExpression; operator: string; value: PyExpression }
  | { t: 'delete'; target: PyExpression }
  | { t: 'assert'; test: PyExpression; message: PyExpression | undefined }
  | { t: 'if' | 'while'; test: PyExpression; body: PyStatement[]; otherwise: PyStatement[] }
  | { t: 'for'; target: PyExpression; iterable: PyExpression; body: PyStatement[]; otherwise: PyStatement[] }
  | { t: 'def'; definition: PyFunctionDefinition; decorators: PyExpression[] }
  | { t: 'class'; name: string; base: PyExpression | undefined; body: PyStatement[] }
  | { t: 'return' | 'raise'; value: PyExpression | undefined }
  | { t: 'break' | 'continue' | 'pass' }
  | { t: 'global' | 'nonlocal'; names: string[] }
  | { t: 'import'; module: string; name: string; from?: string | undefined }
  | { t: 'try'; body: PyStatement[]; handlers: PyExceptClause[]; otherwise: PyStatement[]; last: PyStatement[] }
  | { t: 'with'; value: PyExpression; target: PyExpression | undefined; body: PyStatement[] }
);
