// A parser for the subset of Python that short scripts use.

import type { PyExceptClause, PyExpression, PyStatement } from './ast.ts';
import { ExpressionParser } from './expressionParser.ts';
import { PythonSyntaxError, tokenizePython } from './lexer.ts';

class Parser extends ExpressionParser {
  program(): PyStatement[] {
    const all: PyStatement[] = [];
    while (this.token.type !== 'end') {
      if (this.token.type === 'indent') throw this.syntaxError('unexpected indent');
      all.push(...this.statement());
    }
    return all;
  }

  private block(): PyStatement[] {
    this.need(':');
    if (this.token.type !== 'newline') return this.line();

    this.at++;
    if (!this.ends('indent')) throw this.syntaxError('expected an indented block');

    this.at++;
    const all: PyStatement[] = [];
    while (!this.ends('dedent', 'end')) all.push(...this.statement());
    if (this.ends('dedent')) this.at++;
    return all;
  }

  private line(): PyStatement[] {
    const all = [...this.simple()];
    while (this.take(';')) if (this.token.type !== 'newline') all.push(...this.simple());
    if (this.token.type !== 'newline' && this.token.type !== 'end') throw this.syntaxError();
    if (this.ends('newline')) this.at++;
    return all;
  }

  private statement(): PyStatement[] {
    const { line } = this.token;
    if (this.take('if')) return [this.branch(line)];
    if (this.take('while'))
      return [{ t: 'while', line, test: this.expression(), body: this.block(), otherwise: this.elseBlock() }];
    if (this.take('for')) {
      const target = this.targets();
      this.need('in');
      return [{ t: 'for', line, target, iterable: this.tuple(), body: this.block(), otherwise: this.elseBlock() }];
    }

    if (this.is('def', '@')) return [this.definition()];
    if (this.take('class')) {
      const name = this.name();
      const base = this.take('(') && !this.is(')') ? this.expression() : undefined;
      this.take(')');
      return [{ t: 'class', line, name, base, body: this.block() }];
    }

    if (this.take('try')) return [this.tryStatement(line)];
    if (this.take('with')) return [this.withItems(line)];

    const next = this.tokens[this.at + 1];
    if (this.is('async', 'match') && next?.type === 'name' && !/^(if|and|or|is|in|not)$/.test(next.text))
      throw new PythonSyntaxError(this.name(), line, true);

    return this.line();
  }

  private elseBlock(): PyStatement[] {
    return this.take('else') ? this.block() : [];
  }

  /** Several items are parsed as nested statements. */
  private withItems(line: number): PyStatement {
    const value = this.expression();
    const target = this.take('as') ? this.expression() : undefined;
    return { t: 'with', line, value, target, body: this.take(',') ? [this.withItems(line)] : this.block() };
  }

  private branch(line: number): PyStatement {
    const test = this.expression();
    const body = this.block();
    const next = this.token.line;
    return {
      t: 'if',
      line,
      test,
      body,
      otherwise: this.take('elif') ? [this.branch(next)] : this.elseBlock(),
    };
  }

  private definition(): PyStatement {
    const decorators: PyExpression[] = [];
    while (this.take('@')) {
      decorators.push(this.expression());
      this.at++;
    }

    const { line } = this.token;
    if (this.is('class')) throw new PythonSyntaxError('a class decorator', line, true);

    this.need('def');
    const name = this.name();
    this.need('(');

    const parameters = this.parameters(')');
    this.need(')');
    if (this.take('->')) this.expression();

    const outer = this.hasYield;
    this.hasYield = false;

    const definition = { name, parameters, body: this.block(), isGenerator: this.hasYield };
    this.hasYield = outer;
    return { t: 'def', line, definition, decorators };
  }

  private tryStatement(line: number): PyStatement {
    const body = this.block();
    const handlers: PyExceptClause[] = [];
    while (this.take('except')) {
      const type = this.is(':') ? undefined : this.expression();
      handlers.push({ type, name: this.take('as') ? this.name() : undefined, body: this.block() });
    }
    return {
      t: 'try',
      line,
      body,
      handlers,
      otherwise: this.elseBlock(),
      last: this.take('finally') ? this.block() : [],
    };
  }

  private simple(): PyStatement[] {
    const { line } = this.token;
    if (this.take('pass')) return [{ t: 'pass', line }];
    if (this.take('break')) return [{ t: 'break', line }];
    if (this.take('continue')) return [{ t: 'continue', line }];
    if (this.take('del')) return [{ t: 'delete', line, target: this.targets() }];
    if (this.take('assert'))
      return [{ t: 'assert', line, test: this.expression(), message: this.take(',') ? this.expression() : undefined }];
    if (this.take('global')) return [{ t: 'global', line, names: this.nameList() }];
    if (this.take('nonlocal')) return [{ t: 'nonlocal', line, names: this.nameList() }];
    if (this.take('return')) return [{ t: 'return', line, value: this.optionalTuple() }];
    if (this.take('raise')) {
      const value = this.optionalTuple();
      if (this.take('from')) this.expression();
      return [{ t: 'raise', line, value }];
    }

    if (this.take('import')) return this.imports(line);
    if (this.take('from')) return this.importsFrom(line);

    return [this.assignment(line)];
  }

  private nameList(): string[] {
    const names = [this.name()];
    while (this.take(',')) names.push(this.name());
    return names;
  }

  private optionalTuple(): PyExpression | undefined {
    return this.ends('newline', 'end') || this.is(';') ? undefined : this.tuple();
  }

  private importsFrom(line: number): PyStatement[] {
    const module = this.path();
    this.need('import');
    const isOpen = this.take('(');
    const all: PyStatement[] = [];
    do {
      const from = this.take('*') ? '*' : this.name();
      all.push({ t: 'import', line, module, from, name: this.take('as') ? this.name() : from });
    } while (this.take(',') && !this.is(')'));
    if (isOpen) this.need(')');
    return all;
  }

  private path(): string {
    let path = this.name();
    while (this.take('.')) path += `.${this.name()}`;
    return path;
  }

  private imports(line: number): PyStatement[] {
    const all: PyStatement[] = [];
    do {
      const module = this.path();
      all.push({ t: 'import', line, module, name: this.take('as') ? this.name() : '' });
    } while (this.take(','));
    return all;
  }

  private assignment(line: number): PyStatement {
    const first = this.tuple();
    const { token } = this;
    if (token.type === 'op' && /^(\*\*|\/\/|<<|>>|[-+*/%&|^])=$/.test(token.text)) {
      this.at++;
      return { t: 'augmented', line, target: first, operator: token.text.slice(0, -1), value: this.tuple() };
    }

    if (this.take(':') && this.expression() && !this.is('=')) return { t: 'pass', line };
    const targets: PyExpression[] = [];
    let value = first;
    for (; this.take('='); value = this.tuple()) targets.push(value);
    return targets.length > 0 ? { t: 'assign', line, targets, value } : { t: 'expression', line, value };
  }
}

export const parsePython = (source: string): PyStatement[] => new Parser(tokenizePython(source)).program();
